// Collects the statistics for INFO and Prometheus, summed over all loops and all shards.
#ifndef PAXOSSTORE_NET_SERVER_FIGURES_H_
#define PAXOSSTORE_NET_SERVER_FIGURES_H_

#include <cstddef>

#include "absl/functional/any_invocable.h"
#include "net/server/core.h"

namespace paxosstore::net {

struct ServerFigures {
  ServerCounters counters;
  size_t clients = 0;
  // The number of clients that wait in a blocking command, such as BLPOP.
  size_t waiting = 0;
  // The number of commands that have started but are not answered yet.
  size_t in_flight = 0;
  CommandTotals calls = {};
};

// Receives the statistics of the server and of the shards.
using FiguresFn = absl::AnyInvocable<void(const ServerFigures&, const BackendSnapshot&) &&>;
// Sums the statistics of all event loops and shards. `done` runs later, on the loop of `core`.
void CollectFigures(ServerCore& core, FiguresFn done);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_FIGURES_H_
