// Runs a function in a child process, so that its memory can be measured and a time or memory limit
// ends only that process.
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
  uint64_t memory_bytes = uint64_t{4} << 30;  // The limit on the child's address space.
};

enum class Ended : uint8_t { kDone, kOutOfTime, kOutOfMemory, kFailed };

// The result of a child process that RunIsolated has run.
struct Isolated {
  Ended ended = Ended::kFailed;
  std::vector<std::string> lines;  // The lines that the child sent with PipeWriter::Tell.
  int64_t peak_kb = 0;             // The child's peak resident memory, in KiB.
};

// Sends lines of text from the child process to its parent.
class PipeWriter {
 public:
  explicit PipeWriter(int pipe) : pipe_(pipe) {}
  // Sends one line, given without its newline. It must be short enough for one write to a pipe.
  void Tell(std::string line);
  // Restarts the time limit: the child process is killed `limits.seconds` from now.
  void Rewind(const Limits& limits);

 private:
  const int pipe_;
};

// Runs `work` in a child process under `limits`, and waits until that process has ended.
absl::StatusOr<Isolated> RunIsolated(const Limits& limits,
                                     absl::FunctionRef<void(PipeWriter&)> work);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_CHECKER_ISOLATED_H_
