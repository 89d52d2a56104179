// One client of a system other than PaxosStore, in a thread of its own. It draws the plain
// operations that a simulated client (sim/store/clients/store_client.h) draws for the same seed,
// but uses only what every such system has:
//
// - Requests have no ids. A write whose outcome is unknown is not sent again; a read is.
// - There are no transactions. Two commands that are one request in the simulator are two here.
#ifndef PAXOSSTORE_SIM_STORE_REAL_REAL_CLIENT_H_
#define PAXOSSTORE_SIM_STORE_REAL_REAL_CLIENT_H_

#include <cstdint>
#include <memory>
#include <vector>

#include "sim/store/clients/workload/client_draws.h"
#include "sim/store/clients/workload/client_observer.h"
#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/real/node_connection.h"
#include "sim/store/real/shared_history.h"
#include "sim/store/real/stop_signal.h"
#include "sim/store/real/waits.h"

namespace paxosstore::paxsim::real {

// The state that all clients of a run share.
struct ClientContext {
  const sim::WorkloadSpec* spec;
  const sim::CommandMaker* commands;
  sim::Decisions* decisions;
  std::vector<Address> nodes;
  uint32_t first_actor;  // the simulator's actor id for client 1; it keys the random choices
  SharedHistory* history;
  const StopSignal* stop;
};

class RealClient {
 public:
  // Creates client number `number`, counted from 1. The client sends nothing until Run is called.
  RealClient(const ClientContext& context, uint32_t number);

  // Issues operations until the stop signal is given.
  void Run();

  // Returns the client's counts of operations and attempts. REQUIRES: Run has returned.
  const sim::ClientCounters& counters() const { return counters_; }
  // Returns the periods in which the client waited for an answer. REQUIRES: Run has returned.
  const std::vector<Wait>& waits() const { return waits_; }

 private:
  void TakeNewName();
  void Do(uint32_t object, const model::Command& command, NodeId node);
  // Sends the command once and returns its fate: done, certainly not done, or unknown.
  sim::Fate Try(const model::Command& command, NodeId node, model::Reply* reply);
  void OnOk(SharedHistory::Handle handle, model::Reply reply, NodeId node, uint32_t attempts);

  const ClientContext context_;
  const sim::ClientDraws draws_;
  // one connection per node, indexed by node id - 1
  std::vector<std::unique_ptr<NodeConnection>> connections_;
  ClientId name_;
  uint64_t sequence_ = 0;
  uint64_t drawn_ = 0;       // the number of operations drawn under the current client id, `name_`
  uint64_t operations_ = 0;  // the number of operations drawn under all client ids
  NodeId last_good_;
  Wait wait_;
  bool waiting_ = false;
  sim::ClientCounters counters_;
  std::vector<Wait> waits_;
};

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_REAL_CLIENT_H_
