// Compares the statistics of a run with real nodes with those of the simulated run of the same
// seed. A difference points to a flaw in the simulator, in the real runtime, or in the test
// machine.
#ifndef PAXOSSTORE_SIM_STORE_REAL_FIGURES_H_
#define PAXOSSTORE_SIM_STORE_REAL_FIGURES_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/replica/context/shard_stats.h"
#include "sim/store/model/history/recorded_history.h"
#include "sim/store/real/node_connection.h"

namespace paxosstore::sim::real {

struct Figures {
  // The counters of all shards, summed. Real nodes count only since their last start.
  ShardStats shards;
  // The number of syncs of files and directories, over the same period as `shards`.
  uint64_t syncs = 0;
  std::vector<Duration> took;  // latencies of the answered operations, ascending
};

// Returns the sum of the nodes' INFO counters, or nullopt if a node does not answer or is not a
// paxosstored.
std::optional<ShardStats> AskForCounters(const std::vector<Address>& nodes);
// Returns the latencies of the answered operations in `history`, in ascending order.
std::vector<Duration> TimesOf(const sim::RecordedHistory& history);
// Formats the statistics of a real run and of a simulated run as a human-readable table.
std::string SideBySide(const Figures& real, const Figures& simulated);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_FIGURES_H_
