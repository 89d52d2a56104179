// Oracle "damage is noticed": a store whose disk has one damaged file refuses to start, knows that
// it has lost data, reports errors when it reads, or has all its data. It never returns wrong or
// outdated data as if nothing had happened.
//
// The probe damages copies of a disk (image_damage.h) and opens the log or the engines on them. So
// it tries much more damage than the cluster could survive, and changes nothing of the run.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_DAMAGE_PROBE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_DAMAGE_PROBE_H_

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "core/paxoslog/generations.h"
#include "sim/store/oracles/probe/image_damage.h"
#include "sim/store/oracles/probe/image_recovery.h"
#include "sim/store/oracles/promise.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kDamageNoticedName, "damage is noticed",
               "A store with a damaged file refuses to start, knows of its loss, or reports "
               "errors. It never returns wrong or outdated data as if nothing had happened.");

// Damages copies of the disk of one shard of one node, and checks that the store detects it.
class DamageProbe {
 public:
  // Creates a probe for the disk of `shard` on `node`. `world` must outlive it.
  DamageProbe(World* world, NodeId node, ShardId shard)
      : world_(world), node_(node), shard_(shard) {}

  // Samples the state of the disk, which Probe later uses as a source of outdated data. Call it
  // before and after every sync.
  void Observe(RandomStream& random);
  // Applies a few random kinds of damage to copies of the disk, and checks the stores opened on
  // them. Does nothing unless the real disk is undamaged and the shard runs in this process.
  void Probe(RandomStream& random);

 private:
  // The last durable record and the Generations of the log at the time `at`.
  struct Sample {
    Instant at;
    uint64_t last_record;
    Generations generations;
  };

  ReplicaHost& host() const { return world_->host(node_, shard_); }
  void ProbeLog(const DamageSources& sources, RandomStream& random);
  void ProbeInspection(const DamageSources& sources, const Attested& attested,
                       RandomStream& random);
  // Returns what is wrong with the store that was opened on the damaged image, or nullopt.
  std::optional<std::string> JudgeLog(const ImageDamage& damage, ImageRecovery& damaged,
                                      EntryStore& intact) const;
  std::optional<std::string> CompareLogs(const ImageDamage& damage, EntryStore& damaged,
                                         EntryStore& intact) const;
  // Returns the newest sample that is so old that the log must also have recorded it in its file
  // `memory`. Returns null if there is none.
  const Sample* Settled() const;

  World* const world_;
  const NodeId node_;
  const ShardId shard_;
  std::deque<Sample> samples_;  // The samples since the last start of the shard, oldest first.
  uint64_t life_ = 0;
  uint64_t boundaries_ = 0;
  SimDirectory::Names earlier_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_DAMAGE_PROBE_H_
