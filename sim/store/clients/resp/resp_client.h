// A client whose connections speak RESP, and the operations that only such a client has.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_RESP_RESP_CLIENT_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_RESP_RESP_CLIENT_H_

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/store/clients/resp/connection.h"
#include "sim/store/clients/resp/ledgers.h"
#include "sim/store/clients/resp_clients.h"
#include "sim/store/clients/store_client.h"

namespace paxosstore::sim::resp {

// The keys that the clients use beside the objects of the history. All contain "resp:".
inline constexpr char kLedgerPrefix[] = "resp:key:";  // begins each key of SharedState::keys
inline constexpr char kLedgerHash[] = "resp:hash";    // holds the fields of SharedState::fields
inline constexpr char kJobQueue[] = "resp:jobs";

// The state that all RESP clients of a run share.
struct SharedState : ClientGroup {
  // The operations that make the history of one object expensive to check.
  struct Load {
    uint32_t open = 0;
    uint32_t unknown_writes = 0;
  };

  explicit SharedState(const RespClients::Context& from)
      : ClientGroup{*from.spec,    *from.history, *from.judge, from.tape,
                    from.observer, from.lua,      from.cuts},
        context(from),
        loads(history.objects()) {}

  const ClusterFacts& cluster() const { return *context.cluster; }
  Instant now() const { return cluster().Now(); }

  const RespClients::Context context;
  std::vector<Load> loads;  // the load on each object of the workload
  KeyLedger keys, fields;
  JobLedger jobs;
  uint32_t bursts = 0;  // the number of bursts of messages so far
  // The databases that a conversation may take. The operator uses 3 and 9.
  std::vector<int> empty_databases = {2, 4, 5, 6, 7, 8, 10, 11, 12, 13, 14, 15, 1};
};

// What a client remembers from one operation to the next.
struct ClientMemory {
  int64_t token = 0;  // the last reply to CLIENT TOKEN
  // The nodes at which a SCRIPT FLUSH or CONFIG SET of the client may still arrive.
  std::set<NodeId> unsettled_nodes;
  NodeId last_good;
  // The node that comes first for each range of slots in CLUSTER SLOTS, by the range's last slot.
  std::map<int64_t, NodeId> routes;
};

class RespClient final : public StoreClient {
 public:
  RespClient(SharedState* shared, uint32_t number);
  ~RespClient() override { EndOperation(); }

  // Calls `run`, an operation that is not recorded in ClientGroup::tape, and describes it as
  // `what`. REQUIRES: idle(), and the clients have been stopped.
  void RunAtEnd(std::string what, void (*run)(RespClient&));
  bool idle() const { return open_.empty(); }
  // Describes the operation in progress.
  const std::string& open() const { return open_; }

  // Returns the connection to `node` that the client keeps between operations. A closed one is
  // replaced, which invalidates earlier results.
  Connection& Usual(NodeId node);
  // Returns a new connection that lasts as long as the operation. The first form draws the protocol
  // version.
  Connection& Own(NodeId node) { return Own(node, DrawGreeting()); }
  Connection& Own(NodeId node, Greeting greeting);
  // Exchanges `queries` on the usual connection to `node`, in the manner AnyManner.
  Answers Ask(NodeId node, Queries queries);

  // Draws a manner in which the client reads its replies at once and does not hang up.
  Manner GoodManner();
  // Draws a manner that may be any misbehaviour of the workload, until answers are expected.
  Manner AnyManner();
  // Returns a new stream for choices about the operation.
  RandomStream Details();
  // Draws any node, or a settled member once answers are expected.
  NodeId DrawNode();
  // Returns `node`, or the first settled member from `node` on once answers are expected.
  NodeId Eligible(NodeId node) const;
  // Returns a text that no other operation of the run has, such as "3.17".
  std::string Unique() const;

