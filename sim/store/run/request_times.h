// Takes the latencies of the clients from the history of a run. Blocking commands are left out,
// because they are meant to wait.
#ifndef PAXOSSTORE_SIM_STORE_RUN_REQUEST_TIMES_H_
#define PAXOSSTORE_SIM_STORE_RUN_REQUEST_TIMES_H_

#include <vector>

#include "sim/lib/run/latency_bound.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

struct RequestTimes {
  // `history` must not change while this object is in use.
  explicit RequestTimes(const History& history) {
    for (uint32_t object = 0; object < history.objects(); ++object) {
      for (const Operation& operation : history.of(object)) {
        if (operation.commands.size() == 1 && operation.commands[0].WaitMs().has_value()) continue;
        operations.push_back(&operation);
        times.push_back({operation.started_at, operation.ended_at, operation.fate == Fate::kOk});
        if (operation.fate == Fate::kUnknown && operation.ended_at == Instant())
          times.back().ended.reset();
      }
    }
  }

  std::vector<RequestTime> times;
  std::vector<const Operation*> operations;  // the operation of each element of `times`
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_REQUEST_TIMES_H_
