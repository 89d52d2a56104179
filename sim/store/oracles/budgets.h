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

#include "core/runtime/runtime.h"
#include "sim/store/oracles/ledger.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kBudgetsName, "budgets kept",
               "Messages, ballots and memory stay in proportion to what clients have asked for.");

// The size of a run and the resources that it has used. OverBudget compares the two.
struct Spent {
  // The number of requests that clients have sent, including retries.
  uint64_t operations = 0;
  uint64_t objects = 0;
  // The number of times that a shard was started, summed over all nodes.
  uint64_t starts = 0;
  uint64_t shards = 0;  // The number of shards, summed over all nodes.
  uint64_t nodes = 0;
  // The number of membership changes, summed over all shards.
  uint64_t changes = 0;
  Duration time;
  // The mean wait of a proposer after it has lost to another one (ShardOptions::backoff).
  Duration backoff = Seconds(1);
  uint64_t messages = 0;
  // The highest round number of any Paxos ballot in the run.
  uint64_t highest_round = 0;
  // The largest number of objects by which a shard has exceeded its limit of objects in memory.
  uint64_t resident_beyond = 0;
};

// Checks the messages, ballot rounds and objects in memory of a run against limits that follow from
// its size. Describes the first exceeded limit, or returns nullopt if all were kept.
std::optional<std::string> OverBudget(const Spent& spent);

// Returns the highest round number of any ordinary ballot that a node has durably promised.
uint64_t HighestRound(const Ledger& ledger);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_BUDGETS_H_
