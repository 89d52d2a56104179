#include "sim/store/oracles/waiters_wake.h"

namespace paxosstore::sim {

const Operation* FindOverslept(const std::vector<Operation>& operations, const EndedWait& wait,
                               Duration bound) {
  if (wait.version == EntryId() || wait.answered_at - wait.arrived_at <= bound) return nullptr;
  // A waiter only pops after it has seen an element, so the element was there one entry earlier.
  const uint64_t first_missed = wait.took ? wait.version.value() - 1 : wait.version.value() + 1;
  for (const Operation& write : operations) {
    if (write.fate == Fate::kOk && write.effect_entry != EntryId() &&
        write.effect_entry.value() >= first_missed && write.version == write.effect_entry &&
        wait.answered_at - write.ended_at > bound) {
      return &write;
    }
  }
  return nullptr;
}

}  // namespace paxosstore::sim
