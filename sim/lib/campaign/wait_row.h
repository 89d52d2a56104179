// One row of a report on real (not simulated) nodes: the longest times that clients waited for an
// answer during one kind of fault.
#ifndef PAXOSSTORE_SIM_LIB_CAMPAIGN_WAIT_ROW_H_
#define PAXOSSTORE_SIM_LIB_CAMPAIGN_WAIT_ROW_H_

#include <cstdint>
#include <string>

#include "core/runtime/time.h"

namespace paxosstore::sim {

struct WaitRow {
  std::string fault;  // the name of the kind of fault, or "no fault", or "several at once"
  uint64_t times = 0;
  // The longest wait of a client that first asked a node affected by the fault. `others` is the
  // longest of all other waits.
  Duration faulty = {};
  Duration others = {};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_CAMPAIGN_WAIT_ROW_H_
