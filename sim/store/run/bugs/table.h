// The table of planted bugs: which of them the stock campaign finds, and why it misses the others.
// It is stored in table.json beside this file, and docs/PLANTED_BUGS.md is generated from it.
#ifndef PAXOSSTORE_SIM_STORE_RUN_BUGS_TABLE_H_
#define PAXOSSTORE_SIM_STORE_RUN_BUGS_TABLE_H_

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"

namespace paxosstore::sim {

// The number of seeds in the measurement. A planted bug counts as found if one of the seeds from 1
// to this number finds it.
inline constexpr uint64_t kMeasuredSeeds = 3000;
// The minimum percentage of the planted bugs in the product that the stock campaign (`paxsim
// campaign` with all built-in scenarios) must find.
inline constexpr uint64_t kFoundPercentMin = 90;
// The number of runs with which a bug's detection rate (BugRow::hits) is measured.
inline constexpr uint64_t kHitRateRuns = 20;

enum class BugKind : uint8_t {
  kStore,        // The bug is in the product.
  kDeterminism,  // The bug is in the product, and shows only when a seed runs twice.
  kClient,       // The bug is in the simulated clients.
  kSimulator,    // The bug weakens the simulator's checks or faults, so no campaign finds it.
};

// What is known about one planted bug. `kind`, `test` and `reason` are written by hand. The command
// `paxsim bugs` measures the other fields.
struct BugRow {
  // The part of the code that contains the bug.
  BugKind kind = BugKind::kStore;
  std::string test;    // The name of a hand-written ctest test that finds the bug, or empty.
  std::string reason;  // Why the stock campaign misses the bug, or empty.

  // The last few seeds that have found the bug, the most recent first.
  std::vector<uint64_t> seeds;
  // The scenario in which seeds[0] finds the bug. Empty if the bug is missed.
  std::string scenario;
  std::string oracle;  // The oracle that detects the bug with seeds[0]. Empty if the bug is missed.
  // The number of seeds that the last search tried in vain. It is 0 if the bug is found.
  uint64_t searched = 0;
  // How many of the `searched` seeds executed the bug's code. It is 0 if the bug is found.
  uint64_t reached = 0;
  // How many of kHitRateRuns runs find the bug, if campaigns use it as a self-test (a canary).
  // Otherwise 0.
  uint64_t hits = 0;

  bool found() const { return !oracle.empty(); }
  bool in_store() const { return kind == BugKind::kStore || kind == BugKind::kDeterminism; }
};

// Maps the name of each planted bug to its row. A bug that was deleted from planted_bugs.def keeps
// its row.
using BugTable = std::map<std::string, BugRow>;

// Parses the text of table.json. Adds an empty row for each planted bug that has none, and marks
// deleted bugs as missed. Returns InvalidArgument if the text is not a valid table.
absl::StatusOr<BugTable> ParseBugTable(std::string_view json);
std::string BugTableJson(const BugTable& table);

// Returns the table that was compiled into this program.
BugTable BuiltInBugTable();

// How many of the planted bugs in the product were found, and how many there are. The total
// includes deleted bugs.
struct BugScore {
  uint64_t found = 0;
  uint64_t total = 0;

  bool sufficient() const { return found * 100 >= total * kFoundPercentMin; }
};
// Counts the found and all bugs of the product in `table`. A bug counts as found only if its
// most recent seed is at most `last_seed`.
BugScore ScoreOf(const BugTable& table, uint64_t last_seed = kMeasuredSeeds);
// Formats `score`, as in "290 of 317 planted bugs in the product (91.4 %)".
std::string ScoreText(const BugScore& score);

// Returns the Markdown text of docs/PLANTED_BUGS.md. REQUIRES: `table` has a row for each planted
// bug, as ParseBugTable ensures.
std::string BugDocument(const BugTable& table);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_BUGS_TABLE_H_
