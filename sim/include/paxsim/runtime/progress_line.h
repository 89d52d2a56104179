// Shows the progress of a long job on standard error. On a terminal it redraws one line; otherwise
// it prints a new line at intervals.
#ifndef PAXSIM_RUNTIME_PROGRESS_LINE_H_
#define PAXSIM_RUNTIME_PROGRESS_LINE_H_

#include <paxsim/runtime/time.h>

#include <optional>
#include <string>

namespace paxsim {

class Console;

class ProgressLine {
 public:
  // Creates a progress display. If standard error is not a terminal, a new line is due every
  // `log_every`. `console` and `clock` must outlive this object.
  ProgressLine(Console& console, const Clock& clock, Duration log_every = Seconds(5));
  ~ProgressLine() { Clear(); }
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;

  // Shows `text`. If `done`, the completed fraction of the job, is given, the line also has a bar
  // and an estimate of the remaining time.
  void Show(const std::string& text, std::optional<double> done = std::nullopt);
  // Returns whether the refresh interval has passed since the last Show. A caller in a loop checks
  // this before it calls Show.
  bool IsDue() const { return clock_->Now() - shown_ >= interval_; }
  // Erases the line from a terminal, so that other output can follow.
  void Clear() const;
  // Returns the time since construction, in seconds.
  double elapsed() const { return static_cast<double>((clock_->Now() - began_).ns) / 1e9; }

 private:
  Console* const console_;
  const Clock* const clock_;
  const bool terminal_;
  const Duration interval_;
  const Instant began_ = clock_->Now();
  Instant shown_ = began_;
};

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_PROGRESS_LINE_H_
