// One run of the store as plain text, with the counters of its replicas, network and disks.
#ifndef PAXOSSTORE_REPORTS_STORE_RUN_SUMMARY_H_
#define PAXOSSTORE_REPORTS_STORE_RUN_SUMMARY_H_

#include <string>

#include "sim/store/run/run_report.h"

namespace paxosstore::reports {

// Returns the results of one run, in several lines. `replay` is the command that repeats it.
std::string RunSummary(const sim::RunReport& report, const std::string& replay);

}  // namespace paxosstore::reports

#endif  // PAXOSSTORE_REPORTS_STORE_RUN_SUMMARY_H_
