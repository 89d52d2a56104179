// ReplicaHost: the checks of what a store has recovered at its start.
#include <vector>

#include "sim/store/shards/replica_host.h"

namespace paxosstore::sim {

// Compares what the store has recovered with what the platter was known to hold.
absl::Status ReplicaHost::CheckRecovered() {
  const DiskModel::QuietReads quiet(&disk_);
  std::vector<ObjectTrack>& objects = context_.watch->ledger().objects();
  for (ObjectTrack& object : objects) {
    if (context_.placement->ShardOfObject(object.name) != shard_) continue;
    const absl::StatusOr<LogState> state = replica().Load(object.name);
    if (old_disk_) context_.watch->OnOldDisk(node_, object, state.ok() ? &*state : nullptr);
    if (absl::IsDataLoss(state.status()) && context_.options->store.repair) {
      // A record is damaged. The shard detects that by itself, and discards the object's state. The
      // record may be that of the default object, whose state this object only inherits.
      object.nodes[IndexOf(node_)].recorded =
          native() == nullptr || entries().SummaryOf(object.name).has_value();
      continue;
    }
    if (!state.ok()) return state.status();
    // Once a node has notified its peers that it lost its votes, the oracles stop counting those
    // votes. A crash can hide that step from the simulator after the node has made it durable, so
    // the oracles are updated again at each start.
    if (state->recovering && generations().announced) context_.watch->OnForgotten(node_, object);
    context_.watch->OnRecovered(node_, object, *state);
    if (native() != nullptr)
      claims().OnRecovered(node_, object.name, *state, native()->Applied(object.name));
    CheckEngine(object);
  }
  old_disk_ = false;
  return absl::OkStatus();
}

// The other replicas would restore lost elements, so no other oracle would notice the loss. An
// engine may drop the elements of an object that a later entry has created anew.
void ReplicaHost::CheckEngine(const ObjectTrack& object) {
  const auto told = engine_told_.find(object.name);
  if (told == engine_told_.end()) return;
  told->second.dropped = EntryId();
  const EntryId durable = told->second.durable;
  const EntryId applied = replica().Applied(object.name);
  if (applied >= durable || disk_.damaged() || disk_.errors_given() > 0) return;
  if (replica().MayBeMadeAnew(object.name, durable)) return;
  context_.judge->Fail(kEngineKeepsName, context_.queue->NameOf(actor_) + " has " + object.name +
                                             " as of entry " + ToString(applied) +
                                             ", and had it durably as of " + ToString(durable));
}

}  // namespace paxosstore::sim
