#include "sim/lib/os/host.h"

#include <unistd.h>

#include <chrono>
#include <cstdio>

#include "core/runtime/system.h"

namespace paxosstore::sim {
namespace {

class StdioConsole final : public Console {
 public:
  bool Print(std::string_view text) override { return Write(text, stdout); }
  bool PrintError(std::string_view text) override { return Write(text, stderr); }
  std::optional<std::string> ReadLine(bool) override { return std::nullopt; }
  bool IsTerminal(Channel channel) const override {
    if (channel == Channel::kInput) return false;
    return ::isatty(channel == Channel::kOutput ? STDOUT_FILENO : STDERR_FILENO) == 1;
  }

 private:
  static bool Write(std::string_view text, std::FILE* to) {
    return std::fwrite(text.data(), 1, text.size(), to) == text.size() && std::fflush(to) == 0;
  }
};

class ChronoClock final : public Clock {
 public:
  Instant Now() const override {
    return {std::chrono::steady_clock::now().time_since_epoch() / std::chrono::nanoseconds(1)};
  }
  WallTime WallNow() const override {
    return {std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1)};
  }
};

}  // namespace

Console& HostConsole() {
  static StdioConsole console;
  return console;
}

const Clock& HostClock() {
  static const ChronoClock clock{};
  return clock;
}

}  // namespace paxosstore::sim
