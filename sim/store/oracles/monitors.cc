#include "sim/store/oracles/monitors.h"

#include <string>

namespace paxosstore::sim {

std::vector<std::unique_ptr<Monitor>> AttachMonitors(World* world) {
  std::vector<std::unique_ptr<Monitor>> monitors;
  if (world->options().guests != nullptr) return monitors;
  for (const auto make : {MakeFencingMonitor, MakeForwardingMonitor, MakeLargeValuesMonitor,
                          MakePromptAnswersMonitor, MakeRebuildableElementsMonitor,
                          MakeRepairPaceMonitor, MakeStorageUseMonitor, MakeTurnsMonitor}) {
    world->AddMonitor(monitors.emplace_back(make(world)).get());
  }
  return monitors;
}

bool IsCurrent(World& world, const Hop& hop, const Message& message) {
  const Shard* const shard = world.host(hop.to, hop.shard).shard();
  return shard != nullptr && shard->is_member() &&
         shard->configuration().id == message.configuration &&
         world.host(hop.to, hop.shard).generations().Of(hop.from) == message.generation;
}

void FailSend(World& world, const char* oracle, const Hop& hop, const std::string& what,
              const Message& message) {
  world.judge().Fail(oracle, "n" + ToString(hop.from) + " " + what + ", to n" + ToString(hop.to) +
                                 ": " + ToString(message));
}

}  // namespace paxosstore::sim
