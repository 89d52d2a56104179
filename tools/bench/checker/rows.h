// The rows of the benchmark's table, each with its target.
#ifndef PAXOSSTORE_TOOLS_BENCH_CHECKER_ROWS_H_
#define PAXOSSTORE_TOOLS_BENCH_CHECKER_ROWS_H_

#include <optional>
#include <string>
#include <vector>

#include "tools/bench/checker/generator.h"
#include "tools/bench/checker/listed_histories.h"

namespace paxosstore::bench {

struct Row {
  std::string name;
  std::string aim;
  std::vector<ListedHistory> listed;  // recorded histories, or
  std::optional<HistoryPlan> plan;    // a generated history, or
  std::string skipped;                // the reason why the row is skipped
  bool evidence = false;              // also measure the counterexample
};

struct RowOptions {
  std::string histories;  // the directory of recorded histories; may be absent
  std::string data;       // tests/data/histories
  bool quick = false;     // leave out everything that takes long
};

std::vector<Row> AllRows(const RowOptions& options);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_CHECKER_ROWS_H_
