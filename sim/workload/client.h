// One simulated client. It draws operations, sends each to some replica, and retries at other
// replicas with the same request id until it gets an answer or gives up. It records everything in
// the history. A request without an id (WorkloadSpec::nameless) is sent once.
//
// Requests and answers have their own latency and loss. An answer may come after the client has
// continued, and a request may arrive after its client has given up. The store has to cope with
// both.
//
// With a script (WorkloadSpec::script) a client does the operations of the script instead of
// drawing them.
#ifndef PAXOSSTORE_SIM_WORKLOAD_CLIENT_H_
#define PAXOSSTORE_SIM_WORKLOAD_CLIENT_H_

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "sim/decisions.h"
#include "sim/history/history.h"
#include "sim/workload/client_observer.h"
#include "sim/workload/command_maker.h"
#include "sim/workload/workload_spec.h"
#include "sim/world/world.h"

namespace paxosstore::sim {

// The sums over all clients of a run.
struct ClientCounters {
  uint64_t ok = 0;
  uint64_t unknown = 0;
  uint64_t not_done = 0;
  uint64_t attempts = 0;
  uint64_t retries_answered = 0;  // operations that ended OK at a later attempt
};

// What the clients of a run share.
struct ClientContext {
  World* world;
  const WorkloadSpec* spec;
  const CommandMaker* commands;
  ClientCounters* counters;
  uint64_t* client_ids;  // the last id that was given out
  // If not null, gets all operations when they begin.
  std::vector<ScriptedOperation>* record = nullptr;
  ClientObserver* observer = nullptr;
};

class Client {
 public:
  Client(ClientContext context, uint32_t number);
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  // Starts operations, until Stop.
  void Begin();
  // Finishes the current operation and starts no new one.
  void Stop() { stopped_ = true; }
  // The client draws no new operation before `until`.
  void PauseUntil(Instant until) { paused_until_ = until; }
  // Returns the number of operations that were answered since ResetProgress.
  uint64_t progress() const { return progress_; }
  void ResetProgress() { progress_ = 0; }
  bool idle() const { return !busy_; }
  // All nodes are up and the network is whole. From now on it is a failure of liveness if the
  // outcome of an operation is unknown after all its attempts. A current operation gets its full
  // number of attempts from now on.
  void ExpectAnswers();

 private:
  // One message to one node. Kept to the end of the run, because it may arrive at any time.
  struct Attempt {
    uint64_t operation;  // the number of the operation for this client
    History::Handle handle;
    NodeId node;
    EntryId since;
    uint64_t token;
    uint32_t number;  // the number of the attempt for its operation, from 1
    bool named;
    Result result;
  };

  World& world() const { return *context_.world; }
  void Later(Duration delay, Work work);
  RandomStream Choose(Purpose purpose, uint64_t operation, uint64_t ordinal) const;
  // The random choices for an attempt; request and answer have separate ones.
  bool Lost(const Attempt& attempt, bool answer) const;
  Duration Travel(const Attempt& attempt, bool answer) const;
  void ThinkThenNext();
  void DrawNext();
  void NextOfScript();
  void BeginOperation(uint32_t object, std::vector<model::Command> commands, NodeId node);
  void SendAttempt(NodeId node);
  void Arrive(uint32_t attempt);
  void Answer(uint32_t attempt, Result result);
  void OnAnswer(uint32_t attempt);
  void OnTimeout(uint64_t operation, uint32_t attempts);
  void OnOk(const Attempt& attempt, Result result);
  void OnExpired(uint32_t attempt);
  void AllowForRefusal();
  void TryAgain();
  void GiveUp();
  void End();
  void TakeNewName();
  bool DrawNamed();
  NodeId DrawFirstNode();
  NodeId DrawOtherNode();
  Request MakeRequest(const Attempt& attempt) const;

  const ClientContext context_;
  const ActorId actor_;
  const uint32_t number_;
  ClientId name_;
  uint64_t sequence_ = 0;
  std::vector<EntryId> known_;    // by object: a version that was current at some time
  std::vector<bool> must_read_;   // by object: known_ is too old for a write
  std::deque<Attempt> attempts_;  // all ever made
  uint64_t known_token_ = 0;      // from the last answer that had one
  NodeId last_good_;
  size_t script_next_ = 0;  // index in the spec's script
  bool stopped_ = false;
  Instant paused_until_;
  uint64_t progress_ = 0;
  bool answers_expected_ = false;

  // The current operation.
  bool busy_ = false;
  uint64_t operations_ = 0;  // the number of operations so far, and of the current one
  History::Handle handle_;
  EntryId since_;
  uint64_t token_ = 0;
  uint32_t attempts_made_ = 0;
  uint32_t attempts_limit_ = 0;
  bool named_ = true;        // false: only one attempt is allowed
  bool maybe_done_ = false;  // some attempt was not certainly refused
  NodeId last_node_;
  TimerId timeout_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_WORKLOAD_CLIENT_H_
