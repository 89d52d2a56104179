// Runs a piece of work in its own process. So its memory can be measured, and a limit of time or
// memory ends only this work.
#ifndef PAXOSSTORE_TOOLS_BENCH_CHECKER_ISOLATED_H_
#define PAXOSSTORE_TOOLS_BENCH_CHECKER_ISOLATED_H_

#include <cstdint>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"

namespace paxosstore::bench {

struct Limits {
  uint32_t seconds = 30;
  uint64_t memory_bytes = uint64_t{4} << 30;  // the limit of the address space
};

enum class Ended : uint8_t { kDone, kOutOfTime, kOutOfMemory, kFailed };

struct Isolated {
  Ended ended = Ended::kFailed;
  std::vector<std::string> lines;  // the lines that it sent before it ended
  int64_t peak_kb = 0;             // peak resident memory
};

// In the working process: sends lines to the process that waits for it.
class PipeWriter {
 public:
  explicit PipeWriter(int pipe) : pipe_(pipe) {}
  // Sends one line, given without its newline. It must be short enough for one write to a pipe.
  void Tell(std::string line);
  // Restarts the time limit.
  void Rewind(const Limits& limits);

 private:
  const int pipe_;
};

absl::StatusOr<Isolated> RunIsolated(const Limits& limits,
                                     absl::FunctionRef<void(PipeWriter&)> work);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_CHECKER_ISOLATED_H_
