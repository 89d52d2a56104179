// What INFO and Prometheus tell: the sums over all loops of the server, and over all shards.
#ifndef PAXOSSTORE_NET_SERVER_FIGURES_H_
#define PAXOSSTORE_NET_SERVER_FIGURES_H_

#include <cstddef>

#include "absl/functional/any_invocable.h"
#include "net/server/core.h"

namespace paxosstore::net {

struct ServerFigures {
  ServerCounters counters;
  size_t clients = 0;
  size_t waiting = 0;    // clients that wait for an element
  size_t in_flight = 0;  // commands
};

// `done` runs later, on the loop of `core`.
using FiguresFn = absl::AnyInvocable<void(const ServerFigures&, const BackendSnapshot&) &&>;
void CollectFigures(ServerCore& core, FiguresFn done);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_FIGURES_H_
