// The clients of a run with whole nodes. They speak RESP over the byte streams of one event loop,
// so the simulator and `paxsim real` use the same ones. Their oracles check what the documents
// promise to clients.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_RESP_CLIENTS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_RESP_CLIENTS_H_

#include <paxsim/decisions.h>
#include <paxsim/judge.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/runtime/system.h"
#include "sim/store/clients/cluster_facts.h"
#include "sim/store/clients/workload/client_observer.h"
#include "sim/store/clients/workload/workload_spec.h"
#include "sim/store/library.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

class ClientCuts;
class LuaClients;

class RespClients {
 public:
  enum class Signal : uint8_t { kPause, kResume, kTerminate };
  // All pointers must outlive the clients.
  struct Context {
    EventLoop* loop;
    const ClusterFacts* cluster;
    const WorkloadSpec* spec;
    Decisions* decisions;
    // The actor that keys the random choices of each client, WorkloadSpec::clients in all.
    std::vector<ActorId> actors;
    // The history of the objects ObjectNames(*spec).
    History* history;
    Judge* judge;
    // If not null, each operation is appended here when it begins, for WorkloadSpec::script.
    std::vector<ScriptedOperation>* tape = nullptr;
    ClientObserver* observer = nullptr;
    // If set, this callback receives one line for each request, reply and closed connection.
    std::function<void(const std::string&)> trace = nullptr;
    LuaClients* lua = nullptr;         // If this is null, no client runs WorkloadSpec::lua.
    const ClientCuts* cuts = nullptr;  // may be null
    const TlsContext* tls = nullptr;   // If this is null, no client uses TLS.

    // Only Audit needs the remaining callbacks.
    // Sends a signal to the process of a node, in a later event.
    std::function<void(NodeId, Signal)> signal = nullptr;
    // Returns the number of lines in the logs of all nodes that contain `text`.
    std::function<int64_t(std::string_view text)> count_log_lines = nullptr;
    // Lowers a threshold at all nodes. The value UINT64_MAX restores it.
    void (*lower_threshold)(std::string_view name, uint64_t value) = nullptr;
  };

  explicit RespClients(const Context& context);
  // Call this on the loop, or while the loop is not running.
  ~RespClients();

  // The next seven functions may be called from outside the loop. They take effect on it.
  void Begin();
  // Lets no new operation begin until ExpectAnswers. Scripted clients ignore this.
  void Pause();
  // From now on the clients behave well, and an operation that cannot be done at any settled member
  // fails the run.
  void ExpectAnswers();
  // Lets no new operation begin. Blocking commands and subscriptions end within seconds.
  void Stop();
  // Reads every key at some node, records the reads in the history, and makes the checks that need
  // a quiet cluster. REQUIRES: Stop was called, and idle().
  void ReadAllKeys();
  // Sends FLUSHALL, and checks that keys are gone. This removes the keys of everybody else too, and
  // the history does not record it, so nothing may read keys afterwards. REQUIRES: as ReadAllKeys.
  void FlushAll();
  // Audits one node (resp/audit.h). This closes all its connections, changes its settings, removes
  // all keys, and may leave nodes paused or stopped. REQUIRES: as ReadAllKeys, and nobody else uses
  // the cluster.
  void Audit();

  // Returns true if no operation is in progress.
  bool idle() const;
  // Describes an operation that is in progress. REQUIRES: !idle().
  std::string DescribeOpenOperation() const;
  // Completes the history for the linearizability check. Operations in progress count as unknown.
  void Finish();
  const ClientCounters& counters() const;

 private:
  struct State;

  // Runs `step` on the loop, unless the clients have been destroyed by then.
  void Post(void (*step)(State&));

  std::shared_ptr<State> state_;
};

// Switches on a random subset of the behaviours in WorkloadSpec::resp, and removes from `workload`
// what cannot be judged without the replicas' logs. Call it after the rest has been drawn.
void DrawRespUse(RandomStream& random, WorkloadSpec* workload);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_RESP_CLIENTS_H_
