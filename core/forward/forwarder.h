// Forwards client requests for objects that this node does not hold.
//
// Reads go first to the replica in the node's own zone. Writes go first to the object's preferred
// replica, so that replicas do not compete. If a replica refuses, loses its connection, or takes
// longer than usual, the next one is asked with the same request id, so no request takes effect
// twice. Later requests do not wait again for a replica that is dead or slow
// (core/peers/failure_detector.h). A replica that is working on a long read reports this, and the
// forwarder keeps waiting for it. Large answers are fetched from one replica (fetches.h).
//
// A write without a request id gets one here. An object remembers only recent ids, so the id also
// states how old the request is: it has a timestamp (token) and the newest version of the object
// that this node knows. If the object has forgotten requests since then, the write is resent to one
// replica only; if that replica fails, the outcome is unknown. A replica handles at most one copy
// of each attempt of a write (replay_guard.h), so its refusal is final.
//
// A blocking request (BLPOP) waits at this node, and a replica reports when the object has changed.
// Only then is a pop sent, so no list item is removed for a waiter whose node has already failed.
#ifndef PAXOSSTORE_CORE_FORWARD_FORWARDER_H_
#define PAXOSSTORE_CORE_FORWARD_FORWARDER_H_

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/base/threshold.h"
#include "core/cluster/route.h"
#include "core/forward/fetches.h"
#include "core/forward/forwarded_request.h"
#include "core/forward/ordering_queue.h"
#include "core/forward/probes.h"
#include "core/forward/replay_guard.h"
#include "core/forward/retry_budget.h"
#include "core/messages/message.h"
#include "core/messages/request.h"
#include "core/messages/shard_service.h"
#include "core/messages/token_clock.h"
#include "core/peers/failure_detector.h"
#include "core/replica/requests/object_listing.h"
#include "core/replica/requests/waiting.h"
#include "core/replica/shard.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

// Assigns request ids to writes that have none, so that they can be retried at another replica.
class RequestNames {
 public:
  // Creates a generator of request ids. `clock` and `random` must outlive it.
  RequestNames(const Clock* clock, Random* random) : clock_(clock), random_(random) {}

  // Returns an id for a new request. Requests with the same client id must not overlap, so each
  // request in flight has its own client id.
  RequestId Take(const std::string& object) {
    if (free_.empty())
      free_.push_back({ClientId(random_->Next(Draw::kClient) | RequestId::kByReplica), 0, {}});
    const RequestId last = free_.back();
    free_.pop_back();
    const auto known = versions_.find(object);
    return {last.client, last.sequence + 1, known == versions_.end() ? EntryId() : known->second,
            /*first=*/false, tokens_.At(clock_->Now())};
  }
  // Releases the client id in `id` for reuse by Take. No attempt of its request may still be in
  // flight.
  void GiveBack(const RequestId& id) { free_.push_back(id); }

  // Records the cluster timestamp (Result::token) and the version of `object` from a successful
  // result. Later ids carry them to prove that their request is newer than any that the object has
  // dropped from its deduplication window.
  void Learn(const std::string& object, const Result& result) {
    tokens_.Learn(result.token, clock_->Now());
    if (object.size() > kNameBytesMax) return;
    if (versions_.size() >= kVersionsMax) versions_.clear();
    EntryId& known = versions_[object];
    known = std::max(known, result.version);
  }

  // Checks that the cache of object versions is within its size limit, and that only ids generated
  // by this class are kept for reuse.
  void CheckInvariants() const;

