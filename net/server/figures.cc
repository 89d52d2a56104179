#include "net/server/figures.h"

#include <utility>
#include <vector>

#include "net/server/backend_snapshot.h"
#include "net/server/loops.h"

namespace paxosstore::net {
namespace {

ServerFigures FiguresOf(const ServerCore& core) {
  ServerFigures figures{core.counters, core.clients.size()};
  figures.calls = core.command_stats.Totals();
  for (const auto& [id, client] : core.clients) {
    figures.in_flight += client->in_flight();
    if (client->session().waits.has_value()) ++figures.waiting;
  }
  return figures;
}

ServerFigures SumOfLoops(const std::vector<ServerFigures>& parts) {
  using C = ServerCounters;
  constexpr uint64_t C::*kAll[] = {&C::connections,
                                   &C::connections_rejected,
                                   &C::connections_closed_slow,
                                   &C::commands,
                                   &C::commands_refused,
                                   &C::errors,
                                   &C::protocol_errors,
                                   &C::failed_logins,
                                   &C::connections_evicted,
                                   &C::bytes_in,
                                   &C::bytes_out,
                                   &C::pubsub_gaps,
                                   &C::subscribers_disconnected};
  static_assert(sizeof(C) == std::size(kAll) * sizeof(uint64_t));
  ServerFigures sum;
  for (const ServerFigures& part : parts) {
    for (const auto counter : kAll) sum.counters.*counter += part.counters.*counter;
    sum.clients += part.clients;
    sum.calls.Add(part.calls);
    sum.waiting += part.waiting;
    sum.in_flight += part.in_flight;
  }
  return sum;
}

}  // namespace

void CollectFigures(ServerCore& core, FiguresFn done) {
  core.backend->Snapshot([&core, done = std::move(done)](const BackendSnapshot& snapshot) mutable {
    AskAllLoops(
        core, &FiguresOf,
        [snapshot, done = std::move(done)](const std::vector<ServerFigures>& parts) mutable {
          std::move(done)(SumOfLoops(parts), snapshot);
        });
  });
}

}  // namespace paxosstore::net
