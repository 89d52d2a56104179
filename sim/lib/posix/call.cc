#include "sim/lib/posix/call.h"

#include <fcntl.h>
#include <paxsim/detail/guard.h>
#include <paxsim/node.h>
#include <paxsim/posix.h>

#include <cerrno>
#include <cstring>
#include <set>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"

namespace paxsim::posix {
namespace {

constexpr char kPathPrefix[] = "/paxsim-disk-";
// Most calls only reach the page cache. A few are slow, so that other fibers can overtake them.
constexpr LatencyModel kCallTime{Microseconds(1), Microseconds(20), {1, 50}, Milliseconds(2)};

// The fibers that have a WithoutDelay. The set is never iterated.
struct Undelayed {
  std::set<const void*> fibers;
};

// Removes the components "." and "..", and repeated slashes. There are no symbolic links.
std::string Normalise(const char* call, const std::string& path) {
  std::vector<std::string> kept;
  for (const auto part : absl::StrSplit(path, '/', absl::SkipEmpty())) {
    if (part == "..") {
      if (kept.empty()) Refuse(call, "the path " + path + " leads out of the simulated disk");
      kept.pop_back();
    } else if (part != ".") {
      kept.emplace_back(part);
    }
  }
  const bool is_folder = !kept.empty() && (path.ends_with('/') || path.ends_with("/."));
  return absl::StrJoin(kept, "/") + (is_folder ? "/" : "");
}

void LogCall(Process& process, const char* call, std::string_view subject, Result result) {
  Node* const node = dynamic_cast<Node*>(&process);
  if (node == nullptr || !node->tracing()) return;
  const std::string outcome =
      result < 0 ? std::string(": ") + strerrorname_np(static_cast<int>(-result))
      : result == 0 || std::string_view(call).starts_with("open") ? ""
                                                                  : absl::StrCat(": ", result);
  const std::string text =
      absl::StrCat("calls ", call, " ", subject.empty() ? "." : std::string(subject), outcome);
  // The disk itself reports the changes that succeed, so a story needs only the errors.
  Simulation& simulation = node->simulation();
  if (result < 0) return simulation.Remark(node->id(), text, Topic::kFile);
  if (simulation.tracing()) simulation.Trace(node->name() + " " + text);
}

}  // namespace

Process* Caller() {
  Process* const process = Process::Current();
  return process != nullptr && process->life_id() != nullptr ? process : nullptr;
}

void Refuse(std::string_view call, std::string_view advice) {
  Die("unsupported call", std::string(call) + " cannot be simulated; " + std::string(advice));
}

bool IsRandomDevice(const char* path) {
  return path != nullptr &&
         (std::strcmp(path, "/dev/urandom") == 0 || std::strcmp(path, "/dev/random") == 0);
}

std::optional<std::string> Resolve(const char* call, int folder, const char* path, Access access) {
  if (path == nullptr) return std::nullopt;
  Process* const process = Caller();
  if (path[0] != '/' && IsSimulated(folder)) {
    const std::shared_ptr<OpenFile> open = FileSystem::Of(*process).Find(folder);
    if (open == nullptr) return std::nullopt;  // The real call reports EBADF.
    return Normalise(call, open->name() + "/" + path);
  }
  if (std::string_view(path).starts_with(kPathPrefix)) {
    const std::string top = process == nullptr ? "" : PathOf(*process);
    if (process != nullptr && (std::string(path) + "/").starts_with(top + "/")) {
      return Normalise(call, path + top.size());
    }
    Die("misuse",
        absl::StrCat(
            call, "(", path,
            ") was not called by the process that owns this path; call "
            "PathOf again after each restart, and use Client::RunOn to run code on a node"));
  }
  const bool is_null_device =
      std::string_view(call).ends_with("open") && std::strcmp(path, "/dev/null") == 0;
  if (process != nullptr && access == Access::kWrites && !is_null_device) {
    Refuse(absl::StrCat(call, " of the real path ", path), "write only below paxsim::PathOf(node)");
  }
  return std::nullopt;
}

Result ToLibc(Result result) {
  if (result >= 0) return result;
  errno = static_cast<int>(-result);
  return -1;
}

Result Perform(const char* call, std::string_view subject,
               absl::FunctionRef<Result(FileSystem&)> effect) {
  Process& process = *Caller();
  const int old_errno = errno;  // All fibers share this variable.
  const bool takes_time =
      process.CanBlock() && !StateOf<Undelayed>(process).fibers.contains(process.fiber_id());
  RandomStream stream = takes_time ? process.Draw("I/O call time") : RandomStream::Calm();
  const auto pass_time = [&] {
    process.simulation().Reach(process.id(), milestones::kCallsIo);
    if (takes_time) process.Sleep(Sample(kCallTime, stream));
  };
  const bool waits_first = stream.Chance({1, 2});
  if (waits_first) pass_time();
  const Result result = effect(FileSystem::Of(process));
  LogCall(process, call, subject, result);
  if (!waits_first) pass_time();
  errno = old_errno;
  return ToLibc(result);
}

Result PerformOn(const char* call, int descriptor, absl::FunctionRef<Result(OpenFile&)> effect) {
  // The file stays open during the call, even if another fiber closes the descriptor.
  const std::shared_ptr<OpenFile> file = FileSystem::Of(*Caller()).Find(descriptor);
  if (file == nullptr) return ToLibc(-EBADF);
  return Perform(call, file->name(), [&](FileSystem&) { return effect(*file); });
}

WithoutDelay::WithoutDelay() { StateOf<Undelayed>(*Caller()).fibers.insert(Caller()->fiber_id()); }
WithoutDelay::~WithoutDelay() { StateOf<Undelayed>(*Caller()).fibers.erase(Caller()->fiber_id()); }

}  // namespace paxsim::posix

std::string paxsim::PathOf(const Process& process) {
  return absl::StrCat(posix::kPathPrefix, process.name(), "-life", process.starts());
}
