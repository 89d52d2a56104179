// A simulated machine that runs whole programs, which are functions of System
// (paxsim/runtime/system.h). It has an address, a file system on its simulated disk, and one
// process at a time. The threads and event loops of that process interleave by seed.
//
// When a process ends, it first loses all access to the network and the disk. Then its threads are
// unwound, so that its memory is freed although none of its destructors has an effect.
#ifndef PAXSIM_COMPUTER_H_
#define PAXSIM_COMPUTER_H_

#include <paxsim/decisions.h>
#include <paxsim/process.h>
#include <paxsim/runtime/system.h>
#include <paxsim/runtime/time.h>
#include <paxsim/runtime/tls.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"

namespace paxsim {

// The threads of one simulated process. Each is a fiber, and they interleave by seed.

namespace purposes {
// Decides how long a thread takes to react to another one: to start, to run posted work, or to
// return from a stopped loop. Occasion::stream is the actor id of the process.
inline constexpr Purpose kThreadDelay("thread delay");
}  // namespace purposes

class SimLoop;

// The state that the threads and event loops of one process share. It may outlive the process.
struct Scheduler {
  // Returns true until the process ends.
  bool alive() const { return process != nullptr && !process->ended(); }
  // Draws a kThreadDelay: mostly a few microseconds, and rarely milliseconds. REQUIRES: alive().
  Duration DrawDelay();

  ::paxsim::Process* process;        // null once all threads have been unwound
  SimLoop* current = nullptr;        // the loop whose callback is running
  std::vector<SimLoop*> loops = {};  // the loops that still accept work
  Moments delays = {};
};

// Implements System::StartThread. If the process ends, the destructor of the result unwinds the
// thread and returns. Otherwise it may wait only on a thread, not in a callback of a loop.
std::unique_ptr<Thread> StartSimThread(std::shared_ptr<Scheduler> scheduler, Work work);

// Files by their paths relative to some directory, such as "shard-0/log-1", with their contents. A
// path that ends with a slash is a directory.
using FileTree = std::map<std::string, std::string>;

// How a process has ended.
struct ProcessEnd {
  std::optional<int> code;  // the exit code, or nullopt after a kill, a signal or a power cut
  std::string output;       // the text that the process has written to its standard output
  std::string errors;       // the text that it has written to its standard error stream
};

class SimSystem;

class Computer : public ::paxsim::Process {
 public:
  // What the machine runs at each Simulation::Start.
  struct Command {
    std::string name;  // the name of the program in traces
    Program program;
    std::vector<std::string> arguments = {};
    // If this returns true for an exit code, the machine's Supervisor starts the command again.
    // Otherwise, or if it is null, the process stays down until the next Simulation::Start.
    std::function<bool(int code)> restarts = nullptr;
    // Called for each complete line on the standard error stream. It runs inside the process, so it
    // may only take notes and schedule events.
    std::function<void(std::string_view line)> on_log = nullptr;
    // Called as an event of the simulator after each process of this command has ended. An
    // immediate restart has already begun by then, but its program has not run yet.
    std::function<void(const ProcessEnd&)> on_end = nullptr;
    std::map<std::string, std::string> environment = {};  // the environment variables by name
    std::string input = {};                               // the bytes that Console::Read returns
  };

  // Creates the only host of the machine `id`. Its address is DefaultAddress(id), and it is off and
  // has no command. Starting a machine without a command only turns it on, so that it refuses
  // connections. Once it has a command, the next Simulation::Start runs that.
  Computer(Simulation* simulation, NodeId id, std::string name, uint32_t processors = 1,
           const StreamOptions& streams = {});
  // Unwinds the running process. No callback of its command is called, and nothing is sent.
  ~Computer() override;

  // Sets the command of later starts. A running process is not affected.
  void set_command(Command command);
  const Command& command() const;
  // Returns true while a process of a command runs.
  bool busy() const;
  // Sends `signal` to the running process, if there is one.
  void Send(Signal signal);
  // Returns the System of the running process. REQUIRES: busy().
  System& system();
  // A program calls nothing to say that it is ready, so the code that watches its log does. The
  // next start resets this.
  void MarkServing();
  bool serves() const override;

  // --- The files, as an administrator sees them. These functions take no time, ignore disk faults,
  // and work whether or not a process runs. Changes are durable at once. Paths are absolute. ---

  // Returns everything below `directory`, as the page cache shows it; empty if there is nothing.
  FileTree ReadTree(const std::string& directory);
  // Creates `directory` and its parents if needed, and adds or replaces these files below it. The
  // files are private (FileInfo::is_private).
  void WriteTree(const std::string& directory, const FileTree& files);
  // Removes `directory` with everything below it. REQUIRES: no process has a file open there.
  void RemoveTree(const std::string& directory);

 private:
  void StartProcess() override;
  void StopProcess() override;
  // Ends the process after the current event, with an exit code or by a signal.
  void End(std::optional<int> code);

  const uint32_t processors_;
  Command command_;
  Command started_;                    // the command of the running process
  std::unique_ptr<SimSystem> system_;  // null unless a process of a command exists
  std::optional<int> code_;
  bool serving_ = false;
};

// A deterministic model of TLS (paxsim/runtime/tls.h). It has the records, the round trips and the
// checks of certificates of TLS 1.3, but no cryptography.
//
// A file of authorities has the name of one on each line. A key file holds the name of the key. A
// certificate file holds the Text of a SimCertificate. If it holds a second one, the process checks
// the first as its own but shows the second to others, as an attacker's modified program would.

// The names in a certificate must not contain white space.
struct SimCertificate {
  // Returns the certificate as one line.
  std::string Text() const;

  std::string authority, key, uri;
  std::string host = "*";  // "*" matches every host
  WallTime valid_from = {0}, expiry = {INT64_MAX};
};

// Implements System::NewTlsContext. `clock` must outlive the context and its sessions.
absl::StatusOr<std::unique_ptr<TlsContext>> NewSimTlsContext(const TlsFiles& files,
                                                             const Clock* clock);

}  // namespace paxsim

#endif  // PAXSIM_COMPUTER_H_
