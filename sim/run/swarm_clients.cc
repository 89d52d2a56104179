// A swarm draws how many clients there are and how they behave.
#include <algorithm>

#include "sim/run/swarm.h"

namespace paxosstore::sim {

void DrawClients(RandomStream& random, Scenario* scenario) {
  WorkloadSpec* workload = &scenario->workload;
  workload->clients = static_cast<uint32_t>(1 + random.Below(8));
  workload->objects = static_cast<uint32_t>(1 + random.Below(12));
  workload->hot = {random.Below(4), 4};
  workload->sticky = {random.Below(5), 4};
  workload->think = Milliseconds(int64_t{2} << random.Below(5));
  workload->tagged_of_ten = static_cast<uint32_t>(random.Below(6));
  if (random.Below(2) == 0) workload->loss = {random.Below(10), 100};
}

}  // namespace paxosstore::sim
