// What the event queue records of an event, including the event that caused it.
#ifndef PAXOSSTORE_SIM_LIB_KERNEL_EVENT_RECORD_H_
#define PAXOSSTORE_SIM_LIB_KERNEL_EVENT_RECORD_H_

#include <cstdint>

#include "sim/lib/kernel/determinism_hash.h"

namespace paxosstore::sim {

struct EventRecord {
  Instant time;  // when the event ran, or is due
  // The number of the event that scheduled this one, or 0. An event that the simulator schedules
  // between two events counts as caused by the earlier of them.
  uint64_t cause = 0;
  ActorId actor;
  EventKind kind = EventKind::kWorld;
  // How many events had been scheduled when this one began. The queue finds causes by this count,
  // so that a run which is not recorded stores nothing for them.
  uint64_t scheduled_before = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_KERNEL_EVENT_RECORD_H_
