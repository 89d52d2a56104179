#include "sim/lib/campaign/other_process.h"

#include <paxsim/os.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <system_error>

#include "absl/status/status.h"
#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"

namespace paxsim {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kBeforeHash = "events, hash ";

// A temporary file that is removed when this object is destroyed.
class TemporaryFile {
 public:
  TemporaryFile() : path_(fs::temp_directory_path() / "paxsim-XXXXXX") {
    std::string name = path_.string();
    const int fd = ::mkstemp(name.data());
    if (fd >= 0) ::close(fd);
    path_ = name;
  }
  ~TemporaryFile() {
    std::error_code ignored;
    fs::remove(path_, ignored);
  }
  TemporaryFile(const TemporaryFile&) = delete;
  TemporaryFile& operator=(const TemporaryFile&) = delete;

  std::string path() const { return path_.string(); }
  std::string Contents() const {
    std::ostringstream text;
    text << std::ifstream(path_, std::ios::binary).rdbuf();
    return text.str();
  }

 private:
  fs::path path_;
};

std::string RunningBinary() {
  std::error_code ignored;
  return fs::read_symlink("/proc/self/exe", ignored).string();
}

// Runs `program` and returns the trace hash that it prints. `passed` is the hash of the run that
// passed in this process.
absl::StatusOr<uint64_t> AskHash(const std::string& program,
                                 const std::vector<std::string>& arguments, uint64_t passed) {
  ASSIGN_OR_RETURN(const ProcessOutcome outcome, RunProgram(program, arguments));
  const size_t at = outcome.output.find(kBeforeHash);
  if (at == std::string::npos) {
    return absl::UnknownError(program + ": " + outcome.output.substr(0, outcome.output.find('\n')));
  }
  const uint64_t hash =
      std::stoull(outcome.output.substr(at + kBeforeHash.size(), 16), nullptr, 16);
  if (hash != passed || outcome.exit_code == 0) return hash;
  // The trace is the same but the process failed, for example because of a sanitizer report.
  return absl::UnknownError(absl::StrFormat(
      "%s: the same trace, but it exits with %d: %s", program, outcome.exit_code,
      outcome.output.substr(std::min(outcome.output.find('\n', at), outcome.output.size()), 2000)));
}

}  // namespace

std::optional<std::string> DifferenceInOtherProcess(const SeedRun& run,
                                                    const std::string& program) {
  const std::string other = program.empty() ? RunningBinary() : program;
  std::vector<std::string> arguments = {"run", run.scenario.path, "--seed",
                                        std::to_string(run.seed)};
  arguments.insert(arguments.end(), run.flags.begin(), run.flags.end());
  const absl::StatusOr<uint64_t> hash = AskHash(other, arguments, run.trace_hash);
  if (!hash.ok()) return std::string(hash.status().message());
  if (*hash == run.trace_hash) return std::nullopt;
  const std::string hashes =
      absl::StrFormat("trace hash %016x, %016x in another process", run.trace_hash, *hash);
  const TemporaryFile log;
  arguments.insert(arguments.end(), {"--trace-log", log.path()});
  const absl::StatusOr<uint64_t> again = AskHash(other, arguments, run.trace_hash);
  if (!again.ok()) return std::string(again.status().message());
  RunSettings settings = run.settings;
  settings.record = true;
  const Case& scenario = *run.scenario.scenario;
  const auto difference =
      FirstDifference(scenario.Run(run.seed, settings).trace_log, log.Contents(),
                      [&](ActorId actor) { return scenario.NameOfActor(run.seed, actor); });
  return hashes + "; " +
         difference.value_or("the two runs were equal when they were repeated with a log");
}

}  // namespace paxsim
