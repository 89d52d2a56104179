#include "sim/store/oracles/chosen_kept.h"

#include <algorithm>
#include <string>
#include <utility>

namespace paxosstore::sim {
namespace {

void Advance(NodeTrack& node, uint64_t chosen) {
  if (chosen <= node.held_chosen) return;
  node.held_chosen = chosen;
  node.held_accept = {};
}

bool Holds(const NodeTrack& node, uint64_t entry, const EntryTrack& track) {
  if (node.held_chosen >= entry) return true;
  // A vote at a higher ballot carries the chosen value only if that ballot had a prepare.
  return node.held_chosen + 1 == (track.skipped_from != 0 ? track.skipped_from : entry) &&
         (node.held_accept == track.chosen_at ||
          (node.held_accept.IsOrdinary() && node.held_accept > track.chosen_at));
}

}  // namespace

void ChosenKept::OnDurable(ObjectTrack& object, NodeId id, const EntryRecord& record) {
  NodeTrack& node = object.nodes[IndexOf(id)];
  if (record.kind == EntryRecord::Kind::kRemoved) {
    node.held_chosen = 0;
    node.held_accept = {};
    node.recovering = false;
    return Check(object, id, "removes the object");
  }
  if (record.kind == EntryRecord::Kind::kChosen) return Advance(node, record.entry.value());
  Advance(node, record.entry.value() - 1);
  const bool current = node.held_chosen + 1 == record.entry.value();
  if (current && record.kind == EntryRecord::Kind::kAccept) node.held_accept = record.accepted;
  if (std::exchange(node.recovering, false)) Check(object, id, "is back");
}

void ChosenKept::OnRecovered(ObjectTrack& object, NodeId node, const LogState& state) {
  NodeTrack& back = object.nodes[IndexOf(node)];
  back.held_chosen = state.chosen.value();
  back.held_accept = state.pending.accepted;
  back.recovering = state.recovering;
  Check(object, node, "is back");
}

void ChosenKept::OnNewMembers(const ObjectTrack& object, NodeId node) {
  Check(object, node, "changes the members");
}

void ChosenKept::Check(const ObjectTrack& object, NodeId back, const char* occasion) {
  const uint64_t entry = object.NewestChosen();
  if (entry == 0) return;
  const EntryTrack& track = object.entries[entry - 1];
  const auto votes_without_it = [&](NodeId replica) {
    const NodeTrack& node = object.nodes[IndexOf(replica)];
    return !node.recovering && !node.fenced && !Holds(node, entry, track);
  };
  if (!object.members.IsQuorum(object.members.configurations.size() - 1, votes_without_it)) return;
  const auto without = std::ranges::count_if(object.members.newest(), votes_without_it);
  judge_->Fail(
      kName, object.name + " entry " + std::to_string(entry) + ": node " + ToString(back) + " " +
                 occasion + " at version " +
                 std::to_string(object.nodes[IndexOf(back)].held_chosen) + ", and " +
                 std::to_string(without) + " of " + std::to_string(object.members.newest().size()) +
                 " nodes do not hold value " + ToString(track.chosen_id) + ", which was chosen");
}

}  // namespace paxosstore::sim
