// Oracle "views within actual": a replica's view of another replica never exceeds what that
// replica's platter has held. Once a replica has announced that it has forgotten its votes, they no
// longer count as held.
//
// The replica announces this only to the members. A node that was removed earlier, and has not
// learnt of its removal, may keep these votes in its view, but no others. It can decide nothing new
// with them (DESIGN section 7). The same holds for a node that has not learnt that another node has
// given the shard away.
#include <algorithm>
#include <utility>

#include "core/paxos/paxos_message.h"
#include "sim/store/oracles/oracle.h"

namespace paxosstore::sim {
namespace {

bool HasHeld(const EntryTrack& track, NodeId node, const SentState& view) {
  if (view.promised > track.durable_promise[IndexOf(node)]) return false;
  if (view.accepted.IsNone()) return true;
  const AcceptTrack* accept = track.Find(view.accepted);
  return accept != nullptr && (accept->durable_nodes >> IndexOf(node) & 1) != 0;
}

class ViewsWithinActual final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kVotes;
  using Oracle::Oracle;

  void OnPaxosMessage(NodeId from, NodeId to, const ObjectTrack& object,
                      const PaxosMessage& message) override {
    const EntryId entry = message.entry;
    if (entry == EntryId()) return;
    const EntryTrack& track = object.At(entry);
    const SentState& view = message.view;
    if (HasHeld(track, to, view)) return tally().Judged();
    for (Untold& untold : untold_) {
      const bool is_untold = std::ranges::count(untold.removed, from) > 0 ||
                             object.members.counts_by[IndexOf(from)] < untold.left_in;
      const bool applies = untold.object == object.name && untold.forgetful == to && is_untold &&
                           entry.value() <= untold.entries.size();
      if (applies && HasHeld(untold.entries[entry.value() - 1], to, view))
        return tally().Exempt("the sender was not told that the vote is lost");
    }
    tally().Judged();
    const Ballot promise = track.durable_promise[IndexOf(to)];
    Fail(object.name + " entry " + ToString(entry) + ": node " + ToString(from) +
         " believes m=" + ToString(view.promised) + " n=" + ToString(view.accepted) + " of node " +
         ToString(to) + ", whose platter holds m=" + ToString(promise) +
         " n=" + ToString(track.DurableAccept(to)));
  }

  void OnVotesLost(NodeId node, const ObjectTrack& object, VoteLoss loss) override {
    if (loss == VoteLoss::kAnnounced) return AllowToRemoved(node, object);
    if (loss == VoteLoss::kDeleted) return AllowInOlderConfigurations(node, object);
    untold_.push_back({object.name, node, {}, object.entries, SIZE_MAX});
  }

 private:
  // Votes that the node `forgetful` has lost, and that some other nodes may still believe in
  // because they were not notified.
  struct Untold {
    std::string object;
    NodeId forgetful;
    std::vector<NodeId> removed;
    // A copy of the object's entries from before the lost votes were erased.
    std::vector<EntryTrack> entries;
    // A node whose configuration id is lower than this may still believe in the lost votes.
    // SIZE_MAX allows that for all nodes.
    size_t left_in = 0;
  };

  void AllowToRemoved(NodeId node, const ObjectTrack& object) {
    const auto& configurations = object.members.configurations;
    const size_t own = object.members.counts_by[IndexOf(node)];
    std::vector<NodeId> removed;
    for (size_t earlier = 0; earlier < own; ++earlier) {
      for (const NodeId other : configurations[earlier]) {
        if (std::ranges::count(configurations[own], other) == 0) removed.push_back(other);
      }
    }
    if (!removed.empty())
      untold_.push_back({object.name, node, std::move(removed), object.entries});
  }

  void AllowInOlderConfigurations(NodeId node, const ObjectTrack& object) {
    const auto& configurations = object.members.configurations;
    size_t left_in = object.members.counts_by[IndexOf(node)];
    while (left_in > 0 && std::ranges::count(configurations[left_in - 1], node) == 0) --left_in;
    untold_.push_back({object.name, node, {}, object.entries, left_in});
  }

  std::vector<Untold> untold_;
};
STORE_ORACLE(
    ViewsWithinActual, "views within actual",
    "A replica's view of another replica is a state that has been durable on that replica's disk.");

}  // namespace
}  // namespace paxosstore::sim
