// Measures the linearizability checker on a set of histories: its verdicts, time and memory, and
// the size of its counterexample.
#ifndef PAXOSSTORE_TOOLS_BENCH_CHECKER_MEASURE_H_
#define PAXOSSTORE_TOOLS_BENCH_CHECKER_MEASURE_H_

#include <paxsim/register_history.h>

#include <cstdint>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "nlohmann/json.hpp"
#include "sim/store/library.h"
#include "tools/bench/checker/isolated.h"

namespace paxosstore::bench {

struct NamedHistories {
  std::string name;
  sim::RegisterHistories histories;
  bool linearizable = false;  // The known, correct verdict for `histories`.
};

using MakeHistories = absl::FunctionRef<absl::StatusOr<std::vector<NamedHistories>>()>;

struct MeasureOptions {
  Limits limits;
  // How often the histories are checked. The median time is reported. Slow checks get fewer rounds.
  uint32_t rounds = 5;
  // The number of search steps after which CheckRegister gives up on a key.
  uint64_t budget = 0;
  // Whether to also measure the search for a counterexample, if exactly one history is wrong.
  bool evidence = false;
};

// Checks the histories that `make` returns, in a child process, and returns the measurements as a
// JSON object. It has the field "error" if nothing could be measured, and otherwise these fields:
//
//   ended            "done", "out of time", "out of memory" or "failed"
//   histories, operations, unanswered
//   right, wrong, undecided, mistaken   numbers of histories; mistaken: not the known verdict
//   undecided_keys   of all histories, also the wrong ones
//   layer            "values", or "search" if it was needed once
//   ms, slowest_ms, slowest             for all histories together, and for the slowest
//   history_kb, peak_kb                 resident memory after making the histories, and the maximum
//   evidence, evidence_ms               operations in the counterexample, if requested
//
// The memory of an idle process is subtracted from the memory figures.
nlohmann::json Measure(const MeasureOptions& options, MakeHistories make);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_CHECKER_MEASURE_H_
