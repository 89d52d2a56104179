#include "sim/store/shards/guest/guest_process.h"

#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <string_view>
#include <utility>

#include "sim/store/oracles/convergence.h"
#include "sim/store/shards/guest/terms.h"
#include "sim/store/shards/replica.h"
#include "storage/log/file_format.h"

extern char** environ;

namespace paxosstore::sim {
namespace {

// The file descriptor under which the guest inherits the shared memory.
constexpr int kSharedFd = 3;

struct Need {
  guest::Look::At question;
  const char* oracle;
};
// The oracles that cannot check a guest unless it answers the given question.
constexpr std::array kNeeds = {
    Need{guest::Look::COUNTERS, "all requests end"},
    Need{guest::Look::APPLIED, "an engine keeps what it has told"},
    Need{guest::Look::MADE_ANEW, "an engine keeps what it has told"},
    Need{guest::Look::HELD, kConvergenceName},
    Need{guest::Look::ELEMENTS, kConvergenceName},
};

// Extracts the data format from a text such as "0.3.0 (commit 787e5f9, data format 12)".
// Returns 0 if the text names none.
uint32_t FormatNamedIn(const std::string& build) {
  constexpr std::string_view kWords = "data format ";
  uint32_t format = 0;
  if (const size_t at = build.find(kWords); at != std::string::npos)
    std::from_chars(build.data() + at + kWords.size(), build.data() + build.size(), format);
  return format;
}

absl::Status NoGuest(const std::string& program, const std::string& why) {
  return absl::InvalidArgumentError(program + ": " + why);
}

}  // namespace

absl::StatusOr<std::unique_ptr<GuestProcess>> GuestProcess::Start(const std::string& program) {
  std::array<int, 2> to_guest{}, from_guest{};
  if (pipe2(to_guest.data(), O_CLOEXEC) != 0 || pipe2(from_guest.data(), O_CLOEXEC) != 0) {
    return NoGuest(program, std::string("no pipe: ") + std::strerror(errno));
  }
  // With SIGPIPE ignored, the exit of a guest shows up as a failed write.
  signal(SIGPIPE, SIG_IGN);
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, to_guest[0], STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&files, from_guest[1], STDOUT_FILENO);
  const int memory = SharedBoxes::MakeMemory();
  if (memory >= 0) posix_spawn_file_actions_adddup2(&files, memory, kSharedFd);
  std::string path = program;
  std::array<char*, 2> argv{path.data(), nullptr};
  pid_t pid = 0;
  const int failed = posix_spawnp(&pid, program.c_str(), &files, nullptr, argv.data(), environ);
  posix_spawn_file_actions_destroy(&files);
  close(to_guest[0]);
  close(from_guest[1]);
  auto boxes =
      memory < 0 ? nullptr : std::make_unique<SharedBoxes>(memory, SharedBoxes::End::kSimulator);
  if (memory >= 0) close(memory);
  if (failed != 0) {
    close(to_guest[1]);
    close(from_guest[0]);
    return NoGuest(program, std::string("cannot be started: ") + std::strerror(failed));
  }
  std::unique_ptr<GuestProcess> guest(new GuestProcess(program, pid, from_guest[0], to_guest[1]));
  guest::Turn hello;
  hello.mutable_hello()->set_protocol(kGuestProtocol);
  if (boxes != nullptr && boxes->usable()) hello.mutable_hello()->set_shared_memory(kSharedFd);
  guest::Acts acts;
  if (!guest->pipe_.Write(hello) || !guest->pipe_.Read(&acts) || acts.acts_size() != 1 ||
      !acts.acts(0).done().has_hello()) {
    return NoGuest(
        program,
        "is no guest: it does not speak the guest protocol (sim/store/shards/guest/README.md)");
  }
  const guest::Hello& is = acts.acts(0).done().hello();
  guest->build_ = is.build();
  guest->plays_many_ = is.plays_many();
  guest->moves_ = is.moves();
  guest->negotiates_ = is.reads_upto() != 0;
  guest->reads_upto_ = guest->negotiates_ ? is.reads_upto() : FormatNamedIn(is.build());
  guest->wire_version_ = CommonWireVersion(is.speaks_upto());
  guest->cannot_tell_.assign(is.cannot_tell().begin(), is.cannot_tell().end());
  if (is.shared_memory() != 0) guest->pipe_.Share(std::move(boxes));
  if (is.protocol() != kGuestProtocol) {
    return NoGuest(program, "speaks version " + std::to_string(is.protocol()) +
                                " of the guest protocol, but this simulator speaks version " +
                                std::to_string(kGuestProtocol));
  }
  if (guest->reads_upto_ < storage::kOldestDataFormat) {
    return NoGuest(program, "reads data formats only up to " + std::to_string(guest->reads_upto_) +
                                ", and the oldest supported format is " +
                                std::to_string(storage::kOldestDataFormat));
  }
  for (const guest::Look::At needed : {guest::Look::GENERATIONS, guest::Look::STORED}) {
    if (guest->Tells(needed)) continue;
    return NoGuest(program, "does not answer " + guest::Look::At_Name(needed) +
                                ", which the oracles need in every run");
  }
  if (guest->wire_version_ < kOldestProtocolVersion)
    return NoGuest(program, "speaks none of the protocols " + SpokenVersions() + " between nodes");
  return guest;
}

bool GuestProcess::Tells(guest::Look::At question) const {
  return std::ranges::find(cannot_tell_, question) == cannot_tell_.end();
}

std::vector<std::string> GuestProcess::UnableOracles() const {
  std::vector<std::string> names;
  for (const Need& need : kNeeds) {
    const bool known = !names.empty() && names.back() == need.oracle;
    if (!known && !Tells(need.question)) names.emplace_back(need.oracle);
  }
  return names;
}

GuestProcess::GuestProcess(std::string program, pid_t pid, int in, int out)
    : program_(std::move(program)), pid_(pid), in_(in), out_(out), pipe_(in, out) {}

GuestProcess::~GuestProcess() {
  close(in_);
  close(out_);
  kill(pid_, SIGKILL);
  waitpid(pid_, nullptr, 0);
}

}  // namespace paxosstore::sim
