// The longest waits of clients of real nodes for an answer, while there was one fault of one kind.
#ifndef PAXOSSTORE_SIM_CAMPAIGN_WAIT_ROW_H_
#define PAXOSSTORE_SIM_CAMPAIGN_WAIT_ROW_H_

#include <cstdint>
#include <string>

#include "core/runtime/time.h"

namespace paxosstore::sim {

struct WaitRow {
  std::string fault;  // "no fault" and "several at once" are rows too
  uint64_t times = 0;
  Duration faulty = {};  // of clients that had asked an affected node first
  Duration others = {};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_CAMPAIGN_WAIT_ROW_H_
