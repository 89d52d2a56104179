// Functions that each draw one part of a scenario at random, for swarm testing (Groce et al.,
// "Swarm Testing", ISSTA 2012). Most bugs need a few features and faults together, at unusual rates
// and with unusual settings. A fixed mixture would hardly ever produce such a run.
//
// DrawSwarm calls these functions in the order of their declarations, each with a random stream of
// its own. A function may depend on what the earlier ones have drawn.
#ifndef PAXOSSTORE_SIM_STORE_RUN_SWARM_H_
#define PAXOSSTORE_SIM_STORE_RUN_SWARM_H_

#include <paxsim/sim_random.h>

#include "sim/store/library.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

void DrawCluster(RandomStream& random, Scenario* scenario);
void DrawClients(RandomStream& random, Scenario* scenario);
void DrawCommands(RandomStream& random, Scenario* scenario);
void DrawSettings(RandomStream& random, Scenario* scenario);
void DrawStorage(RandomStream& random, Scenario* scenario);
// Lowers some of the thresholds in thresholds.def, each independently of the others.
void DrawThresholds(RandomStream& random, Scenario* scenario);
void DrawFaults(RandomStream& random, Scenario* scenario);
// For most seeds, changes the scenario so that it stresses one part of the store
// (swarm_focus.h).
void DrawFocus(RandomStream& random, Scenario* scenario);
void DrawEndPhases(RandomStream& random, Scenario* scenario);
// Fits what the other parts have drawn to Level::kNodes, and draws what only that level has.
void DrawWholeNodes(RandomStream& random, Scenario* scenario);
// Gives a quarter of the runs with whole nodes TLS, and a procedure or a mistake that concerns it.
void DrawTls(RandomStream& random, Scenario* scenario);
// Configures the nodes of up to a sixth of the runs to store all workload keys that share a prefix
// in one Paxos log (docs/SINGLE_OBJECTS.md).
void DrawSingleObjects(RandomStream& random, Scenario* scenario);
// Draws the limit on the items of a bundle, and whether one node is too old for bundles. It gives
// some runs of whole nodes long pipelines.
void DrawBundles(RandomStream& random, Scenario* scenario);
// Gives a fifth of the runs background repair that is too slow to hide a bug (HasSlowRepair).
void DrawSlowRepair(RandomStream& random, Scenario* scenario);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_SWARM_H_
