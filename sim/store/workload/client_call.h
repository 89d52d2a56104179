// One operation of a simulated client with all its attempts. A request with an id is retried at
// other nodes until it is answered or the client gives up; any other request is sent once.
//
// An answer may come after the call has ended, and a request may arrive after that. The store has
// to cope with both, so a call lives to the end of the run.
#ifndef PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_CALL_H_
#define PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_CALL_H_

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "core/messages/request.h"
#include "sim/store/history/history.h"
#include "sim/store/workload/cancelled_wait.h"
#include "sim/store/workload/client_session.h"

namespace paxosstore::sim {

class ClientCall {
 public:
  struct Terms {
    OperationKind kind = OperationKind::kPlain;
    uint64_t number = 0;  // the number of the operation among those of its client
    History::Handle handle;
    NodeId first_node;
    // The id of the request, or nullopt if it has none. RequestId::first is set for each attempt.
    std::optional<RequestId> id;
    std::vector<SeenKey> unchanged;
    // For a pipelined request: its connection, and how many earlier requests are open there.
    uint64_t connection = 0;
    uint32_t behind = 0;
    Instant arrives_from;  // A connection delivers its requests in order.
  };

  // `on_end` runs once, when the history has the outcome. `session` must outlive the call.
  ClientCall(ClientSession* session, Terms terms, std::function<void(ClientCall&)> on_end);
  ClientCall(const ClientCall&) = delete;
  ClientCall& operator=(const ClientCall&) = delete;

  // Sends the first attempt. Call it once.
  void Begin();
  // Gives a request with an id its full number of attempts from now on.
  void RenewAttempts();

  const Terms& terms() const { return terms_; }
  const Operation& operation() const { return session_->world().history().at(terms_.handle); }
  bool ended() const { return ended_; }
  // Returns when the last attempt reaches its node, unless the attempt is lost.
  Instant arrives_at() const { return arrives_at_; }
  // These return the node that gave the last answer, and that answer. The answer contains replies
  // only for a WATCH.
  NodeId answered_by() const { return answered_by_; }
  const Result& answer() const { return answer_; }

 private:
  struct Attempt {
    NodeId node;
    uint32_t of_client = 0;  // the number of the attempt, as in ClientObserver::Attempt
    bool lost = false;
    // The life of the node while it works on the attempt.
    std::optional<Life> open_in = {};
  };

  // Attempts are identified by their number, from 1.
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
  TimerId timeout_;
  Instant arrives_at_;
  NodeId answered_by_;
  Result answer_;
  // Set when a blocking request that the client will cancel arrives at its node.
  std::unique_ptr<CancelledWait> wait_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_CALL_H_
