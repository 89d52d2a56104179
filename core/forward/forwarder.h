// Passes on what clients ask about objects that this node does not hold.
//
// Reads go to the replica in the node's own zone first, writes to the one that serves the object
// first, so that replicas do not compete. If one refuses, loses its connection, or is silent for
// longer than it usually takes, the next one is asked under the same name. So nothing acts twice.
// Later requests do not wait again for a replica that is dead (probes.h) or slow (left_out.h). One
// that is at work on a long read says so, and is waited for. Large answers are fetched from one
// replica (fetches.h).
//
// A request that came without a name gets one here, with a token and the newest version of its
// object that is known here (RequestId). If the object has forgotten requests since then, the write
// stays with one replica; if that one fails, nobody can tell what became of it. A replica handles
// at most one copy of each attempt of a write (replay_guard.h), so its refusal is final.
//
// Who waits for elements (BLPOP) waits here, and nothing is taken before it is sent for: so a node
// that fails takes no element with it. A replica tells when the object has changed.
#ifndef PAXOSSTORE_CORE_FORWARD_FORWARDER_H_
#define PAXOSSTORE_CORE_FORWARD_FORWARDER_H_

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/forward/fetches.h"
#include "core/forward/left_out.h"
#include "core/forward/lines.h"
#include "core/forward/passed.h"
#include "core/forward/probes.h"
#include "core/forward/replay_guard.h"
#include "core/forward/request_names.h"
#include "core/forward/route.h"
#include "core/replica/group/patience.h"
#include "core/replica/group/placement.h"
#include "core/replica/message.h"
#include "core/replica/requests/object_listing.h"
#include "core/replica/requests/waiting.h"
#include "core/replica/shard.h"
#include "core/replica/shard_service.h"
#include "core/runtime/clock.h"
#include "core/runtime/executor.h"
#include "core/runtime/network.h"
#include "core/runtime/random.h"

namespace paxosstore {

class Forwarder final : public ShardService {
 public:
  // All pointers must outlive the forwarder. It sets the network's handlers.
  struct Context {
    const Route* route;
    Clock* clock;
    Executor* executor;
    Network* network;
    Random* random;
    // The replica of this node, if it holds other objects of the shard. Listings include them.
    std::function<const Shard*()> own = [] { return nullptr; };
    // Whether a node is about to exit (stop_notices.h). It is asked last.
    std::function<bool(NodeId)> is_stopping = [](NodeId) { return false; };
  };
  // A request ends after `request_timeout` at the latest, unless it waits for elements.
  Forwarder(Context context, Duration request_timeout);
  // Drops outstanding requests without running their callbacks.
  ~Forwarder() override;
  Forwarder(const Forwarder&) = delete;
  Forwarder& operator=(const Forwarder&) = delete;

  void Submit(Request request, ResultFn done) override;
  bool StopWaiting(const std::string& object, uint64_t waiter, bool with_error) override;
  void ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) override;
  // For a clean shutdown: dismisses the blocked requests (Waiting::Dismiss), and refuses new ones.
  // Other requests are still passed on.
  void DismissWaiters();
  // Route::members has changed.
  void OnNewMembers();
  bool HasEarlier(const Request& request) const { return lines_.HasEarlier(request); }
  // As Lines::Hold.
  Work Hold(const Request& request) { return lines_.Hold(request); }
  uint64_t open() const { return passed_.size(); }

 private:
  void Begin(Request request, ResultFn done);
  void PassOn(Request request, std::optional<EntryId> newer_than, ResultFn done);
  void Watch(const std::string& object, EntryId newer_than);
  void AskFirst(uint64_t number);
  void Ask(uint64_t number);
  void Receive(NodeId from, const ForwardReply& reply);
  void OnAtWork(uint64_t number, NodeId replica);
  void OnPiece(NodeId from, uint64_t number, const ForwardReply& reply);
  void OnFetched(uint64_t number, std::optional<Result> result);
  void AskNext(uint64_t number, const Result& because);
  void OnTimer(uint64_t number);
  void GiveUpAttempts(absl::FunctionRef<bool(const Passed&)> is_cut_off);
  void GiveUpAttempt(uint64_t number);
  void AwaitLateAnswer(uint64_t number, const std::string& reason);
  void End(uint64_t number, Result result);

  const Context context_;
  const Duration request_timeout_;
  Patience patience_{Milliseconds(2), Milliseconds(200)};
  Probes probes_{context_.clock, context_.network};
  LeftOut for_reads_, for_writes_;  // with a slow disk a replica still reads fast
  // By number; the round of a question is the number and the attempt.
  std::map<uint64_t, Passed> passed_;
  uint64_t last_number_ = 0;
  RequestNames names_{context_.clock, context_.random};
  Tickets tickets_;
  ObjectListing listing_;
  Waiting waiting_;
  Lines lines_;
  Fetches fetches_;
  // By object for which somebody waits. While the last attempt to watch it has failed: the timer
  // for the next one.
  std::map<std::string, std::optional<TimerId>> watches_;
  bool refuses_waiters_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_FORWARDER_H_
