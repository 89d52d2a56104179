// What all parts of a shard share: the ShardContext, the settings, turns (tasks of the shard's
// executor), and failure handling. core/replica/README.md lists the parts.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_CORE_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_CORE_H_

#include <cstdint>
#include <exception>
#include <memory>
#include <optional>
#include <utility>

#include "core/base/slice_queue.h"
#include "core/elements/double_buffered_engine.h"
#include "core/replica/context/backlog.h"
#include "core/replica/context/repair_share.h"
#include "core/replica/context/shard_context.h"
#include "core/replica/context/shard_metrics.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "core/replica/protocol/object_protocol.h"

namespace paxosstore {

struct Object;
class RowPath;

// The interface through which a shard's components report rare events that concern the whole shard,
// such as a storage failure. The shard dispatches each event to the affected components.
class ShardEvents {
 public:
  // Called at the end of each task of the shard's executor (the outermost Turn), when no object is
  // in the middle of an update.
  virtual void OnTurnEnd() = 0;
  // The store has failed, and no request is served any more.
  virtual void OnFailure() = 0;
  // The store has discarded damaged data, possibly votes.
  virtual void OnForgotten() = 0;
  // This replica has recovered its forgotten votes on the object, and votes on it again.
  virtual void OnRecovered(Object& object) = 0;

 protected:
  ~ShardEvents() = default;
};

// The interface through which the parts of a shard resume the requests that wait for an object.
// requests/requests.h implements it.
class RequestScheduler {
 public:
  // Called when a request for the object may have begun or ended, so that the scheduler can update
  // its tracking of timeouts.
  virtual void OnActivity(Object& object) = 0;
  // Called after each part of long work on the object, for which its requests have to wait.
  virtual void OnProgress(Object& /*object*/) {}
  // Starts or continues, right now, the reads and writes that wait for the object, or the recovery
  // of its forgotten votes.
  virtual void Advance(Object& object) = 0;
  // Schedules a call of Advance for a later task of the executor.
  virtual void Reschedule(Object& object) = 0;
  // Reschedules all objects with waiting requests, because this replica votes again or has less
  // data waiting for the disk.
  virtual void RescheduleAll() = 0;
  // Wakes the requests that wait for a change of the object, whose newest entry is now `version`.
  virtual void WakeWaiters(std::string_view object, EntryId version) = 0;
  // Returns true if a request waits for a change of the object.
  virtual bool HasWaiters(std::string_view /*object*/) const { return false; }

 protected:
  ~RequestScheduler() = default;
};

struct ShardCore {
  ShardCore(ShardContext context, const ShardOptions& settings, ShardEvents* listener);
  ShardCore(const ShardCore&) = delete;
  ShardCore& operator=(const ShardCore&) = delete;

  Instant Now() const { return seam.clock->Now(); }
  // Returns the time, cached for the current turn (one task of the shard's executor). This is
  // cheaper than Now(), which matters because one turn may serve hundreds of requests.
  Instant TimeOfTurn() {
    if (turn_depth == 0 || !time_of_turn.has_value()) time_of_turn = Now();
    return *time_of_turn;
  }
  // Returns a new id for matching a query with its replies. Ids are never reused, not even after a
  // restart.
  uint64_t NextRound() { return ++last_round; }
  // Stops the shard permanently. After a failure the store may or may not have the last writes, so
  // no state in memory may be trusted or sent any more.
  void Fail(absl::Status status);

  // Returns a callback that runs `work` as one task of the shard (a Turn, at whose end client
  // results are delivered). The callback does nothing if the shard has been destroyed or has
  // failed.
  template <typename F>
  auto Guarded(F work);
  // Returns a completion callback for a write. It runs `work` as one task of the shard (a Turn) if
  // the write succeeded, and fails the shard otherwise. It does nothing if the shard has been
  // destroyed or has failed.
  template <typename F>
  auto IfDurable(F work);

  // Returns a queue whose slices run as tasks of the shard (see Guarded).
  SliceQueue NewSliceQueue();

  // Checks that no task of the shard (Turn) is in progress, and the invariants of its members.
  void CheckInvariants() const;

  // Wraps the engine of the host. `seam.engine` points here.
  DoubleBufferedEngine engine;
  ShardContext seam;
  const ShardOptions options;
  const ObjectProtocol::Pace pace;
  ShardEvents* const events;
  // Resumes the requests that wait for an object. Requests sets this pointer in its constructor.
  RequestScheduler* scheduler = nullptr;
  // Serves the requests for rows. RowRequests sets this pointer, unless the options disable rows.
  RowPath* row_path = nullptr;
  // The shard's cumulative counters. Shard::stats() adds the fields that describe the current
  // state.
  ShardStats stats;
  ShardMetrics metrics;
  RepairShare repair{this};
  Backlog backlog{this};
  uint64_t last_round = 0;
  // The sequence number of this replica's latest Paxos proposal; 0 if it has made none since the
  // start.
  uint64_t last_proposal = 0;
  bool failed = false;
  int turn_depth = 0;
  std::optional<Instant> time_of_turn;
  // Points to true until the shard is destroyed. Callbacks that may run later hold a copy and check
  // it.
  std::shared_ptr<bool> alive;
};

// Marks the scope of one task of the shard's executor. Turns may nest. Results for clients are
// delivered when the outermost turn ends. A client's callback may submit the next request, and must
// not find an object in the middle of a step.
class Turn {
 public:
  explicit Turn(ShardCore* core) : core_(core) {
    if (core_->turn_depth++ == 0) core_->time_of_turn.reset();
  }
  // Calls ShardEvents::OnTurnEnd if this is the outermost turn, unless an exception is in flight.
  // May throw, because a failed CHECK throws in the simulator (SetCheckFailureHandler).
  ~Turn() noexcept(false) {
    if (--core_->turn_depth == 0 && std::uncaught_exceptions() == 0) core_->events->OnTurnEnd();
  }
  Turn(const Turn&) = delete;
  Turn& operator=(const Turn&) = delete;

 private:
  ShardCore* core_;
};

template <typename F>
auto ShardCore::Guarded(F work) {
  return [this, watch = alive, work = std::move(work)]() mutable {
    if (!*watch || failed) return;
    Turn turn(this);
    std::move(work)();
  };
}

template <typename F>
auto ShardCore::IfDurable(F work) {
  return [this, watch = alive, work = std::move(work)](absl::Status status) mutable {
    if (!*watch || failed) return;
    Turn turn(this);
    if (!status.ok()) return Fail(std::move(status));
    std::move(work)();
  };
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_CORE_H_
