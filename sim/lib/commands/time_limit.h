// The flag --time of `shrink` and `why`. Ctrl-C ends their search in the same way.
#ifndef PAXOSSTORE_SIM_LIB_COMMANDS_TIME_LIMIT_H_
#define PAXOSSTORE_SIM_LIB_COMMANDS_TIME_LIMIT_H_

#include <paxsim/os.h>

#include <chrono>
#include <optional>
#include <string>

#include "absl/status/status.h"

namespace paxsim {

class TimeLimit {
 public:
  // Starts the time, such as "30s"; an empty text means no limit. From then on, SIGINT and SIGTERM
  // only make Reached true, until this object is destroyed. An error names the flag.
  absl::Status Start(const std::string& time);
  bool Reached() const;
  // Returns 128 + N after signal N, and kPassed otherwise.
  int ExitCode() const;

 private:
  std::optional<std::chrono::steady_clock::time_point> end_;
  std::optional<InterruptionGuard> guard_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_COMMANDS_TIME_LIMIT_H_
