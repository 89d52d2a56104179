// The rows of the table that the checker benchmark prints. Each row names the histories to check
// and a performance target.
#ifndef PAXOSSTORE_TOOLS_BENCH_CHECKER_ROWS_H_
#define PAXOSSTORE_TOOLS_BENCH_CHECKER_ROWS_H_

#include <optional>
#include <string>
#include <vector>

#include "tools/bench/checker/generator.h"
#include "tools/bench/checker/listed_histories.h"

namespace paxosstore::bench {

// One row of the table. Only one of `listed`, `plan` and `skipped` is set.
struct Row {
  std::string name;
  std::string aim;
  std::vector<ListedHistory> listed;  // The recorded histories to check.
  std::optional<HistoryPlan> plan;    // The history to generate and check.
  std::string skipped;                // Why the row is skipped; empty if it is measured.
  bool evidence = false;              // Whether to also measure the counterexample search.
};

struct RowOptions {
  std::string histories;  // The directory of third-party recorded histories. It need not exist.
  std::string data;       // The directory of our own recorded histories: tests/data/histories.
  bool quick = false;     // Whether to omit or shorten the rows that take long.
};

std::vector<Row> AllRows(const RowOptions& options);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_CHECKER_ROWS_H_
