#include "sim/store/oracles/budgets.h"

#include <algorithm>

namespace paxosstore::sim {
namespace {

std::optional<std::string> Over(const char* what, uint64_t spent, uint64_t budget) {
  if (spent <= budget) return std::nullopt;
  return std::to_string(spent) + " " + what + ", and " + std::to_string(budget) + " are allowed";
}

}  // namespace

std::optional<std::string> OverBudget(const Spent& spent) {
  const auto seconds = static_cast<uint64_t>(spent.time.ns / 1'000'000'000) + 1;
  // After a membership change, each node sends every other node two notices, and asks it for a list
  // of its objects, which takes two more messages.
  const uint64_t for_changes = 4 * spent.changes * spent.nodes * spent.nodes;
  if (auto over = Over("messages", spent.messages,
                       for_changes + 60 * spent.operations + 300 * spent.shards * seconds +
                           50 * spent.objects * (spent.shards + spent.starts))) {
    return over;
  }
  // Two proposers that lack a quorum preempt each other for as long as the outage lasts. The budget
  // allows one round for every 128 initial backoffs.
  const auto for_outages = static_cast<uint64_t>(spent.time.ns / (spent.backoff.ns * 128 + 1));
  if (auto over =
          Over("rounds of one entry", spent.highest_round, 100 + 2 * spent.starts + for_outages))
    return over;
  return Over("objects in memory beyond those that may stay", spent.resident_beyond, 500);
}

uint64_t HighestRound(const Ledger& ledger) {
  uint64_t highest = 0;
  for (const ObjectTrack& object : ledger.objects()) {
    for (const EntryTrack& entry : object.entries) {
      for (const Ballot& promise : entry.durable_promise) {
        if (promise.IsOrdinary())
          highest = std::max(highest, promise.round % kRoundsOfConfiguration);
      }
    }
  }
  return highest;
}

}  // namespace paxosstore::sim
