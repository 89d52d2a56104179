// The flag --time of `shrink` and `why`. Ctrl-C ends their search in the same way.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_TIME_LIMIT_H_
#define PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_TIME_LIMIT_H_

#include <chrono>
#include <optional>
#include <string>

#include "absl/status/status.h"
#include "sim/lib/os/interruption.h"

namespace paxosstore::paxsim {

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

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_TIME_LIMIT_H_
