// Scrubbing: reads the objects back from the disk, a few at each step, so that what has rotted is
// found while the other replicas are whole.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_SCRUBBER_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_SCRUBBER_H_

#include <cstdint>

#include "core/replica/group/members.h"
#include "core/replica/object_round.h"
#include "core/replica/shard_core.h"

namespace paxosstore {

class Scrubber {
 public:
  Scrubber(ShardCore* core, const Members* members) : core_(core), members_(members) {}

  // Reads up to ShardOptions::scrub_objects objects, each in a turn of its own: some are large.
  void Step();

 private:
  void ReadNext();

  ShardCore* core_;
  const Members* members_;
  ObjectRound round_;
  uint32_t left_ = 0;   // objects of this step
  uint64_t bytes_ = 0;  // that were read beyond what earlier steps allowed
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_SCRUBBER_H_
