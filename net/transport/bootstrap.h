// Distinguishes a cluster from an earlier one with the same name and nodes.
//
// Nodes that all start with empty data directories bootstrap a new cluster, even if their disks are
// merely not mounted. If a directory of the earlier cluster joined the new one, its entries would
// be taken as chosen and replace what clients have written since. So each bootstrap of
// a shard has a random id.
//
// Only the first initial member creates the id. It does so once it votes, has met all other
// members, and none of them has an id. Nodes whose ids differ refuse each other forever, so no
// other node inherits this right when the members change: an id may still be in transit. All other
// nodes adopt the id from the first initial member or from a current member, because any other node
// may be left over from an earlier bootstrap. Older versions have no id, and are never refused.
//
// If the first initial member loses its disk, it creates another id, unless a member has the
// original one. So a non-member waits until another member has the id. An id that arrives too early
// is not adopted later, since its sender may be gone by then. The sender repeats it instead.
#ifndef PAXOSSTORE_NET_TRANSPORT_BOOTSTRAP_H_
#define PAXOSSTORE_NET_TRANSPORT_BOOTSTRAP_H_

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/base/ids.h"
#include "core/wire/codec.h"

namespace paxosstore::net {

class Bootstrap {
 public:
  // Tracks the bootstrap id, the random id that a shard gets when its cluster is created. `own` is
  // this node's final (settled) id, or a random proposal. `keep` is called to make the id durable
  // when it becomes final.
  Bootstrap(NodeId self, BootstrapId own, absl::AnyInvocable<void(BootstrapId)> keep)
      : self_(self), id_(own), keep_(std::move(keep)) {}

  const BootstrapId& id() const { return id_; }
  // Records the bootstrap id `its` that the authenticated `node` has announced, and adopts the id
  // if allowed. Returns the reason to refuse the node, or an empty string to accept it.
  std::string Meet(NodeId node, BootstrapId its);
  // Sets the members of the shard, as far as this node knows them.
  void SetMembers(std::vector<NodeId> members, NodeId first_initial_member);
  // Makes this node's proposed bootstrap id final if this node is the first initial member and no
  // other member has a final id. Call this periodically while this node votes.
  void SettleIfFirst();
  // Returns whether this node has a final bootstrap id and `node` has announced that it has none.
  // The id should then be sent to `node` again.
  bool IsLackedBy(NodeId node) const;

 private:
  bool IsMember(NodeId node) const;
  bool MayTakeFrom(NodeId node) const;
  bool HasNone(NodeId node) const;
  void Settle(uint64_t number);

  const NodeId self_;
  BootstrapId id_;
  std::vector<NodeId> members_;
  NodeId first_initial_member_;
  // The bootstrap id that each node has announced. Number 0 means an older version, which announces
  // none.
  std::map<NodeId, BootstrapId> told_;
  absl::AnyInvocable<void(BootstrapId)> keep_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_BOOTSTRAP_H_
