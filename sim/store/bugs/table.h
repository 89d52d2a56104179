// The table of planted bugs: which of them the stock campaign finds, and why it misses the others.
// It is stored in table.json beside this file, and docs/PLANTED_BUGS.md is generated from it.
#ifndef PAXOSSTORE_SIM_STORE_BUGS_TABLE_H_
#define PAXOSSTORE_SIM_STORE_BUGS_TABLE_H_

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"

namespace paxosstore::paxsim {

// A bug counts as found if one of the seeds from 1 to this number finds it.
inline constexpr uint64_t kMeasuredSeeds = 2000;
// The stock campaign must find this percentage of the bugs in core and storage.
inline constexpr uint64_t kFoundPercentMin = 90;
// The number of runs over which BugRow::hits is measured.
inline constexpr uint64_t kHitRateRuns = 20;

enum class BugKind : uint8_t {
  kStore,        // The bug is in core or storage.
  kDeterminism,  // The bug is in core or storage, and shows only when a seed runs twice.
  kClient,       // The bug is in the simulated clients.
  kSimulator,    // The bug makes the simulator find less. No campaign can find it.
};

struct BugRow {
  // These three fields are written by hand.
  BugKind kind = BugKind::kStore;
  std::string test;    // A hand-written ctest test that finds the bug, or empty.
  std::string reason;  // Why the stock campaign misses the bug, or empty.

  // `paxsim bugs` measures the other fields.
  std::vector<uint64_t> seeds;  // The seeds that have found the bug, the most recent first.
  std::string scenario;         // The scenario of the first of them, if the bug is found.
  std::string oracle;           // The oracle that fails there. It is empty if the bug is missed.
  uint64_t searched = 0;        // For a missed bug: the number of seeds in the last search,
  uint64_t reached = 0;         // and how many of them reach the bug's line.
  uint64_t hits = 0;  // For a canary: how many of kHitRateRuns swarm runs find it. Otherwise 0.

  bool found() const { return !oracle.empty(); }
  bool in_store() const { return kind == BugKind::kStore || kind == BugKind::kDeterminism; }
};

// The key is the name of the bug. A bug that was deleted from the catalogue keeps its row.
using BugTable = std::map<std::string, BugRow>;

// Adds an empty row for each bug of the catalogue that has none, and marks deleted bugs as missed.
// Returns InvalidArgument if the text is not a table.
absl::StatusOr<BugTable> ParseBugTable(std::string_view json);
std::string BugTableJson(const BugTable& table);

// Returns the table that was compiled into this program.
BugTable BuiltInBugTable();

// Counts the bugs in core and storage, including deleted ones.
struct BugScore {
  uint64_t found = 0;
  uint64_t total = 0;

  bool sufficient() const { return found * 100 >= total * kFoundPercentMin; }
};
// Counts a bug as found only if its seed is at most `last_seed`.
BugScore ScoreOf(const BugTable& table, uint64_t last_seed = kMeasuredSeeds);
// Returns a text such as "290 of 317 planted bugs in core and storage (91.4 %)".
std::string ScoreText(const BugScore& score);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_STORE_BUGS_TABLE_H_
