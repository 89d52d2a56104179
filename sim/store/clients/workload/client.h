// One simulated client. It draws operations (client_plan.h), or takes them from a script
// (WorkloadSpec::script), and carries out each one as a call (client_call.h) or a listing
// (listing.h). It has one operation open at a time, except in a pipeline.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_H_

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "sim/store/clients/workload/client_call.h"
#include "sim/store/clients/workload/client_plan.h"
#include "sim/store/clients/workload/client_session.h"
#include "sim/store/clients/workload/listing.h"

namespace paxosstore::sim {

class Client {
 public:
  Client(ClientContext context, uint32_t number);
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  // Starts issuing operations, and continues until Stop is called.
  void Begin() { ScheduleNext(); }
  // Stops the client from starting new operations. Open operations still finish.
  void Stop() { session_.stopped = true; }
  // Keeps the client from starting an operation before `until`. A scripted client ignores this.
  void PauseUntil(Instant until) { paused_until_ = until; }
  // Returns the number of operations that were answered since ResetProgress.
  uint64_t progress() const { return progress_; }
  void ResetProgress() { progress_ = 0; }
  bool idle() const { return open_ == 0; }
  // Makes it a liveness failure if an operation is still unanswered after all its attempts. An open
  // operation gets its full number of attempts from now on, and a long blocking wait is cancelled.
  // Call this when all nodes are up and the network has healed.
  void ExpectAnswers();

 private:
  void TakeNewName();
  // Returns true if `next` can be pipelined behind the open calls, on the same connection.
  bool Joins(const ScriptedOperation& next) const;
  void ScheduleNext();
  void BeginNext();
  bool IsInLuaStep() const;
  // Resumes the Lua step, and carries out what it waits for. `ended` is its last request, or null.
  void ContinueLuaStep(const Operation* ended);
  void BeginCall(ScriptedOperation operation);
  std::optional<RequestId> MakeId(const ScriptedOperation& operation) const;
  // Returns the state of the key that the previous call, a WATCH, saw for this EXEC. Returns
  // nullopt if that call was not a successful WATCH that matches `exec`.
  std::optional<SeenKey> WatchedFor(const ScriptedOperation& exec) const;
  void OnCallEnded(const ClientCall& call);

  ClientSession session_;
  // The operations to issue next. With a script, these are all of the client's remaining ones.
  ClientPlan plan_;
  std::deque<ClientCall> calls_;
  std::deque<Listing> listings_;
  uint32_t open_ = 0;          // the number of open calls and listings
  bool is_scheduled_ = false;  // True if a call of BeginNext is scheduled.
  uint64_t operations_ = 0;    // the number of the operation that began last, from 1
  ClientId name_;
  uint64_t sequence_ = 0;
  // For each object, the newest version that the client has seen in an answer.
  std::vector<EntryId> known_;
  // For each object, true if the client must read it before writing, because the store has rejected
  // the version in known_ as too old.
  std::vector<bool> must_read_;
  NodeId last_good_;
  Instant paused_until_;
  uint64_t progress_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_H_
