// Tracks which simulated nodes are run by guests (separate processes of other builds), and by which
// binaries.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_GUEST_GUESTS_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_GUEST_GUESTS_H_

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
#include "sim/store/shards/guest/guest_process.h"
#include "sim/store/shards/native_replica.h"

namespace paxosstore::sim {

class Guests final : public ReplicaMaker {
 public:
  // Makes the guest binary `program` run `node` from the node's next start on. If `program` is
  // empty, the simulator runs the node itself. Returns an error if the binary is not a compatible
  // guest.
  [[nodiscard]] absl::Status Set(NodeId node, const std::string& program);
  bool empty() const { return programs_.empty(); }
  // Returns one line for each guest binary and each oracle that cannot check it, as in
  // "old/paxsim-guest: replicas converge". Binaries that could not be used are listed too.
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
  // Returns the guest process for the replica that `seam` identifies, starting it if necessary.
  // Returns null if the simulator runs that replica itself.
  GuestProcess* PlayerOf(const ReplicaSeam& seam);

  std::string planted_bug_;
  std::map<NodeId, std::string> programs_;
  std::set<std::string>
      left_out_;  // binaries skipped because they support no zones or membership changes
  // The running guest processes. They are reused in later runs, because starting one takes longer
  // than many runs do.
  std::map<Part, std::unique_ptr<GuestProcess>> processes_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_GUEST_GUESTS_H_
