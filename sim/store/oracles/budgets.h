// Oracle "budgets kept": the cost of a run stays in proportion to its requests.
//
// A protocol that sends everything a hundred times, raises ballots without end, or keeps every
// object in memory may be correct, but it is useless. The limits are several times what runs of all
// scenarios need. A run that exceeds one has found a loop.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_BUDGETS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_BUDGETS_H_

#include <cstdint>
#include <optional>
#include <string>

#include "core/runtime/time.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

inline constexpr char kBudgetsName[] = "budgets kept";

struct Spent {
  uint64_t operations = 0;  // The number of attempts by clients.
  uint64_t objects = 0;
  uint64_t starts = 0;  // The number of shard starts.
  uint64_t shards = 0;  // The number of shards, summed over all nodes.
  uint64_t nodes = 0;
  // This is the number of membership changes, summed over all shards.
  uint64_t changes = 0;
  Duration time;
  Duration backoff = Seconds(1);  // This is ShardOptions::backoff.
  uint64_t messages = 0;
  uint64_t highest_round = 0;  // The highest round of any ballot.
  // The largest number of objects by which a shard has exceeded its limit of objects in memory.
  uint64_t resident_beyond = 0;
};

// Describes the limit that was exceeded, and by how much. Returns nullopt if all limits were kept.
std::optional<std::string> OverBudget(const Spent& spent);

// Returns the highest round at which a platter has promised or accepted anything.
uint64_t HighestRound(const Ledger& ledger);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_BUDGETS_H_
