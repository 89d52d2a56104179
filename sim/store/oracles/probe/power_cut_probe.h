// Oracle "power-cut recoverable": after a power cut at any moment, recovery finds everything that
// the platter was known to hold, and nothing that the node never had.
//
// The probe works before and after syncs, at a sample of them. It builds the images that a power
// cut at this moment could leave of the disk: all of them up to a limit, otherwise a sample. It
// runs only the recovery code on each image and compares the result. A crash in a run tries one
// image of one moment; the probe tries many images of many moments.
//
// At other syncs it does the same for the engines (engine_probe.h), and runs the probe for damage
// (damage_probe.h).
//
// The probe changes nothing and has its own random stream, so a run with a probe has the same trace
// as one without.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_POWER_CUT_PROBE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_POWER_CUT_PROBE_H_

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>

#include "core/paxoslog/entry_store.h"
#include "sim/store/oracles/probe/crash_image.h"
#include "sim/store/oracles/probe/probe_options.h"
#include "sim/store/oracles/promise.h"
#include "sim/store/oracles/state_book.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

class DamageProbe;

ORACLE_PROMISE(kPowerCutName, "power-cut recoverable",
               "After a power cut at any moment, recovery finds all state that was known to be "
               "durable, and no state that the node never had in memory.");

class PowerCutProbe {
 public:
  // Attaches the probe to all disks of `world`, which must outlive it and must not have run yet.
  PowerCutProbe(World* world, const ProbeOptions& options);
  ~PowerCutProbe();
  PowerCutProbe(const PowerCutProbe&) = delete;
  PowerCutProbe& operator=(const PowerCutProbe&) = delete;

  // Runs the damage probe and the checks of the stores' background work on one random undamaged
  // disk, if the options enable them. Call it at the end of a run, when the disks have the longest
  // history.
  void Finish();

  // Returns the number of moments (just before or after a sync) at which a log was probed.
  uint64_t boundaries() const { return boundaries_; }
  // Returns the number of crash images that were tried.
  uint64_t images() const { return images_; }

 private:
  struct Machine {
    NodeId node;
    ShardId shard;
    std::unique_ptr<DamageProbe> damage;
    // The number of durability reports that the shard's engines had made when the probe last
    // checked.
    uint64_t engine_reports = 0;
  };

  bool MayProbe(const Machine& machine) const;
  void AtBoundary(Machine& machine);
  void MaybeProbeEngines(Machine& machine, RandomStream& random);
  void Probe(const Machine& machine, RandomStream& random);
  // Returns the number of possible crash images of the disk, but at most `images_max` + 1.
  uint32_t CountImages(const Machine& machine) const;
  void TryImage(const Machine& machine, Choices& choices);
  // Returns what is wrong with the store that was opened on an image, or nullopt if it is correct.
  std::optional<std::string> Judge(const Machine& machine, EntryStore& store) const;
  std::optional<std::string> JudgeObject(const Machine& machine, size_t index,
                                         const LogState& state) const;

  World* const world_;
  const ProbeOptions options_;
  std::deque<Machine> machines_;
  StateBook book_;
  uint64_t seen_ = 0;
  uint64_t boundaries_ = 0;
  uint64_t images_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_POWER_CUT_PROBE_H_
