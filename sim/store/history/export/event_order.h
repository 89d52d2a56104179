// Puts the events of a history into one order, with process numbers as Jepsen uses them.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_EXPORT_EVENT_ORDER_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_EXPORT_EVENT_ORDER_H_

#include <cstdint>
#include <vector>

#include "sim/store/history/export/register_call.h"

namespace paxosstore::sim {

struct CallEvent {
  const RegisterCall* call = nullptr;
  bool begins = false;
  uint64_t process = 0;
};

// Two events for each call. Starts and answers are in the order of their numbers. The end of an
// unanswered call has no number; its place follows from its time, or it is last. Any place after
// its start is correct.
//
// A process does one thing at a time. After an operation with an unknown result its process does
// nothing more: the client continues with the next free number.
std::vector<CallEvent> InOrder(const std::vector<RegisterCall>& calls);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_EXPORT_EVENT_ORDER_H_
