#include "sim/store/run/swarm.h"

#include <string_view>

namespace paxosstore::sim {
namespace {

// Rare choices are off for half of the seeds.
void DrawBuggify(RandomStream& random, Scenario* scenario) {
  if (scenario->buggify.has_value()) return;
  const bool on = random.Below(2) == 0;
  scenario->buggify = Ratio{on ? 1 + random.Below(40) : 0, 100};
}

struct SwarmPart {
  std::string_view stream;
  void (*draw)(RandomStream&, Scenario*);
  std::optional<Level> only = std::nullopt;  // the level of the runs that have this part
};

constexpr SwarmPart kSwarmParts[] = {
    {"swarm cluster", DrawCluster},
    {"swarm clients", DrawClients},
    {"swarm commands", DrawCommands},
    {"swarm settings", DrawSettings},
    {"swarm storage", DrawStorage},
    {"swarm faults", DrawFaults},
    {"swarm stalls", DrawFocus, Level::kShards},
    {"swarm end phases", DrawEndPhases, Level::kShards},
    {"swarm buggify", DrawBuggify},
    {"swarm whole nodes", DrawWholeNodes, Level::kNodes},
    {"swarm tls", DrawTls, Level::kNodes},
    {"swarm bundles", DrawBundles},
    {"swarm single objects", DrawSingleObjects, Level::kNodes},
};

}  // namespace

Scenario DrawSwarm(const Scenario& scenario, uint64_t seed) {
  Scenario drawn = scenario;
  if (!scenario.swarm) return drawn;
  drawn.swarm = false;  // A second draw would make another scenario.
  for (const SwarmPart& part : kSwarmParts) {
    if (part.only.value_or(scenario.level) != scenario.level) continue;
    RandomStream random(SubSeed(seed, part.stream), nullptr);
    part.draw(random, &drawn);
  }
  return drawn;
}

}  // namespace paxosstore::sim
