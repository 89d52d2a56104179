// The machines from which a simulated operator runs paxosctl, and the turns that keep procedures
// from disturbing each other.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_OPERATOR_DESK_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_OPERATOR_DESK_H_

#include <deque>
#include <functional>
#include <list>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/nodes/node_cluster.h"

namespace paxosstore::sim {

// A procedure is blocking code that runs on a fiber of the operator's own machine, which never
// fails. Run, Act, Sleep, WaitUntil, Draw and system require such a fiber.
class OperatorDesk {
 public:
  struct Invocation {
    std::vector<std::string> arguments;  // the command line of paxosctl, without its name
    // The files that the command finds in kWorkDirectory, which is otherwise empty.
    FileTree files = {};
    // If set, a random fault hits after this time unless the process has ended: a kill, a power
    // cut, a full disk, a reset of all connections, or a second without a network.
    std::optional<Duration> fault_after = std::nullopt;
    // If set, the process is suspended for a second after this time, as by Ctrl-Z. The time of
    // `fault_after` then begins when it resumes.
    std::optional<Duration> suspend_after = std::nullopt;
    // If set, these are the arguments of IoErrors::Arm for the process.
    std::optional<std::pair<IoCall, uint64_t>> io_error = std::nullopt;
    // If false, the command gets neither the password nor the certificate authorities.
    bool has_credentials = true;
    std::string input = {};  // the standard input of the command
  };
  struct Outcome : ProcessEnd {
    FileTree files;                // the contents of kWorkDirectory afterwards
    Duration took;                 // the time from the start of the process to its end
    IoErrors::PerCall calls = {};  // how often the process has made each call
  };
  static constexpr char kWorkDirectory[] = "/work";

  // Adds the operator's machine to `cluster`, which must outlive the desk, and starts it.
  explicit OperatorDesk(NodeCluster* cluster);
  // Unwinds the procedures that have not ended. No event of the cluster may run afterwards.
  ~OperatorDesk();

  // Starts `procedure`. Exclusive procedures run one after another, in the order of these calls;
  // the others start at once. `name` appears in traces and in Unfinished.
  void Begin(std::string name, bool exclusive, std::function<void()> procedure);
  // Returns the name of a procedure that has not ended, or nullopt.
  std::optional<std::string> Unfinished() const;
  // Tells the procedures that all faults have ended. Exclusive ones that have not started are
  // dropped, but those of later calls of Begin run.
  void OnHealed();
  bool healed() const { return healed_at_.has_value(); }
  // Returns true if `length` has passed both since the faults ended and since `since`.
  bool HealedFor(Duration length, Instant since = {}) const;

  // Runs paxosctl on an idle machine, with the nodes' password in REDISCLI_AUTH, and blocks until
  // it has ended. After the exit code 0 the machine loses power, so only durable files remain.
  Outcome Run(const Invocation& invocation);
  // Runs `action` as an event of the simulator, and blocks until it has run. Starting, killing and
  // crashing a machine must be done in this way.
  void Act(std::function<void()> action);
  void Sleep(Duration length);
  // Blocks until `condition` is true, and returns false if `timeout` expires first.
  bool WaitUntil(absl::FunctionRef<bool()> condition, Duration timeout);
  // Returns random numbers for `purpose`, which must be a string literal.
  RandomStream Draw(const char* purpose);
  // Returns the System of the operator's own machine, for connections to the nodes.
  System& system();
  NodeId machine() const { return computer_->id(); }
  NodeCluster& cluster() { return *cluster_; }
  NodeCertificates& certificates() { return certificates_; }

 private:
  struct Job {
    std::string name;
    bool exclusive;
    std::function<void()> procedure;
    bool started = false;
  };

  // The main function of the operator's machine. It gives each job a thread when its turn comes.
  int Dispatch(System& own);
  // Returns a job that may start now, or jobs_.end().
  std::list<Job>::iterator NextJob();
  // Injects the fault of Invocation::fault_after.
  void Disturb(Computer& machine);
  void Trace(const std::string& text);

  NodeCluster* const cluster_;
  Computer* const computer_;
  std::list<Job> jobs_;         // the procedures that have not ended, in the order of Begin
  std::deque<Computer*> idle_;  // the machines for paxosctl that run no command
  uint32_t tool_machines_ = 0;  // the number of machines for paxosctl
  std::optional<Instant> healed_at_;
  NodeCertificates certificates_;
};

// Returns the exit code and the last output of a process as one line, for traces and failures.
std::string Describe(const ProcessEnd& end);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_OPERATOR_DESK_H_
