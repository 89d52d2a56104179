// What `paxsim why` has found out about a failure by running variations of it
// (sim/lib/shrink/why.h).
#ifndef PAXOSSTORE_SIM_LIB_TRACE_WHY_RESULT_H_
#define PAXOSSTORE_SIM_LIB_TRACE_WHY_RESULT_H_

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "sim/lib/kernel/judge.h"

namespace paxosstore::sim {

struct WhyResult {
  // With all choices after the moment `after` drawn again, `failed` of `runs` runs fail.
  struct Point {
    Moment after;
    uint32_t failed = 0, runs = 0;
  };
  // A fault, an operation or a random choice that the failure needs. With only that one removed or
  // drawn again, `failed` of `runs` runs fail.
  struct Need {
    Instant at;
    std::string text;  // such as "fault: crash n2"
    uint32_t failed = 0, runs = 0;
  };
  // A decision of a node. For a program that records none, it is a logged line or a message.
  struct Step {
    Moment at;
    NodeId node;
    std::string text;    // continues the name of the node
    std::string source;  // "file:line", or empty
  };
  // One line of the comparison of two runs. A step is unset if its run has no further one.
  struct Row {
    std::optional<Step> failing, passing;
  };
  // A decision of the failing run, and how many failing and passing variations make it too.
  struct Suspect {
    Step step;
    uint32_t failing = 0, passing = 0;
  };

  // The numbers of all variations, of those that fail in the same oracle, and of those that pass.
  uint32_t runs = 0, failing_runs = 0, passing_runs = 0;
  bool finished = true;       // false if the search was stopped early
  std::vector<Point> points;  // in the order of time
  // The earliest point found after which all variations fail. Event 0 means from the start.
  std::optional<Moment> inevitable;
  std::vector<Need> needs;  // in the order of time
  uint32_t needless = 0;    // the number of other choices that were tried
  // How the nearest passing run differs, such as "without the fault: crash n2". It is empty if no
  // variation passes.
  std::string change;
  // The steps of both runs around their first difference, which is rows[first_difference]. The
  // list is empty if no step differs.
  std::vector<Row> rows;
  size_t first_difference = 0;
  std::vector<Suspect> suspects;  // the decisions most typical of failing runs, best first
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_TRACE_WHY_RESULT_H_
