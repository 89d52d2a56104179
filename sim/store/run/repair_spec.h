// Describes the damage and the write load of a run's repair phase (end_phases.h), which checks that
// the cluster repairs itself.
#ifndef PAXOSSTORE_SIM_STORE_RUN_REPAIR_SPEC_H_
#define PAXOSSTORE_SIM_STORE_RUN_REPAIR_SPEC_H_

#include <cstdint>

#include "core/runtime/runtime.h"

namespace paxosstore::sim {

struct RepairSpec {
  enum class Damage : uint8_t {
    kNone,          // The run has no repair phase.
    kMissedWrites,  // A replica is disconnected and misses the last writes to some objects.
    kLogRot,        // A bit flips in a value that the log of a replica still needs.
    // A replica's storage engine holds a wrong hash field, with a valid checksum.
    kWrongElement,
    kLostDisk,  // A node restarts with an empty disk.
    // The members change, so the replicas must do a state transfer of all objects.
    kMemberChange,
  };
  enum class Load : uint8_t {
    kNone,
    kNewKeys,  // Each write creates a key whose name sorts after all others.
    kHotKey,   // All writes go to the fields of one hash.
  };

  Damage damage = Damage::kNone;
  Load load = Load::kNone;
  // How long the background writer waits after each answer before its next write.
  Duration pause = Milliseconds(10);
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_REPAIR_SPEC_H_
