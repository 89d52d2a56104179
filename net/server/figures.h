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
  size_t waiting = 0;    // clients in a blocking command
  size_t in_flight = 0;  // commands in flight
};

// `done` runs later, on the loop of `core`.
using FiguresFn = absl::AnyInvocable<void(const ServerFigures&, const BackendSnapshot&) &&>;
void CollectFigures(ServerCore& core, FiguresFn done);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_FIGURES_H_
