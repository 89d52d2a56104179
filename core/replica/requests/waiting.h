// Requests that wait until there is something to take: BLPOP and its relatives.
//
// They live at the node that serves their client, whether it holds the object or not. When their
// object has a new entry, one read tells how many elements each key has, and so many waiters ask
// for one, in the order in which they came. Between the nodes the log decides. An idle waiter costs
// nothing but its memory.
//
// Each of these requests has a name in the log, so an attempt with an unknown outcome is repeated,
// and takes one element at most.
//
// Without a majority a node hears of no new entries. If that lasts for a second, its waiters are
// refused, so that their clients can go to another node.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_WAITING_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_WAITING_H_

#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/model/command.h"
#include "core/replica/request.h"
#include "core/runtime/executor.h"
#include "core/runtime/random.h"

namespace paxosstore {

class Waiting {
 public:
  struct Context {
    Executor* executor;
    Random* random;
    // Runs a request without waiting.
    std::function<void(Request request, ResultFn done)> submit;
    // Runs a piece of work, or drops it if nobody is to be served any more.
    std::function<void(absl::FunctionRef<void()> work)> turn;
    // Whether a majority of the object's replicas can be reached, as far as this node knows.
    std::function<bool(const std::string& object)> has_majority;
  };
  explicit Waiting(Context context) : context_(std::move(context)) {}
  ~Waiting() { *alive_ = false; }
  Waiting(const Waiting&) = delete;
  Waiting& operator=(const Waiting&) = delete;

  // REQUIRES: MayWait(request).
  void Start(Request request, ResultFn done);
  // Whether somebody waits for the object.
  bool WaitsFor(const std::string& object) const { return crowds_.contains(object); }
  // The object has a newer chosen entry.
  void OnChosen(const std::string& object);
  // Ends the waiter with this number (Request::waiter): as after its time, or with an error. False
  // if there is none. An element that is being taken for it is still delivered.
  bool Stop(const std::string& object, uint64_t waiter, bool with_error);
  // What such a waiter is answered. `seen`: at that version there was nothing for it.
  static Result Stopped(EntryId seen, bool with_error);
  // Refuses the waiters of these objects without losing an element. A waiter whose pop is under way
  // stays until the outcome is known, and gets the element if one was taken. Returns true if no
  // such waiter is left.
  bool Dismiss(const std::string& why, absl::FunctionRef<bool(std::string_view object)> concerns);
  // These two end the waiters at once, when the replica cannot go on. The outcome of a pop that is
  // under way is unknown.
  void RefuseAll(const std::string& why) {
    Refuse(why, [](std::string_view) { return true; });
  }
  void Refuse(const std::string& why, absl::FunctionRef<bool(std::string_view object)> concerns);

 private:
  struct Waiter {
    Request request;
    ResultFn done;
    TimerId timer;
    bool named = false;    // by its client, who may repeat it elsewhere under the same name
    bool unknown = false;  // what became of an earlier attempt under this name
    bool taking = false;
    bool outrun = false;            // an attempt came with a version that was too old already
    bool asked_for = false;         // it was there when the last question was asked
    bool over = false;              // its time has come, before its answer was known
    std::optional<Result> stopped;  // while it was taking: the answer, unless it gets something
    std::optional<std::string> dismissed;  // why it is refused, unless it gets something
    int late_attempts = 0;        // after its time or its dismissal, with an unknown outcome
    std::optional<EntryId> seen;  // at that version there was nothing for it
    bool passed_over = false;     // there was something, but somebody else was sent for it

    bool MayHaveActed() const { return named || unknown; }
  };
  using WaiterPtr = std::shared_ptr<Waiter>;
  // All that wait for one object.
  struct Crowd {
    std::list<WaiterPtr> waiters;
    size_t open = 0;  // questions and attempts under way
    bool changed = false;
    int checks_failed = 0;  // of has_majority, in a row
  };

  std::vector<WaiterPtr> WaitersOf(absl::FunctionRef<bool(std::string_view object)> concerns) const;
  void CheckMajoritiesLater();
  void CheckMajorities();
  void Serve(const std::string& object);
  void Take(const std::string& object, const model::Command& look, const Result& result);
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
  std::map<std::string, Crowd> crowds_;
  bool checks_majorities_ = false;  // the timer is set
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_WAITING_H_
