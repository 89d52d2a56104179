// Scrubbing: reads the objects back from the disk, a few at each step, so that corruption is found
// while the other replicas are still intact. Its rate does not depend on how fast replicas compare.
//
// A start may leave the fingerprints of objects unknown (RangeSummary::unknown). The scrubber reads
// those objects without waiting for their turn, as fast as the repair share allows.
#ifndef PAXOSSTORE_CORE_REPLICA_REPAIR_SCRUBBER_H_
#define PAXOSSTORE_CORE_REPLICA_REPAIR_SCRUBBER_H_

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "core/cluster/held_groups.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/objects/object_round.h"

namespace paxosstore {

class Scrubber {
 public:
  using ReadFn = std::function<void(const std::string& object)>;

  // `on_read` is called after each object that was read.
  Scrubber(
      ShardCore* core, const HeldGroups* groups, ReadFn on_read = [](const std::string&) {})
      : core_(core), groups_(groups), on_read_(std::move(on_read)) {}

  // Reads the next ShardOptions::scrub_objects objects back from disk to detect corruption, within
  // a byte budget. Each is read in a separate task of the executor, because some are large.
  void Step();

  // Checks that no more than ShardOptions::scrub_objects objects remain to be read in this step.
  void CheckInvariants() const;

 private:
  void ReadNext();
  void RebuildFingerprints(uint64_t end);

  ShardCore* core_;
  const HeldGroups* groups_;
  ReadFn on_read_;
  ObjectRound round_;
  bool has_stepped_ = false;
  uint32_t left_ = 0;  // The number of objects that this step may still read.
  // The bytes read from disk and not yet covered by the per-step byte budget. Each step subtracts
  // its budget, and reads more only if this reaches 0.
  uint64_t bytes_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REPAIR_SCRUBBER_H_
