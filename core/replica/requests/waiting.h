// Manages blocking requests (waiters), which wait until there is an element (such as a list item)
// to take: BLPOP and similar commands.
//
// A waiter stays at the node that serves its client, whether or not that node holds the object.
// When an entry changes keys that have waiters, one read finds out how many elements these keys
// have, and that many waiters try to pop one, in the order of their arrival. The other waiters are
// not visited (waiter_index.h). Elements that are due to earlier waiters at other nodes are left to
// them for a short time (waiting_order.h).
//
// A replica may miss all messages about an entry. So it reads each object that has idle waiters
// from a quorum once a second, which makes it learn such entries. The cost of that read does not
// depend on the number of waiters.
//
// Each waiter has a request id that the log records, so an attempt with an unknown outcome can be
// retried and still takes at most one element.
//
// A node that cannot reach a majority learns of no new entries. If that lasts for a second, its
// waiters are refused, so that their clients can go to another node.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_WAITING_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_WAITING_H_

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/messages/request.h"
#include "core/model/command.h"
#include "core/model/sources.h"
#include "core/replica/requests/waiter_index.h"
#include "core/replica/requests/waiting_order.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

class Waiting {
 public:
  struct Context {
    Executor* executor;
    Random* random;
    // Executes a request and passes its result to `done`. A blocking command must not block there:
    // if it finds no data, it gets an empty reply.
    std::function<void(Request request, ResultFn done)> submit;
    // Runs `work` at once as one unit of the shard's work (a Turn, at whose end results are
    // delivered), or drops it if the shard has failed.
    std::function<void(absl::FunctionRef<void()> work)> turn;
    // Whether a majority of the object's replicas can be reached, as far as this node knows.
    std::function<bool(const std::string& object)> has_majority;
    // Knows the waiters at other nodes. If it is null, no element is left to them.
    WaitingOrder* order = nullptr;
    // Whether to poll the objects of idle waiters. A Forwarder has a long poll of its own.
    bool polls = false;
  };
  explicit Waiting(Context context) : context_(std::move(context)) {}
  ~Waiting() { *alive_ = false; }
  Waiting(const Waiting&) = delete;
  Waiting& operator=(const Waiting&) = delete;

  // Registers a blocking request (BLPOP or similar). `done` runs when the request gets data, times
  // out, is stopped or fails.
  // REQUIRES: MayWait(request): it is a single blocking command that is allowed to wait.
  void Start(Request request, ResultFn done);
  // Whether blocking requests (BLPOP and the like) are waiting for the object at this node.
  bool WaitsFor(std::string_view object) const {
    return !crowds_.empty() && crowds_.contains(object);
  }
  // Call this when the entries after `after` and up to `upto` are chosen, and have changed `keys`.
  // The waiters of these keys then check for data again. If earlier entries were not reported, all
  // waiters of the object do.
  void OnChosen(std::string_view object, EntryId after, EntryId upto, const ChangedKeys& keys);
  // Ends the blocked request whose Request::waiter id is `waiter`: with an UNBLOCKED error if
  // `with_error` is true, and otherwise as if it had timed out. Returns false if there is no such
  // request. If a pop for it is already in flight, it still gets what that pop takes.
  bool Stop(const std::string& object, uint64_t waiter, bool with_error);
  // Returns the result for a blocked request that was cancelled: an UNBLOCKED error if `with_error`
  // is true, and otherwise the empty reply of a timeout. `seen` is a version of the object at which
  // there was no data for the request; it becomes the result's version.
  static Result Stopped(EntryId seen, bool with_error);
  // Refuses, with the reason `why`, the blocked requests of all objects for which `concerns`
  // returns true. No popped item is lost: a request whose pop is under way stays until the outcome
  // is known, and gets the item if one was taken. Returns true if no such request is left.
  bool Dismiss(const std::string& why, absl::FunctionRef<bool(std::string_view object)> concerns);
  // Ends all blocked requests at once with the reason `why`, for use when the replica cannot
  // continue. A request whose pop is in flight gets Outcome::kUnknown.
  void RefuseAll(const std::string& why) {
    Refuse(why, [](std::string_view) { return true; });
  }
  // Ends at once, with the reason `why`, the blocked requests of all objects for which `concerns`
  // returns true. A request whose pop is in flight gets Outcome::kUnknown.
  void Refuse(const std::string& why, absl::FunctionRef<bool(std::string_view object)> concerns);

  // Checks that each blocked request is still unanswered, that an object with a pop in flight or an
  // unexamined change has work under way, and that the periodic quorum check is scheduled.
  void CheckInvariants() const;

