// One simulated client. It draws operations (client_plan.h), or takes them from a script
// (WorkloadSpec::script), and carries out each one as a call (client_call.h) or a listing
// (listing.h). It has one operation open at a time, except in a pipeline.
#ifndef PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_H_
#define PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_H_

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "sim/store/workload/client_call.h"
#include "sim/store/workload/client_plan.h"
#include "sim/store/workload/client_session.h"
#include "sim/store/workload/listing.h"

namespace paxosstore::sim {

class Client {
 public:
  Client(ClientContext context, uint32_t number);
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  // Starts issuing operations, and continues until Stop is called.
  void Begin() { ScheduleNext(); }
  // Finishes the open operations and starts no new one.
  void Stop() { session_.stopped = true; }
  // The client draws no new operation before `until`.
  void PauseUntil(Instant until) { paused_until_ = until; }
  // Returns the number of operations that were answered since ResetProgress.
  uint64_t progress() const { return progress_; }
  void ResetProgress() { progress_ = 0; }
  bool idle() const { return open_ == 0; }
  // Call this when all nodes are up and the network has healed. From then on it is a liveness
  // failure if the outcome of an operation is unknown after all its attempts. An open operation
  // gets its full number of attempts from now on, and a long wait is cancelled.
  void ExpectAnswers();

 private:
  void TakeNewName();
  // Returns true if `next` may be sent on the connection of the open calls.
  bool Joins(const ScriptedOperation& next) const;
  void ScheduleNext();
  void BeginNext();
  void BeginCall(ScriptedOperation operation);
  std::optional<RequestId> MakeId(const ScriptedOperation& operation) const;
  // Returns the key that the previous call has watched for this EXEC, or nothing.
  std::optional<SeenKey> WatchedFor(const ScriptedOperation& exec) const;
  void OnCallEnded(const ClientCall& call);

  ClientSession session_;
  ClientPlan plan_;  // the next operations; with a script, all that are left
  std::deque<ClientCall> calls_;
  std::deque<Listing> listings_;
  uint32_t open_ = 0;          // the number of open calls and listings
  bool is_scheduled_ = false;  // True if a call of BeginNext is scheduled.
  uint64_t operations_ = 0;    // the number of the last operation
  ClientId name_;
  uint64_t sequence_ = 0;
  std::vector<EntryId> known_;  // For each object, a version that was current at some time.
  // For each object, whether the version in known_ is too old for a write.
  std::vector<bool> must_read_;
  NodeId last_good_;
  Instant paused_until_;
  uint64_t progress_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_H_
