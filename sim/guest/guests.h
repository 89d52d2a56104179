// Which nodes are played by guests, and by which programs.
#ifndef PAXOSSTORE_SIM_GUEST_GUESTS_H_
#define PAXOSSTORE_SIM_GUEST_GUESTS_H_

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "core/base/ids.h"
#include "sim/guest/guest_process.h"
#include "sim/replica/native_replica.h"

namespace paxosstore::sim {

class Guests final : public ReplicaMaker {
 public:
  // From the next start of its process on, `program` plays the node. Empty: nobody does. The error
  // says why the program is no guest.
  [[nodiscard]] absl::Status Set(NodeId node, const std::string& program);
  bool empty() const { return programs_.empty(); }
  // Which oracles cannot judge which of these programs: "old/paxsim-guest: replicas converge".
  std::vector<std::string> Unjudged() const;
  // Guests have this planted bug, and the other nodes do not: "kPromiseNotSynced". Empty: none.
  void set_planted_bug(std::string bug) { planted_bug_ = std::move(bug); }

  std::unique_ptr<Replica> Make(const ReplicaSeam& seam, ReplicaEvents* events) override;
  std::optional<uint32_t> ReadsUpto(const ReplicaSeam& seam) override;

 private:
  static constexpr NodeId kAnyNode{0};
  // A program, and whom it plays: all of its nodes, unless it can play only one.
  using Part = std::tuple<std::string, NodeId, ShardId>;

  absl::StatusOr<GuestProcess*> Find(const Part& part);
  // Null if no guest plays the replica.
  GuestProcess* PlayerOf(const ReplicaSeam& seam);

  std::string planted_bug_;
  std::map<NodeId, std::string> programs_;
  std::set<std::string> left_out_;  // programs
  // They stay for the next run: to start one takes longer than many a run.
  std::map<Part, std::unique_ptr<GuestProcess>> processes_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_GUEST_GUESTS_H_
