#include "sim/store/oracles/views_within_actual.h"

#include <algorithm>
#include <utility>

namespace paxosstore::sim {
namespace {

bool HasHeld(EntryTrack& track, NodeId node, const SentState& view) {
  if (view.promised > track.durable_promise[IndexOf(node)]) return false;
  if (view.accepted.IsNone()) return true;
  const AcceptTrack* accept = track.Find(view.accepted);
  return accept != nullptr && (accept->durable_nodes >> IndexOf(node) & 1) != 0;
}

}  // namespace

void ViewsWithinActual::OnForgotten(NodeId node, const ObjectTrack& object) {
  const auto& configurations = object.members.configurations;
  const size_t own = object.members.counts_by[IndexOf(node)];
  std::vector<NodeId> removed;
  for (size_t earlier = 0; earlier < own; ++earlier) {
    for (const NodeId other : configurations[earlier]) {
      if (std::ranges::count(configurations[own], other) == 0) removed.push_back(other);
    }
  }
  if (!removed.empty()) untold_.push_back({object.name, node, std::move(removed), object.entries});
}

void ViewsWithinActual::OnDeleted(NodeId node, const ObjectTrack& object) {
  const auto& configurations = object.members.configurations;
  size_t left_in = object.members.counts_by[IndexOf(node)];
  while (left_in > 0 && std::ranges::count(configurations[left_in - 1], node) == 0) --left_in;
  untold_.push_back({object.name, node, {}, object.entries, left_in});
}

void ViewsWithinActual::OnOldDisk(NodeId node, const ObjectTrack& object) {
  untold_.push_back({object.name, node, {}, object.entries, SIZE_MAX});
}

void ViewsWithinActual::OnSentView(const ObjectTrack& object, EntryId entry, EntryTrack& track,
                                   NodeId node, NodeId of, const SentState& view) {
  if (HasHeld(track, of, view)) return;
  for (Untold& untold : untold_) {
    const bool is_untold = std::ranges::count(untold.removed, node) > 0 ||
                           object.members.counts_by[IndexOf(node)] < untold.left_in;
    const bool applies = untold.object == object.name && untold.forgetful == of && is_untold &&
                         entry.value() <= untold.entries.size();
    if (applies && HasHeld(untold.entries[entry.value() - 1], of, view)) return;
  }
  const Ballot promise = track.durable_promise[IndexOf(of)];
  judge_->Fail(kName, object.name + " entry " + ToString(entry) + ": node " + ToString(node) +
                          " believes m=" + ToString(view.promised) +
                          " n=" + ToString(view.accepted) + " of node " + ToString(of) +
                          ", whose platter holds m=" + ToString(promise) +
                          " n=" + ToString(track.DurableAccept(of)));
}

}  // namespace paxosstore::sim
