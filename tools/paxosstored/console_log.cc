#include "tools/paxosstored/console_log.h"

#include <spdlog/sinks/sink.h>

#include <chrono>
#include <cstdint>

#include "absl/strings/str_format.h"

namespace paxosstore {
namespace {

// Returns the date and time that is `ms` milliseconds after the start of 1970.
std::string TimeStamp(int64_t ms) {
  const std::chrono::milliseconds since_epoch(ms);
  const auto days = std::chrono::floor<std::chrono::days>(since_epoch);
  const std::chrono::year_month_day date{std::chrono::sys_days(days)};
  const std::chrono::hh_mm_ss time(since_epoch - days);
  return absl::StrFormat("%04d-%02d-%02d %02d:%02d:%02d.%03d", int{date.year()},
                         unsigned{date.month()}, unsigned{date.day()}, time.hours().count(),
                         time.minutes().count(), time.seconds().count(), time.subseconds().count());
}

// Returns the ANSI escape sequence for the colour of `level`.
const char* ColourOf(spdlog::level::level_enum level) {
  if (level >= spdlog::level::critical) return "\033[1m\033[41m";
  if (level == spdlog::level::err) return "\033[31m\033[1m";
  if (level == spdlog::level::warn) return "\033[33m\033[1m";
  return level == spdlog::level::info ? "\033[32m" : "\033[36m";
}

// The sink needs no lock, because it has no mutable state and prints each line in one call.
class ConsoleSink : public spdlog::sinks::sink {
 public:
  explicit ConsoleSink(System* system)
      : system_(system), is_terminal_(system->console().IsTerminal(Console::Channel::kError)) {}

  void log(const spdlog::details::log_msg& message) override {
    Console& console = system_->console();
    const WallTime now = system_->clock().WallNow();
    const spdlog::string_view_t level = spdlog::level::to_string_view(message.level);
    console.PrintError(absl::StrFormat(
        "%s %s%-8s%s %s\n", TimeStamp(now.ms + console.UtcOffsetAt(now).ns / 1'000'000),
        is_terminal_ ? ColourOf(message.level) : "", absl::string_view(level.data(), level.size()),
        is_terminal_ ? "\033[m" : "",
        absl::string_view(message.payload.data(), message.payload.size())));
  }
  // The console flushes each line, and the format is fixed.
  void flush() override {}
  void set_pattern(const std::string&) override {}
  void set_formatter(std::unique_ptr<spdlog::formatter>) override {}

 private:
  System* const system_;
  const bool is_terminal_;
};

}  // namespace

std::shared_ptr<spdlog::logger> NewConsoleLog(System& system, const std::string& level) {
  auto log =
      std::make_shared<spdlog::logger>("paxosstored", std::make_shared<ConsoleSink>(&system));
  log->set_level(spdlog::level::from_str(level));
  return log;
}

}  // namespace paxosstore
