// What one client offers to its current operation: connections, timers and random choices.
//
// An operation is a chain of callbacks that ends with End. They may refer to the caller and its
// connections, because End and the destructor drop all callbacks that are still outstanding.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_CALLER_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_CALLER_H_

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/store/clients/connection.h"
#include "sim/store/clients/workload/client_draws.h"

namespace paxosstore::sim::resp {

// What a client remembers from one operation to the next.
struct ClientMemory {
  // The name of the client in the history and in CLIENT ONCE, or 0 if it has to take a new one.
  ClientId name;
  uint64_t sequence = 0;
  int64_t token = 0;      // the last reply to CLIENT TOKEN
  uint32_t attempts = 0;  // the number of attempts that the observer has been told about
  // The number of increments of the client's counter that may have taken effect.
  int64_t increments = 0;
  NodeId last_good;
  // The node that comes first for each range of slots in CLUSTER SLOTS, by the range's last slot.
  std::map<int64_t, NodeId> routes;
};

class Caller {
 public:
  // Creates the client `number`, from 1. `on_end` runs at the end of each operation.
  Caller(SharedState* shared, uint32_t number, std::function<void()> on_end);
  ~Caller();
  Caller(const Caller&) = delete;
  Caller& operator=(const Caller&) = delete;

  // Begins the operation with this number, which keys its random choices.
  void Begin(uint64_t operation);
  // Ends the operation: closes its own connections and cancels its timers. REQUIRES: no exchange is
  // open on a connection from Usual.
  void End();

  // Returns the connection to `node` that the client keeps between operations. A closed one is
  // replaced, which invalidates earlier results.
  Connection& Usual(NodeId node);
  // Returns a new connection that lasts until End. The first form draws the protocol version.
  Connection& Own(NodeId node) { return Own(node, DrawGreeting()); }
  Connection& Own(NodeId node, Greeting greeting);
  // Exchanges `queries` on the usual connection to `node`, in the manner AnyManner.
  void Ask(NodeId node, Queries queries, AnswersFn done);
  void After(Duration delay, Work work);

  // Draws a manner in which the client reads its replies at once and does not hang up.
  Manner GoodManner();
  // Draws a manner that may be any misbehaviour of the workload, until answers are expected.
  Manner AnyManner();
  // Returns a new stream for choices about the operation.
  RandomStream Details();
  // Draws any node, or a settled member once answers are expected.
  NodeId DrawNode();
  // Returns a text that no other operation of the run has, such as "3.17".
  std::string Unique() const;

  SharedState& shared() const { return *shared_; }
  ClientMemory& memory() { return memory_; }
  const ClientDraws& draws() const { return draws_; }
  uint32_t number() const { return number_; }
  uint64_t operation() const { return operation_; }

 private:
  Greeting DrawGreeting();

  SharedState* const shared_;
  const uint32_t number_;
  const std::function<void()> on_end_;
  const ClientDraws draws_;
  ClientMemory memory_;
  uint64_t operation_ = 0;
  // The numbers of streams that the operation has taken for details and for manners.
  uint64_t details_ = 0, manners_ = 0;
  std::map<NodeId, std::unique_ptr<Connection>> usual_;
  std::vector<std::unique_ptr<Connection>> own_;
  std::vector<TimerId> timers_;
};

// Returns the first settled member at or after `node` in the cyclic order of ids, or `node` if
// there is none.
NodeId SettledFrom(const ClusterFacts& cluster, NodeId node);

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_CALLER_H_
