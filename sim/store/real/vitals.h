// The resource usage of the nodes, and the warnings and errors in their logs.
#ifndef PAXOSSTORE_SIM_STORE_REAL_VITALS_H_
#define PAXOSSTORE_SIM_STORE_REAL_VITALS_H_

#include <sys/types.h>

#include <cstdint>
#include <string>
#include <vector>

namespace paxosstore::sim::real {

// The peak resource usage of one node during the run.
struct Vitals {
  uint64_t memory_bytes = 0;
  uint64_t open_files = 0;

  // Samples the memory and open files of the process `pid`, and updates the peaks. Does nothing if
  // `pid` is 0.
  void Look(pid_t pid);
};

struct LogLines {
  uint64_t warnings = 0;
  uint64_t errors = 0;
  std::vector<std::string> first_errors;  // the first few error lines of the log
};
// Counts the warnings and errors in the paxosstored log file `log`.
LogLines CountLogLines(const std::string& log);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_VITALS_H_
