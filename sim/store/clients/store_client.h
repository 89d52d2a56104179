// A client of the store, at either level. It is a loop on a fiber: it pauses, takes its next
// operation from a script or draws one, and carries it out. Retries, transactions, pipelines, scans
// and Lua steps are written here. A subclass supplies the connection: ShardClient calls a shard,
// and resp::RespClient speaks RESP.
//
// The fiber continues inside the callback for which it waits. So waiting adds no event to a run,
// and the same code works on a real event loop.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_STORE_CLIENT_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_STORE_CLIENT_H_

#include <paxsim/judge.h>

#include <cstdint>
#include <deque>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/runtime/runtime.h"
#include "sim/store/clients/workload/client_draws.h"
#include "sim/store/clients/workload/client_observer.h"
#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/library.h"
#include "sim/store/oracles/complete_listing.h"

namespace paxsim {
class Fiber;
}  // namespace paxsim

namespace paxosstore::sim {

class ClientCuts;
class LuaClients;

// The state that all clients of a run share. Each pointer may be null.
struct ClientGroup {
  static constexpr Instant kUntilWoken{std::numeric_limits<int64_t>::max()};

  // Fails the run in the name of `oracle` if `violation` has a value.
  void Report(const char* oracle, const std::optional<std::string>& violation) const {
    if (violation.has_value()) judge.Fail(oracle, *violation);
  }

  const WorkloadSpec& spec;
  History& history;
  Judge& judge;
  std::vector<ScriptedOperation>* const tape;  // Each operation is appended here when it begins.
  ClientObserver* const observer;
  LuaClients* const lua;
  const ClientCuts* const cuts;

  const CommandMaker commands{&spec};
  ClientCounters counters = {};
  uint64_t names = 0;         // the last ClientId that any client has taken
  Instant paused_until = {};  // Only scripted operations begin before this time.
  // True once faults have ended, so that an unanswered operation is a liveness failure.
  bool answers_expected = false;
  bool stopped = false;  // True once no new operation may begin.
};

// One request with all its attempts. Each kind of connection has a subclass, which sends an
// attempt, and later sets `progress` and wakes the client.
struct Call {
  struct Terms {
    OperationKind kind = OperationKind::kPlain;
    uint64_t number = 0;  // the number of the operation, which keys its random choices
    History::Handle handle = {};
    const Call* watch = nullptr;  // For an EXEC, this is the WATCH before it.
    uint32_t behind = 0;          // the number of earlier calls of its pipeline that are open
    std::vector<std::string> expect = {};  // see ScriptedOperation::expect
  };
  enum class Progress : uint8_t {
    kWaiting,
    kAnswered,
    kFailed,
    kInDoubt,  // The attempt has failed in such a way that the client may abandon the call.
    kFailedForGood,
  };
  struct Retry {
    NodeId node = {};          // 0 means any other node.
    int64_t pause_factor = 1;  // This multiplies the usual pause before the attempt.
  };

  explicit Call(Terms of) : terms(std::move(of)) {}
  virtual ~Call() = default;
  // Sends the attempt number `attempts` to `node`, without blocking.
  virtual void Send() = 0;
  // Returns how to go on after a failed attempt, or nullopt if the call has used up its attempts.
  // That fails the run if an answer was due.
  virtual std::optional<Retry> PlanRetry() = 0;
  // Called when the outcome is in the history.
  virtual void OnEnded() = 0;

  const Terms terms;
  NodeId node;  // the node of the newest attempt
  uint32_t attempts = 0;
  uint32_t free_attempts = 0;  // the attempts that do not count for WorkloadSpec::attempts_max
  Progress progress = Progress::kWaiting;
  bool maybe_done = false;  // True if a failed attempt may have taken effect.
  // The answer: one reply for each command, or nullopt if it says that they have not run.
  std::optional<std::vector<model::Reply>> replies;
  EntryId version;  // the version of the object in the answer, or 0 if the client is not told
};

class StoreClient {
 public:
  // One page of a scan. `cursor` says where the next one begins, and is nullopt after the last.
  struct Page {
    std::vector<std::string> names;
    std::optional<std::string> cursor;
  };

  // Creates the client `number`, from 1. `group` must outlive it.
  StoreClient(ClientGroup* group, uint32_t number, const ClientDraws& draws);
  // Unwinds the fiber. The destructors of its local variables must not use the client.
  virtual ~StoreClient();

  // Begins to run operations, until ClientGroup::stopped is set.
  void Begin();
  // Lets the fiber check what it waits for. REQUIRES: the caller is not on the fiber.
  void Wake();

  // --- These functions block, so only the client's fiber may call them. ---

