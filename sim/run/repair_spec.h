// What happens in the repair phase of a run (end_phases.h).
#ifndef PAXOSSTORE_SIM_RUN_REPAIR_SPEC_H_
#define PAXOSSTORE_SIM_RUN_REPAIR_SPEC_H_

#include <cstdint>

#include "core/runtime/time.h"

namespace paxosstore::sim {

struct RepairSpec {
  enum class Damage : uint8_t {
    kNone,          // The run has no repair phase.
    kMissedWrites,  // A replica is cut off while some objects are written for the last time.
    kLogRot,        // A bit flips in a value that the log of a replica still needs.
    kWrongElement,  // The engine of a replica holds a wrong element, with a valid checksum.
    kLostDisk,      // A node restarts with an empty disk.
    kMemberChange,  // The members change, so the replicas have to take over all objects.
  };
  enum class Load : uint8_t {
    kNone,
    kNewKeys,  // Each write creates a key whose name sorts after all others.
    kHotKey,   // All writes go to the fields of one hash.
  };

  Damage damage = Damage::kNone;
  Load load = Load::kNone;
  Duration pause = Milliseconds(10);  // The writer waits this long after each answer.
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_REPAIR_SPEC_H_