 private:
  static constexpr auto kVersionsMax = THRESHOLD(kKnownVersions, size_t{100'000});
  static constexpr auto kNameBytesMax = THRESHOLD(kVersionedNameBytes, size_t{256});

  const Clock* const clock_;
  Random* const random_;
  TokenClock tokens_;
  std::vector<RequestId> free_;
  // Maps an object's name to the newest version of it that a result has reported.
  std::map<std::string, EntryId> versions_;
};

class Forwarder final : public ShardService {
 public:
  // The forwarder's dependencies. All pointers must outlive the forwarder, which installs its own
  // handlers on `network`.
  struct Context {
    const Route* route;
    Clock* clock;
    Executor* executor;
    Network* network;
    Random* random;
    // Returns this node's own replica of the shard, or null if the node is not a member.
    // ListObjects merges that replica's objects with those that the other nodes report.
    std::function<const Shard*()> own = [] { return nullptr; };
    // Returns whether a node has announced that it is shutting down. Such a node is asked last.
    std::function<bool(NodeId)> is_stopping = [](NodeId) { return false; };
    WaitingOrder* waiting_order = nullptr;  // see Waiting::Context::order
  };
  // Creates a forwarder that retries each request for up to `request_timeout`. The limit does not
  // apply while a blocking command (BLPOP) waits for data, or while a replica reports progress on a
  // long read.
  Forwarder(Context context, Duration request_timeout);
  // Drops outstanding requests without running their callbacks.
  ~Forwarder() override;
  Forwarder(const Forwarder&) = delete;
  Forwarder& operator=(const Forwarder&) = delete;

  void Submit(Request&& request, ResultFn&& done) override;
  bool StopWaiting(const std::string& object, uint64_t waiter, bool with_error) override;
  void ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) override;
  // These three functions serve the node's own replica, as core/replica/context/owner_link.h says.
  uint64_t Delegate(NodeId owner, Request request, ResultFn done);
  void Abandon(uint64_t number);
  bool IsFetching(uint64_t number) const { return fetches_.Has(number); }
  // Refuses all current and future blocking requests (BLPOP and the like), for a clean shutdown. A
  // request whose pop is already in flight still gets the popped item. Requests that do not block
  // are still forwarded.
  void DismissWaiters();
  // Call this when the shard's membership (Route::members) has changed. Open listings and watches
  // for object changes are then directed to the new replicas.
  void OnNewMembers();
  // Returns whether an earlier request of the same connection for the same object is unanswered.
  bool HasEarlier(const Request& request) const { return ordering_.HasEarlier(request); }
  // Delays the forwarding of all requests with the same connection and object as `request` until
  // the returned function is called.
  // REQUIRES: !HasEarlier(request).
  Work Hold(const Request& request) { return ordering_.Hold(request); }
  // Returns the number of forwarded requests that are not answered yet.
  uint64_t open() const { return forwarded_.size(); }

  // Checks that no request is sent to another replica while its large answer is being fetched, and
  // checks the invariants of each request and each component.
  void CheckInvariants() const;

 private:
  void Begin(Request request, ResultFn done);
  void Forward(Request request, std::optional<EntryId> newer_than, ResultFn done);
  void Watch(const std::string& object, EntryId newer_than);
  void AskFirst(uint64_t number);
  void Ask(uint64_t number);
  void Receive(NodeId from, const ForwardReply& reply);
  void OnAtWork(uint64_t number, NodeId replica);
  void OnPiece(NodeId from, uint64_t number, const ForwardReply& reply);
  void AskNext(uint64_t number, const Result& because);
  Duration UsualTimeOf(const ForwardedRequest& forwarded);
  void NoteTime(NodeId replica, const ForwardedRequest& forwarded);
  void OnTimer(uint64_t number);
  void GiveUpAttempts(absl::FunctionRef<bool(const ForwardedRequest&)> is_cut_off);
  void GiveUpAttempt(uint64_t number);
  void AwaitLateAnswer(uint64_t number, const std::string& reason);
  void End(uint64_t number, Result result);

  const Context context_;
  const Duration request_timeout_;
  FailureDetector detector_{kForwarderDetection};
  // Reads are also measured separately, so that slower writes do not delay their failover.
  RttEstimator read_time_ = detector_.request_time();
  RetryBudget retries_{request_timeout_};
  // The unanswered forwarded requests, keyed by a number that this node assigns. The messages of an
  // attempt carry number * kAttemptsMax + attempt as ForwardQuery::round.
  std::map<uint64_t, ForwardedRequest> forwarded_;
  uint64_t last_number_ = 0;
  RequestNames names_{context_.clock, context_.random};
  Tickets tickets_;
  ObjectListing listing_;
  Waiting waiting_;
  OrderingQueue ordering_;
  Fetches fetches_;
  // Has an entry for each object with blocked requests (BLPOP), whose version this node long-polls
  // at a replica. The value is the retry timer if the last poll failed, and nullopt otherwise.
  std::map<std::string, std::optional<TimerId>> watches_;
  bool refuses_waiters_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_FORWARDER_H_
