// Tells a cluster from an earlier one with the same name and nodes.
//
// Nodes that all start on empty folders found a new cluster, also if their disks are only not
// mounted. If one folder of the earlier cluster took part in it, its entries would pass for chosen
// ones and replace what clients have written since. So each founding of a shard has a random id.
//
// Only the first founder makes one: when it votes, and has met all other members, and none of them
// has one. Nodes whose ids differ refuse each other for ever, so this right does not pass on when
// the members change: an id may be on its way still. Everybody else takes it from that founder or
// from a member. Any other node may be left from an earlier founding. Older programs have no id,
// and are never refused.
//
// A first founder that loses its disk makes another id, unless a member has the first one. So a
// node that is no member waits until another member has it. What was told too early is not used
// later, since its teller may be gone by then. It is told again instead.
#ifndef PAXOSSTORE_NET_TRANSPORT_FOUNDING_H_
#define PAXOSSTORE_NET_TRANSPORT_FOUNDING_H_

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/base/ids.h"
#include "core/wire/codec.h"

namespace paxosstore::net {

class Founding {
 public:
  // `own`: the settled id, or a random number. `keep` makes the id durable when it is settled.
  Founding(NodeId self, FoundingId own, absl::AnyInvocable<void(FoundingId)> keep)
      : self_(self), id_(own), keep_(std::move(keep)) {}

  const FoundingId& id() const { return id_; }
  // A node that has proved itself tells this. Returns why it has to be refused; empty if it need
  // not.
  std::string Meet(NodeId node, FoundingId its);
  // The members of the shard, as far as this node knows.
  void SetMembers(std::vector<NodeId> members, NodeId first_founder);
  // Call this now and then while this node votes.
  void SettleIfFirst();
  // It could take this node's id, and has none: tell it again.
  bool IsLackedBy(NodeId node) const;

 private:
  bool IsMember(NodeId node) const;
  bool MayTakeFrom(NodeId node) const;
  bool HasNone(NodeId node) const;
  void Settle(uint64_t number);

  const NodeId self_;
  FoundingId id_;
  std::vector<NodeId> members_;
  NodeId first_founder_;
  std::map<NodeId, FoundingId>
      told_;  // by those met; number 0: an older program, which cannot tell
  absl::AnyInvocable<void(FoundingId)> keep_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_FOUNDING_H_
