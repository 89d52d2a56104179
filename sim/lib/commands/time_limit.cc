#include "sim/lib/commands/time_limit.h"

#include <paxsim/runtime/units.h>

#include "sim/lib/campaign/exit_codes.h"

namespace paxsim {

absl::Status TimeLimit::Start(const std::string& time) {
  interruption::signal_seen = 0;
  guard_.emplace();
  if (time.empty()) return absl::OkStatus();
  const absl::StatusOr<Duration> length = units::ParseDuration(time);
  if (!length.ok())
    return absl::InvalidArgumentError("--time: " + std::string(length.status().message()));
  end_ = std::chrono::steady_clock::now() + std::chrono::nanoseconds(length->ns);
  return absl::OkStatus();
}

bool TimeLimit::Reached() const {
  return Interrupted() || (end_.has_value() && std::chrono::steady_clock::now() >= *end_);
}

int TimeLimit::ExitCode() const {
  return Interrupted() ? 128 + interruption::signal_seen : kPassed;
}

}  // namespace paxsim
