#include <paxsim/runtime/progress_line.h>
#include <paxsim/runtime/system.h>

#include <algorithm>
#include <cmath>

#include "absl/strings/str_format.h"

namespace paxsim {
namespace {

constexpr int kBarWidth = 20;
constexpr Duration kRedrawEvery = Milliseconds(200);
constexpr char kEraseLine[] = "\r\033[K";

}  // namespace

ProgressLine::ProgressLine(Console& console, const Clock& clock, Duration log_every)
    : console_(&console),
      clock_(&clock),
      terminal_(console.IsTerminal(Console::Channel::kError)),
      interval_(terminal_ ? kRedrawEvery : log_every) {}

void ProgressLine::Show(const std::string& text, std::optional<double> done) {
  shown_ = clock_->Now();
  std::string line = text;
  if (done.has_value()) {
    const double part = std::clamp(*done, 0.0, 1.0);
    std::string bar(static_cast<size_t>(kBarWidth * part), '#');
    bar.resize(kBarWidth, '.');
    line = absl::StrFormat("[%s] %s", bar, text);
    if (part > 0 && part < 1) {
      absl::StrAppendFormat(&line, ", %.0f s left", std::ceil(elapsed() * (1 - part) / part));
    }
  }
  console_->PrintError(terminal_ ? kEraseLine + line : line + "\n");
}

void ProgressLine::Clear() const {
  if (terminal_) console_->PrintError(kEraseLine);
}

}  // namespace paxsim
