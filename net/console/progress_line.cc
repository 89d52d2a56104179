#include "net/console/progress_line.h"

#include <unistd.h>

#include <algorithm>
#include <cmath>
#include <cstdio>

#include "absl/strings/str_format.h"

namespace paxosstore {
namespace {

constexpr int kBarWidth = 20;
constexpr std::chrono::milliseconds kRedrawEvery{200};
constexpr char kEraseLine[] = "\r\033[K";

}  // namespace

ProgressLine::ProgressLine(Clock::duration log_every)
    : terminal_(::isatty(STDERR_FILENO) == 1), interval_(terminal_ ? kRedrawEvery : log_every) {}

void ProgressLine::Show(const std::string& text, std::optional<double> done) {
  shown_ = Clock::now();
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
  absl::FPrintF(stderr, "%s%s%s", terminal_ ? kEraseLine : "", line, terminal_ ? "" : "\n");
}

void ProgressLine::Clear() const {
  if (terminal_) std::fputs(kEraseLine, stderr);
}

}  // namespace paxosstore
