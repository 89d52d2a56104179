// A process of this run: started, signalled, watched. It never outlives paxsim.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_REAL_PROCESS_H_
#define PAXOSSTORE_TOOLS_PAXSIM_REAL_PROCESS_H_

#include <sys/types.h>

#include <optional>
#include <string>
#include <vector>

namespace paxosstore::paxsim::real {

struct ProgramStart {
  std::vector<std::string> argv;
  std::vector<std::string> environment;  // in addition to that of paxsim: "NAME=value"
  std::string folder;                    // it is started there
  std::string log;                       // gets what it prints, behind what is there already
  int network = -1;                      // its network namespace; -1: that of paxsim
};

class Process {
 public:
  // Returns when the process is no copy of paxsim any more, so that what is measured is its own.
  // REQUIRES: this thread lives as long as the process, which dies with it.
  explicit Process(const ProgramStart& start);
  // Kills it.
  ~Process();
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  void Signal(int signal) const;
  // Returns when it is gone.
  void Kill();
  // How it ended, for people: "exit code 1"; nothing while it runs.
  std::optional<std::string> HowItEnded();
  pid_t pid() const { return pid_; }

 private:
  pid_t pid_ = -1;
  std::optional<int> status_;  // as of waitpid; nothing while it runs
};

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_TOOLS_PAXSIM_REAL_PROCESS_H_
