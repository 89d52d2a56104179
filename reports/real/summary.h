// Formats the result of a run with real nodes as human-readable text.
#ifndef PAXOSSTORE_REPORTS_REAL_SUMMARY_H_
#define PAXOSSTORE_REPORTS_REAL_SUMMARY_H_

#include <string>

#include "sim/store/real/run.h"

namespace paxosstore::sim::real {

// `replay` is the command that repeats the run.
std::string Summary(const RealReport& report, const std::string& replay);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_REPORTS_REAL_SUMMARY_H_
