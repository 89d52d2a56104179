#include "sim/store/real/process.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <initializer_list>

namespace paxosstore::sim::real {
namespace {

constexpr int kCannotStart = 127;  // the exit code that a shell uses

// Returns a null-terminated array for exec: `words`, followed by `more` if that is not null.
std::vector<char*> Pointers(const std::vector<std::string>& words, char** more) {
  std::vector<char*> pointers;
  for (const std::string& word : words) pointers.push_back(const_cast<char*>(word.c_str()));
  while (more != nullptr && *more != nullptr) pointers.push_back(*more++);
  pointers.push_back(nullptr);
  return pointers;
}

// Runs in the child after fork, so it must use only system calls.
[[noreturn]] void Become(const ProgramStart& start, char* const* argv, char* const* environment) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  ::setpgid(0, 0);  // Only paxsim must receive Ctrl-C.
  const int log = ::open(start.log.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0644);
  ::dup2(log, STDOUT_FILENO);
  ::dup2(log, STDERR_FILENO);
  // A child that inherited a client's socket would keep its connection open.
  ::close_range(STDERR_FILENO + 1, ~0u, CLOSE_RANGE_CLOEXEC);
  const bool there = start.network < 0 || ::setns(start.network, CLONE_NEWNET) == 0;
  if (there && ::chdir(start.folder.c_str()) == 0) ::execvpe(argv[0], argv, environment);
  const char* why = ::strerror(errno);
  for (const char* part :
       std::initializer_list<const char*>{argv[0], ": cannot start: ", why, "\n"}) {
    if (::write(STDERR_FILENO, part, std::strlen(part)) < 0) break;
  }
  ::_exit(kCannotStart);
}

}  // namespace

Process::Process(const ProgramStart& start) {
  const std::vector<char*> argv = Pointers(start.argv, nullptr);
  const std::vector<char*> environment = Pointers(start.environment, environ);
  int until_exec[2] = {-1, -1};
  if (::pipe2(until_exec, O_CLOEXEC) == 0) pid_ = ::fork();
  if (pid_ == 0) Become(start, argv.data(), environment.data());
  if (pid_ < 0) {
    // Mark the process as exited, because a signal to -1 would go to every process of this user.
    status_ = W_EXITCODE(kCannotStart, 0);
    std::fprintf(stderr, "%s: cannot start: %s\n", argv[0], std::strerror(errno));
  }
  ::close(until_exec[1]);
  char none = 0;
  TEMP_FAILURE_RETRY(::read(until_exec[0], &none, 1));
  ::close(until_exec[0]);
}

Process::~Process() { Kill(); }

void Process::Signal(int signal) const {
  if (!status_.has_value()) ::kill(pid_, signal);
}

void Process::Kill() {
  if (status_.has_value()) return;
  ::kill(pid_, SIGKILL);
  int status = 0;
  ::waitpid(pid_, &status, 0);
  status_ = status;
}

std::optional<std::string> Process::HowItEnded() {
  int status = 0;
  if (!status_.has_value() && ::waitpid(pid_, &status, WNOHANG) == pid_) status_ = status;
  if (!status_.has_value()) return std::nullopt;
  if (const std::optional<int> code = exit_code()) return "exit code " + std::to_string(*code);
  return std::string(::strsignal(WTERMSIG(*status_)));
}

std::optional<int> Process::exit_code() const {
  if (!status_.has_value() || !WIFEXITED(*status_)) return std::nullopt;
  return WEXITSTATUS(*status_);
}

}  // namespace paxosstore::sim::real
