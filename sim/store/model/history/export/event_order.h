// Puts the events of a history into one order, with process numbers as Jepsen uses them.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_EXPORT_EVENT_ORDER_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_EXPORT_EVENT_ORDER_H_

#include <cstdint>
#include <vector>

#include "sim/store/model/history/export/register_call.h"

namespace paxosstore::sim {

// The start (if `begins` is true) or the end of a call, and the Jepsen process that makes it.
struct CallEvent {
  const RegisterCall* call = nullptr;
  bool begins = false;
  uint64_t process = 0;
};

// Returns the start and the end of each call, in one order. Starts and answers are ordered by their
// event numbers. The end of an unanswered call has no number; its place follows from its time, or
// it is last. Any place after its start is correct.
//
// A Jepsen process has one call open at a time, and makes no more calls after one with an unknown
// result. The client then continues under a new process number.
std::vector<CallEvent> InOrder(const std::vector<RegisterCall>& calls);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_EXPORT_EVENT_ORDER_H_
