// Measures the checker on some histories: verdicts, time, memory, and the counterexample.
#ifndef PAXOSSTORE_TOOLS_BENCH_CHECKER_MEASURE_H_
#define PAXOSSTORE_TOOLS_BENCH_CHECKER_MEASURE_H_

#include <cstdint>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "nlohmann/json.hpp"
#include "sim/check/register_history.h"
#include "tools/bench/checker/isolated.h"

namespace paxosstore::bench {

struct NamedHistories {
  std::string name;
  sim::RegisterHistories histories;
  bool linearizable = false;  // the known verdict
};

using MakeHistories = absl::FunctionRef<absl::StatusOr<std::vector<NamedHistories>>()>;

struct MeasureOptions {
  Limits limits;
  uint32_t rounds = 5;  // the median is reported; slow histories get fewer rounds
  uint64_t budget = 0;  // the search budget of CheckRegister
  bool evidence = false;
};

// Returns a JSON object. It has the field "error" if nothing could be measured, otherwise these:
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
// Memory is the difference to a process that does nothing.
nlohmann::json Measure(const MeasureOptions& options, MakeHistories make);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_CHECKER_MEASURE_H_