 private:
  struct Waiter {
    Request request;
    ResultFn done;
    TimerId timer;
    // The waiter's position in the order of arrival.
    uint64_t serial = 0;
    std::vector<std::string> sources;
    // True if the client has set the request id, and so may retry the request at another node.
    bool named = false;
    // True if an earlier pop with this request id has an unknown outcome, and may have taken an
    // item.
    bool unknown = false;
    bool taking = false;
    // True once a pop was rejected because the object had changed so often since the preceding read
    // that its deduplication window no longer reached back to that read (Outcome::kExpired).
    bool outrun = false;
    // True once the blocking command's own timeout has passed. The waiter may still have to learn
    // the outcome of a read or a pop before it is answered.
    bool over = false;
    // Set if Waiting::Stop cancelled the waiter while its pop was in flight. The client gets this
    // result unless the pop takes an item.
    std::optional<Result> stopped;
    // Set if Waiting::Dismiss was called while the outcome of the waiter's pop was open. The waiter
    // is refused with this reason unless the pop takes an item.
    std::optional<std::string> dismissed;
    // The number of pops that have failed since the waiter timed out or was dismissed. It limits
    // the retries.
    int late_attempts = 0;
    // The last version of the object at which there was no data for this waiter; nullopt until the
    // first check has finished.
    std::optional<EntryId> seen;
    // True if the last check found an item for this waiter, but assigned it to an earlier waiter.
    bool passed_over = false;
    // The waiter as other nodes see it; nullopt until the first check has finished.
    std::optional<WaiterNotice::Waiter> listed;

    bool MayHaveActed() const { return named || unknown; }
  };
  using WaiterPtr = std::shared_ptr<Waiter>;
  // The element counts by source. Elements that are assigned to a waiter are subtracted.
  using Levels = std::map<std::string, model::SourceLevel>;
  // The blocked requests (waiters) of one object, and the state of the work to serve them.
  struct Crowd {
    // The waiters by their serial numbers, which also stand for them in the next four fields.
    std::map<uint64_t, WaiterPtr> waiters;
    WaiterIndex index;
    std::set<std::pair<uint64_t, uint64_t>> by_number;  // Request::waiter, and the serial number
    // The waiters that consume what they find, and so are announced to other nodes.
    std::set<uint64_t> takers;
    // The waiters that the next read checks even if their keys have not changed, because they are
    // new, have tried a pop, or were passed over.
    std::set<uint64_t> unsettled;
    // The last waiter that had arrived when the latest read began.
    uint64_t read_covers = 0;
    // The version of the object that the latest read has seen.
    EntryId read_version;
    // The entry up to which all changes have been reported or read.
    std::optional<EntryId> known_upto;
    // The newest version at which the sources of all waiters are known to have been empty.
    EntryId empty_at;
    // The number of reads, pops and retry timers in progress for this object's waiters. The object
    // is checked for data again only when this is 0.
    size_t open = 0;
    bool changed = false;
    // The number of consecutive periodic checks at which no majority of the object's replicas was
    // reachable.
    int checks_failed = 0;
    // The number of periodic checks since the last read of the object began.
    int checks_since_read = 0;
    bool polling = false;
    // The waiter at another node to which an element is being left, and the timer that limits this.
    std::optional<WaitingOrder::Remote> yields_to;
    TimerId yield_timer;
  };

  std::vector<WaiterPtr> WaitersOf(absl::FunctionRef<bool(std::string_view object)> concerns) const;
  void CheckMajoritiesLater();
  void CheckMajorities();
  void Wake(const std::string& object);
  void Serve(const std::string& object);
  void Take(const std::string& object, const model::Command& look, const Result& result);
  void OnFailedRead(const std::string& object, const Result& result);
  void Examine(const std::string& object, const WaiterPtr& waiter, Levels& levels);
  void Yield(const std::string& object, std::optional<WaitingOrder::Remote> to);
  void Announce(const std::string& object);
  void Attempt(const std::string& object, const WaiterPtr& waiter);
  void OnAttempt(const std::string& object, const WaiterPtr& waiter, Result result);
  void OnFailedAttempt(const std::string& object, const WaiterPtr& waiter, Result result);
  void OnTime(const std::string& object, const WaiterPtr& waiter);
  void FinishOne(const std::string& object);
  void ServeAfter(Duration pause, const std::string& object);
  void End(const std::string& object, const WaiterPtr& waiter, Result result);
  template <typename F>
  auto InTurn(F work);

  const Context context_;
  std::map<std::string, Crowd, std::less<>> crowds_;
  uint64_t last_serial_ = 0;
  // True while a timer is set for the next check that each object's majority is reachable.
  bool checks_majorities_ = false;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_WAITING_H_
