// Tracks which nodes are run by guests, and by which binaries.
#ifndef PAXOSSTORE_SIM_STORE_GUEST_GUESTS_H_
#define PAXOSSTORE_SIM_STORE_GUEST_GUESTS_H_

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
#include "sim/store/guest/guest_process.h"
#include "sim/store/replica/native_replica.h"

namespace paxosstore::sim {

class Guests final : public ReplicaMaker {
 public:
  // Makes `program` run the node from the next start of its process on. If `program` is empty, no
  // guest runs the node. An error explains why the binary is not a guest.
  [[nodiscard]] absl::Status Set(NodeId node, const std::string& program);
  bool empty() const { return programs_.empty(); }
  // Lists which oracles cannot check which binaries, as in "old/paxsim-guest: replicas converge".
  std::vector<std::string> Unjudged() const;
  // Activates a planted bug, such as "kPromiseNotSynced", in the guests but not in the other nodes.
  // An empty name means no bug.
  void set_planted_bug(std::string bug) { planted_bug_ = std::move(bug); }

  std::unique_ptr<Replica> Make(const ReplicaSeam& seam, ReplicaEvents* events) override;
  std::optional<uint32_t> ReadsUpto(const ReplicaSeam& seam) override;

 private:
  static constexpr NodeId kAnyNode{0};
  // Identifies a guest process by its binary and the replica that it runs. One process serves all
  // nodes of a binary, unless the binary can run only one replica.
  using Part = std::tuple<std::string, NodeId, ShardId>;

  absl::StatusOr<GuestProcess*> Find(const Part& part);
  // Returns null if no guest runs the replica.
  GuestProcess* PlayerOf(const ReplicaSeam& seam);

  std::string planted_bug_;
  std::map<NodeId, std::string> programs_;
  std::set<std::string>
      left_out_;  // binaries that were skipped because they do not support the cluster
  // The processes are kept for the next run, because starting one takes longer than many runs do.
  std::map<Part, std::unique_ptr<GuestProcess>> processes_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_GUEST_GUESTS_H_