  SharedState& shared() const { return *shared_; }
  ClientMemory& memory() { return memory_; }
  const ClusterFacts& cluster() const { return shared_->cluster(); }
  uint64_t operation() const { return operation_; }
  void Report(const char* oracle, const std::optional<std::string>& violation) const {
    shared_->Report(oracle, violation);
  }
  // Like Report, but also counts one judged case.
  void Check(const char* oracle, const std::optional<std::string>& violation) const {
    tally(oracle).Judged();
    Report(oracle, violation);
  }
  paxsim::Tally& tally(const char* oracle) const { return shared_->judge.tally(oracle); }
  Instant now() const override { return shared_->now(); }
  std::optional<WallTime> LatestWallAt(Instant time) const override {
    const std::optional<Duration> error = shared_->cluster().ClockErrorMax();
    if (!error.has_value()) return std::nullopt;
    return shared_->cluster().WallAt(time + *error);
  }
  TimerId After(Duration delay, Work work) override;
  void Cancel(TimerId timer) override { shared_->context.loop->Cancel(timer); }

 private:
  Plan DrawPlan(uint64_t first) override;
  NodeId PreferredNode(uint32_t) const override { return memory_.last_good; }
  bool RunNext() override;
  std::unique_ptr<Call> NewCall(Call::Terms terms) override;
  void RunCommands(ScriptedOperation operation);
  // Derives the following random choices from the operation number `operation`.
  void DrawFor(uint64_t operation);
  // Closes the operation's own connections, and drops its callbacks.
  void EndOperation();
  Greeting DrawGreeting();

  SharedState* const shared_;
  std::string open_;
  ClientMemory memory_;
  uint64_t operation_ = 0;
  // The numbers of streams that the operation has taken for details and for manners.
  uint64_t details_ = 0, manners_ = 0;
  std::map<NodeId, std::unique_ptr<Connection>> usual_;
  std::vector<std::unique_ptr<Connection>> own_;
  std::vector<TimerId> timers_;
};

// --- Calls (resp_call.cc) ---

// Returns a call of the history that `client` has not sent yet.
std::unique_ptr<Call> NewRespCall(RespClient* client, Call::Terms terms);
// Returns true if the node has accepted the WATCH of `call`, and answered its read.
bool IsWatching(const Call& call);
// Writes all calls of `pipeline` to their connection, as one exchange.
void WritePipeline(RespClient& client, const std::vector<Call*>& pipeline);
// Sends `query`, which must be safe to repeat and is not in the history, first to `node`. Returns
// the outcome of all attempts together, with the last reply.
Answer AskWithRetries(RespClient& client, NodeId node, Query query);

// --- The operations without commands, one for each OperationKind or form of it. Each begins at
// `node`, and returns within bounded time. Callbacks of its own connections may refer to its local
// variables. ---

void RunConversation(RespClient& client, NodeId node);      // conversation.cc
void RunCount(RespClient& client, NodeId node);             // conversation.cc
void RunLogin(RespClient& client, NodeId node);             // conversation.cc
void RunGarbage(RespClient& client, NodeId node);           // conversation.cc
void RunFlood(RespClient& client, NodeId node);             // floods.cc
void RunSplit(RespClient& client, NodeId node);             // own_keys.cc
void RunScan(RespClient& client, NodeId node);              // own_keys.cc
void RunJob(RespClient& client, NodeId node);               // blocking.cc
void RunBlock(RespClient& client, NodeId node);             // blocking.cc
void RunPublish(RespClient& client, NodeId node);           // messages.cc
void RunScriptMessages(RespClient& client, NodeId node);    // messages.cc
void RunSubscriberCounts(RespClient& client, NodeId node);  // subscriber_counts.cc
void RunScripts(RespClient& client, NodeId node);           // node_questions.cc
void RunRoute(RespClient& client, NodeId node);             // node_questions.cc
void RunSlowReader(RespClient& client, NodeId node);        // slow_readers.cc
// Reads all objects of the history, the keys of the ledger and the job queue (own_keys.cc).
void RunFinalReads(RespClient& client);
// Sends FLUSHALL or FLUSHDB, and checks which keys are gone (own_keys.cc).
void RunFlush(RespClient& client);
// Checks the statistics and limits of one node, which no other client may use (audit.h).
void RunAudit(RespClient& client);

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_RESP_RESP_CLIENT_H_
