#include "sim/store/oracles/skips.h"

#include <string>

namespace paxosstore::sim {
namespace {

// Describes what `node` durably holds of the object.
std::string HeldState(const ObjectTrack& object, NodeId node) {
  const uint64_t version = object.nodes[IndexOf(node)].held_chosen;
  std::string text = "version " + std::to_string(version);
  if (version > 0) text += " with value " + ToString(object.entries[version - 1].chosen_id);
  if (version >= object.entries.size()) return text;
  const Ballot promise = object.entries[version].durable_promise[IndexOf(node)];
  return promise.IsNone() ? text : text + " and promise " + ToString(promise);
}

}  // namespace

void Skips::Follow(ObjectTrack& object, EntryId entry) {
  EntryTrack& from = object.At(entry);
  if (!from.chosen || from.skipped_from != 0) return;
  const EntryId skip_to = from.Find(from.chosen_at)->skip_to;
  if (skip_to <= entry) return;
  const EntryTrack chosen = from;
  EntryTrack& to = object.At(skip_to);
  if (to.chosen) return;
  to.chosen = true;
  to.chosen_id = chosen.chosen_id;
  to.chosen_at = chosen.chosen_at;
  to.chosen_in = chosen.chosen_in;
  to.skipped_from = entry.value();
}

void Skips::OnRemoved(const ObjectTrack& object, const ObjectTrack& default_object, NodeId node) {
  const std::string own = HeldState(object, node), inherited = HeldState(default_object, node);
  if (own == inherited) return;
  judge_->Fail(kName, object.name + ": node " + ToString(node) + " removes its record at " + own +
                          ", and so inherits " + inherited);
}

}  // namespace paxosstore::sim
