// Starts, signals and monitors a child process. The child never outlives its parent.
#ifndef PAXOSSTORE_SIM_STORE_REAL_PROCESS_H_
#define PAXOSSTORE_SIM_STORE_REAL_PROCESS_H_

#include <sys/types.h>

#include <optional>
#include <string>
#include <vector>

namespace paxosstore::sim::real {

struct ProgramStart {
  std::vector<std::string> argv;
  std::vector<std::string> environment;  // variables added to paxsim's environment, as "NAME=value"
  std::string folder;                    // the working directory of the process
  std::string log;                       // the file to which stdout and stderr are appended
  // The file descriptor of the network namespace to run in, or -1 for that of paxsim.
  int network = -1;
};

class Process {
 public:
  // Starts the child process. Returns after the child has called exec, so that measurements do not
  // see a forked copy of paxsim. REQUIRES: the calling thread outlives the process, which is killed
  // when that thread exits.
  explicit Process(const ProgramStart& start);
  // Kills the process.
  ~Process();
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  void Signal(int signal) const;
  // Kills the process and waits until it has exited.
  void Kill();
  // Returns the exit status as text, such as "exit code 1", or nullopt while the process runs.
  std::optional<std::string> HowItEnded();
  // Returns the exit code of the process. Returns nullopt if a signal killed it, or if HowItEnded
  // has not yet seen it exit.
  std::optional<int> exit_code() const;
  pid_t pid() const { return pid_; }

 private:
  pid_t pid_ = -1;
  std::optional<int> status_;  // the exit status from waitpid; nullopt while the process runs
};

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_PROCESS_H_
