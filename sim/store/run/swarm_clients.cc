// A swarm draws how many clients there are and how they behave.

#include "sim/store/run/swarm.h"

namespace paxosstore::sim {
namespace {

// Returns a chance of zero for all but one in `seeds` seeds. Otherwise returns `most`, or a half or
// a quarter of it.
Ratio DrawOptionalChance(RandomStream& random, uint64_t seeds, Ratio most) {
  if (random.Below(seeds) != 0) return {};
  return {most.numerator, most.denominator << random.Below(3)};
}

void DrawObjects(RandomStream& random, WorkloadSpec* workload) {
  const bool has_many = random.Below(8) == 0;
  workload->objects =
      static_cast<uint32_t>(has_many ? 16 + random.Below(48) : 1 + random.Below(12));
  workload->hot = {random.Below(has_many ? 2 : 4), 4};
  workload->tagged_of_ten = static_cast<uint32_t>(random.Below(6));
  // The lengths lie around the size of a machine word, the limit of a short string, and the largest
  // length that fits in one byte.
  if (random.Below(4) == 0) {
    workload->name_prefix = static_cast<uint32_t>((8 << random.Below(6)) - random.Below(4));
  }
  // Many objects come and go if they are flushed now and then.
  workload->use.listings = DrawOptionalChance(random, has_many ? 1 : 3, {1, 16});
  workload->use.flushes = DrawOptionalChance(random, 2, {1, 2});
}

}  // namespace

void DrawClients(RandomStream& random, Scenario* scenario) {
  WorkloadSpec* workload = &scenario->workload;
  workload->clients = static_cast<uint32_t>(1 + random.Below(8));
  workload->sticky = {random.Below(5), 4};
  workload->think = Milliseconds(int64_t{2} << random.Below(6));
  DrawObjects(random, workload);

  workload->once = random.Below(2) == 0;
  workload->nameless = DrawOptionalChance(random, 2, {9, 10});
  workload->patient = random.Below(4) == 0;
  workload->use.transactions = DrawOptionalChance(random, 3, {1, 1});
  workload->use.pipelines = DrawOptionalChance(random, 3, {1, 2});
  workload->use.long_waits = DrawOptionalChance(random, 2, {1, 2});
  workload->use.future_tokens = DrawOptionalChance(random, 6, {1, 16});

  if (random.Below(3) == 0) workload->loss = {random.Below(10), 100};
  workload->links.bad = DrawOptionalChance(random, 3, {1, 4});
  workload->links.duplicate = DrawOptionalChance(random, 3, {1, 2});
}

}  // namespace paxosstore::sim
