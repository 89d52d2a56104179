#include "sim/store/clients/workload/final_reads.h"

#include <memory>
#include <optional>
#include <utility>

#include "sim/store/clients/workload/command_maker.h"

namespace paxosstore::sim {

void ReadAllKeys(World* world, const WorkloadSpec& spec) {
  const CommandMaker maker(&spec);
  History& history = world->history();
  for (uint32_t object = 0; object < history.objects(); ++object) {
    if (history.of(object).empty()) continue;
    Request request;
    request.object = world->options().objects[object];
    request.commands = maker.MakeRead(object);
    const std::vector<NodeId> holders = world->HoldersOf(request.object);
    ReplicaHost& host = world->HostOf(holders[object % holders.size()], request.object);
    if (!host.serves()) continue;
    const History::Handle handle =
        history.Start(object, ClientId(0), object + 1, request.commands, world->now());
    const auto result = std::make_shared<std::optional<Result>>();
    // The request arrives in an event of the replica, as those of clients do.
    world->queue().Schedule(
        world->now(), host.actor(), EventKind::kClient,
        [&host, result, request = std::make_shared<Request>(std::move(request))] {
          if (!host.serves()) return;
          host.Submit(std::move(*request), [result](Result got) { *result = std::move(got); });
        });
    // These reads also complete the history of a run that RunSettings::until would stop now.
    world->Simulation::RunUntil([&] { return result->has_value(); },
                                world->options().shard.request_timeout);
    if (!result->has_value() || (*result)->outcome != Outcome::kOk) return;
    history.EndOk(handle, std::move((*result)->replies), (*result)->version, world->now());
  }
}

}  // namespace paxosstore::sim
