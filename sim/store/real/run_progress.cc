#include "sim/store/real/run_progress.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "sim/os/progress_bar.h"

namespace paxosstore::paxsim::real {
namespace {

constexpr Duration kDrawEvery = Milliseconds(200);

}  // namespace

RunProgress::RunProgress(Duration whole) : whole_(whole), terminal_(::isatty(STDERR_FILENO) == 1) {}

RunProgress::~RunProgress() {
  if (terminal_) std::fprintf(stderr, "\r\033[K");
}

void RunProgress::Show(const std::string& what, Instant now) {
  const bool changed = what != last_what_;
  if (!changed && (!terminal_ || now < shown_at_ + kDrawEvery)) return;
  last_what_ = what;
  shown_at_ = now;
  const int64_t passed = std::min((now - Instant{}).ns, whole_.ns);
  const int64_t left = (whole_.ns - passed) / 1'000'000'000;
  if (terminal_) {
    const auto thousandths = static_cast<uint64_t>(passed / std::max<int64_t>(whole_.ns / 1000, 1));
    std::fprintf(stderr, "\r\033[K%s %s, %lld s left", ProgressBar(thousandths).c_str(),
                 what.c_str(), static_cast<long long>(left));
  } else {
    std::fprintf(stderr, "%s, %lld s left\n", what.c_str(), static_cast<long long>(left));
  }
  std::fflush(stderr);
}

}  // namespace paxosstore::paxsim::real
