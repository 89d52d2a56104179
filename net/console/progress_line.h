// Shows the progress of a long job on standard error. On a terminal it redraws one line; otherwise
// it prints a new line at intervals.
#ifndef PAXOSSTORE_NET_CONSOLE_PROGRESS_LINE_H_
#define PAXOSSTORE_NET_CONSOLE_PROGRESS_LINE_H_

#include <chrono>
#include <optional>
#include <string>

namespace paxosstore {

class ProgressLine {
 public:
  using Clock = std::chrono::steady_clock;

  // Creates a progress display. If standard error is not a terminal, a new line is due every
  // `log_every`.
  explicit ProgressLine(Clock::duration log_every = std::chrono::seconds(5));
  ~ProgressLine() { Clear(); }
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;

  // Shows `text`. If `done`, the completed fraction of the job, is given, the line also has a bar
  // and an estimate of the remaining time.
  void Show(const std::string& text, std::optional<double> done = std::nullopt);
  // Returns whether the refresh interval has passed since the last Show. A caller in a loop checks
  // this before it calls Show.
  bool IsDue() const { return Clock::now() - shown_ >= interval_; }
  // Erases the line from a terminal, so that other output can follow.
  void Clear() const;
  // Returns the time since construction, in seconds.
  double elapsed() const { return std::chrono::duration<double>(Clock::now() - began_).count(); }

 private:
  const bool terminal_;
  const Clock::duration interval_;
  const Clock::time_point began_ = Clock::now();
  Clock::time_point shown_ = began_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_CONSOLE_PROGRESS_LINE_H_
