// Formats the results of a run as text or as JSON.
#ifndef PAXOSSTORE_TOOLS_BENCH_LOAD_REPORT_H_
#define PAXOSSTORE_TOOLS_BENCH_LOAD_REPORT_H_

#include <string>

#include "tools/bench/load/driver.h"
#include "tools/bench/load/options.h"

namespace paxosstore::bench {

std::string TextReport(const LoadOptions& options, const Driver& driver);
std::string JsonReport(const LoadOptions& options, const Driver& driver);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_LOAD_REPORT_H_
