// Oracle "chosen never forgotten": every majority includes a node that still knows a chosen value.
//
// "One chosen value" counts platters that have ever held an accept. This oracle looks at what they
// hold now. When a node comes back with less than it had, it checks the nodes that hold neither the
// newest chosen value (at the ballot at which it was chosen, or above) nor anything newer. There
// must be too few of them for a majority, because a majority could choose another value. Nodes that
// do not come back do not vote. Neither does a node that knows that the object is recovering, until
// it votes again.
//
// This is weaker than "promises monotone", which no single node may break. It reports when one disk
// too many has forgotten.
#include <algorithm>

#include "sim/store/oracles/oracle.h"

namespace paxosstore::sim {
namespace {

bool Holds(const NodeTrack& node, uint64_t entry, const EntryTrack& track) {
  if (node.held_chosen >= entry) return true;
  // A vote at a higher ballot carries the chosen value only if that ballot had a prepare.
  return node.held_chosen + 1 == (track.skipped_from != 0 ? track.skipped_from : entry) &&
         (node.held_accept == track.chosen_at ||
          (node.held_accept.IsOrdinary() && node.held_accept > track.chosen_at));
}

class ChosenKept final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kVotes;
  using Oracle::Oracle;

  void OnVotersChange(NodeId node, const ObjectTrack& object, const char* occasion) override {
    const uint64_t entry = object.NewestChosen();
    if (entry == 0) return;
    tally().Judged();
    const EntryTrack& track = object.entries[entry - 1];
    const auto votes_without_it = [&](NodeId replica) {
      const NodeTrack& one = object.nodes[IndexOf(replica)];
      return !one.recovering && !one.fenced && !Holds(one, entry, track);
    };
    if (!object.members.IsQuorum(object.members.configurations.size() - 1, votes_without_it))
      return;
    const auto without = std::ranges::count_if(object.members.newest(), votes_without_it);
    Fail(object.name + " entry " + std::to_string(entry) + ": node " + ToString(node) + " " +
         occasion + " at version " + std::to_string(object.nodes[IndexOf(node)].held_chosen) +
         ", and " + std::to_string(without) + " of " +
         std::to_string(object.members.newest().size()) + " nodes do not hold value " +
         ToString(track.chosen_id) + ", which was chosen");
  }
};
STORE_ORACLE(ChosenKept, "chosen never forgotten",
             "A chosen value stays on enough disks that every later majority includes one of them. "
             "The nodes that restart without it can never choose another value.");

}  // namespace
}  // namespace paxosstore::sim
