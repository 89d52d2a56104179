// One operation of a simulated client with all its attempts. A request with an id is retried at
// other nodes until it is answered or the client gives up; any other request is sent once.
//
// An answer may come after the call has ended, and a request may arrive after that. The store has
// to cope with both, so a call lives to the end of the run.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_CALL_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_CALL_H_

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "core/messages/request.h"
#include "sim/store/clients/workload/cancelled_wait.h"
#include "sim/store/clients/workload/client_session.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

class ClientCall {
 public:
  // The parameters of a call, which are the same for all its attempts.
  struct Terms {
    OperationKind kind = OperationKind::kPlain;
    uint64_t number = 0;  // the operation's sequence number within its client
    History::Handle handle;
    NodeId first_node;
    // The id by which the store recognizes retries of the request, or nullopt if the request has
    // none. RequestId::first is filled in separately for each attempt.
    std::optional<RequestId> id;
    // For an EXEC, the watched keys in the state that WATCH saw. Otherwise empty.
    std::vector<SeenKey> unchanged;
    // The id of the connection that a pipelined request uses, or 0 if it is not pipelined.
    uint64_t connection = 0;
    // The number of earlier requests that are still open on the same connection.
    uint32_t behind = 0;
    // The earliest time at which the request may reach its node. This keeps a pipelined request
    // from overtaking the previous one.
    Instant arrives_from;
  };

  // Creates a call without sending it. `on_end` runs once, after the outcome has been recorded in
  // the history. `session` must outlive the call.
  ClientCall(ClientSession* session, Terms terms, std::function<void(ClientCall&)> on_end);
  ClientCall(const ClientCall&) = delete;
  ClientCall& operator=(const ClientCall&) = delete;

  // Sends the first attempt. Call it once.
  void Begin();
  // Resets the retry limit, so that WorkloadSpec::attempts_max more attempts are allowed. Does
  // nothing for a request that is never retried.
  void RenewAttempts();

  const Terms& terms() const { return terms_; }
  const Operation& operation() const { return session_->world().history().at(terms_.handle); }
  bool ended() const { return ended_; }
  // Returns when the last attempt reaches its node, unless the attempt is lost.
  Instant arrives_at() const { return arrives_at_; }
  // Returns whether the request was delayed until the next wave (WorkloadSpec::wave_every).
  bool is_in_wave() const { return is_in_wave_; }
  // Returns the node that sent the last answer, or 0 if no answer has arrived.
  NodeId answered_by() const { return answered_by_; }
  // Returns the last answer. Except for a WATCH, its replies have been moved to the history.
  const Result& answer() const { return answer_; }

 private:
  struct Attempt {
    NodeId node;
    // The index of this attempt among all attempts of the client, from 0
    // (ClientObserver::Attempt::number).
    uint32_t of_client = 0;
    bool lost = false;
    // The incarnation of the node's process that accepted the attempt. It is nullopt if no node has
    // accepted the attempt, or if the answer was lost.
    std::optional<Life> open_in = {};
  };

  // Returns the attempt with this number. The attempts of a call are numbered from 1.
  Attempt& At(uint32_t attempt) { return attempts_[attempt - 1]; }
  ReplicaHost& HostOf(uint32_t attempt);
  bool Retries() const;
  void Send(NodeId node);
  void ArmTimeout();
  Request MakeRequest(uint32_t attempt, bool is_duplicate);
  void Arrive(uint32_t attempt, bool is_duplicate);
  void Reply(uint32_t attempt, bool is_duplicate, Result result);
  void OnAnswer(uint32_t attempt, Result result);
  void OnOk();
  void OnTimeout();
  void TryAgain();
  void GiveUp();
  void End();

  ClientSession* const session_;
  const Terms terms_;
  const std::function<void(ClientCall&)> on_end_;
  std::vector<Attempt> attempts_;
  uint32_t attempts_limit_ = 1;
  bool maybe_done_ = false;  // True if some attempt may have taken effect.
  bool ended_ = false;
  bool is_in_wave_ = false;
  TimerId timeout_;
  Instant arrives_at_;
  NodeId answered_by_;
  Result answer_;
  // Cancels a blocking request after a random time. It is null until such a request has reached its
  // node, and for all other requests.
  std::unique_ptr<CancelledWait> wait_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_CALL_H_