  // Waits until `condition` is true. Whoever makes it true has to call Wake.
  void Await(absl::FunctionRef<bool()> condition);
  // Waits for `length`, or until `is_interrupted` is true. Returns true in the first case.
  bool Sleep(
      Duration length, absl::FunctionRef<bool()> is_interrupted = [] { return false; });
  // Sends `call` to `node`, and then to other nodes until it is answered or the client gives up.
  void CallWithRetries(Call& call, NodeId node);
  // Sends the commands of `operation` as CallWithRetries does, and records them in the history. The
  // result is valid until the fiber blocks again.
  const Operation& Perform(ScriptedOperation operation);
  // Calls `next_page` until the last page or until it returns nullopt, and returns all names. Fails
  // the run if they contradict what `expected` then returns. `what` names the scan in that message.
  std::vector<std::string> Scan(const std::string& what,
                                absl::FunctionRef<std::optional<Page>()> next_page,
                                absl::FunctionRef<ExpectedNames()> expected);

  // --- The clock and the timers of the client. ---

  virtual Instant now() const = 0;
  // Returns the latest time that the wall clock of any node may have shown at `time`, or nullopt if
  // that is unknown.
  virtual std::optional<WallTime> LatestWallAt(Instant time) const = 0;
  virtual TimerId After(Duration delay, Work work) = 0;
  virtual void Cancel(TimerId timer) = 0;

  // Tells the observer that the newest operation is sent to `node`, and returns the attempt's id.
  ClientObserver::Attempt NoteAttempt(NodeId node);
  // Takes a new name for the history and for request ids, unless the client has one.
  void EnsureName();
  // Returns a number that makes the values of the client's operation `operation` unique in the run.
  uint64_t UniqueValue(uint64_t operation) const {
    return uint64_t{number_} * 10'000'000 + operation;
  }
  ClientGroup& group() const { return *group_; }
  const WorkloadSpec& spec() const { return group_->spec; }
  const ClientDraws& draws() const { return draws_; }
  uint32_t number() const { return number_; }

 protected:
  using Plan = std::deque<ScriptedOperation>;

  // Draws the operation `number`, and those that belong with it. TakeNext completes them.
  virtual Plan DrawPlan(uint64_t number) = 0;
  // Returns the node that the client prefers for an operation on `object` that names no node.
  virtual NodeId PreferredNode(uint32_t object) const = 0;
  // Returns true if `next` may be sent behind the open calls, after a short pause.
  virtual bool JoinsPipeline(const ScriptedOperation& /*next*/) const { return false; }
  // Carries out the first operation of `plan_`. Returns false to end the client's loop.
  virtual bool RunNext() = 0;
  virtual std::unique_ptr<Call> NewCall(Call::Terms terms) = 0;

  // Runs `work` on the fiber until it blocks, in place of what the fiber was doing.
  void RunOnFiber(Work work);
  // Removes the first operation from `plan_`, gives it a number and a node, and appends it to
  // ClientGroup::tape.
  ScriptedOperation TakeNext();
  // Sends `operation` once, behind the open calls. The call completes during a later wait of the
  // fiber.
  void Pipeline(ScriptedOperation operation);
  // Runs one step of the Lua program. Returns false if the clients have been stopped.
  bool RunLuaStep(const ScriptedOperation& operation);
  bool is_scripted() const { return !spec().script.empty(); }

  Plan plan_;                                 // the next operations; with a script, all that remain
  std::vector<std::unique_ptr<Call>> calls_;  // the calls that are in the history, oldest first
  std::vector<Call*> pipeline_;               // the open calls of Pipeline
  uint64_t last_number_ = 0;                  // the number of the operation that began last

 private:
  void RunOperations();
  Duration DrawPause() const;
  // Blocks until the next call of Wake.
  void Suspend();
  void Unwind();
  const Call* WatchBefore(const ScriptedOperation& exec) const;
  Call& BeginCall(ScriptedOperation operation);
  void Send(Call& call, NodeId node);
  std::optional<Call::Retry> PlanRetry(Call& call) const;
  void EndCall(Call& call);

  ClientGroup* const group_;
  const uint32_t number_;
  const ClientDraws draws_;
  ClientId name_;  // 0 if the client has to take a new name
  uint64_t sequence_ = 0;
  uint32_t attempts_ = 0;  // the number of calls of NoteAttempt
  // The number of calls of Sleep, and the number of the one whose timer has expired last.
  uint64_t sleeps_ = 0, expired_sleep_ = 0;
  std::unique_ptr<Fiber> fiber_;
  bool is_unwinding_ = false;
};

// Returns true if any of `commands` may write.
bool Writes(const std::vector<model::Command>& commands);
// Returns true if `commands` are a single blocking command, such as BLPOP.
bool Blocks(const std::vector<model::Command>& commands);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_STORE_CLIENT_H_
