#include "sim/store/clients/swarm_use.h"

#include <algorithm>

namespace paxosstore::sim {
namespace {

// More concurrent operations on one object make the search for a linearization too slow.
constexpr uint32_t kRespClientsMax = 8;

void RemoveWhatNeedsLogs(WorkloadSpec* workload) {
  workload->clients = std::min(workload->clients, kRespClientsMax);
  // Without a reply, the id that XADD takes from the clock could be any number.
  for (CommandWeight& named : workload->mix) {
    if (named.command == "xadd/clock") named.command = "xadd";
  }
  // Without a reply, the checker has to try every member that SPOP may have taken.
  if (workload->of_ten[static_cast<size_t>(model::KeyType::kSet)] > 0) {
    workload->sizes.elements = std::min(workload->sizes.elements, Sizes().elements);
  }
  // These exist only at the interface of a shard.
  workload->use.long_waits = workload->use.flushes = workload->use.future_tokens = {};
  workload->loss = {};
  workload->links = {};
}

}  // namespace

void DrawRespUse(RandomStream& random, WorkloadSpec* workload) {
  RemoveWhatNeedsLogs(workload);
  // Returns 0, or in one of `seeds` seeds a chance from 1 / (4 * rarity) to 1 / rarity.
  const auto draw = [&random](uint64_t seeds, uint64_t rarity) {
    return random.Below(seeds) == 0 ? Ratio{1, rarity << random.Below(3)} : Ratio{};
  };
  RespUse& use = workload->resp;
  use.resp2 = draw(2, 1);
  use.inline_commands = draw(3, 2);
  use.split_bytes = draw(2, 2);
  use.late_reads = draw(3, 16);
  use.hangups = draw(2, 12);
  use.counts = draw(2, 12);
  use.split_commands = draw(2, 4);
  use.jobs = draw(2, 2);
  use.blocks = draw(3, 24);
  use.messages = draw(2, 4);
  use.bursts = draw(2, 2);
  use.subscriber_counts = use.shard_channels = {1, 3};
  use.scripts = draw(3, 16);
  use.routes = draw(2, 16);
  use.server_commands = draw(2, 8);
  use.logins = draw(2, 32);
  use.garbage = draw(3, 32);
  use.slow_readers = draw(6, 64);
  // A run has only a few hundred operations, so most seeds concentrate on one kind. Otherwise a
  // short fault would rarely meet an operation of that kind.
  Ratio* const kinds[] = {&use.counts,          &use.split_commands, &use.messages,
                          &use.server_commands, &use.logins,         &use.routes};
  if (const uint64_t kind = random.Below(std::size(kinds) + 2); kind < std::size(kinds))
    *kinds[kind] = {1, 2};
  // The oracle of scans needs the keys that split commands write.
  if (use.split_commands.numerator > 0) workload->use.listings = draw(1, 16);
}

}  // namespace paxosstore::sim
