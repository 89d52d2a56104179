// What all parts of a shard share: the ShardContext, the settings, turns (tasks of the shard's
// executor), and failure handling. core/replica/README.md lists the parts.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_CORE_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_CORE_H_

#include <cstdint>
#include <exception>
#include <memory>
#include <optional>
#include <utility>

#include "core/peers/repair_pace.h"
#include "core/replica/context/backlog.h"
#include "core/replica/context/shard_context.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "core/replica/protocol/object_protocol.h"

namespace paxosstore {

struct Object;

// The rare events that concern the whole shard. The shard forwards each to the parts that it
// concerns.
class ShardEvents {
 public:
  // The outermost Turn has ended, so no object is in the middle of a step.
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
  // A request has started to wait for the object, or may have stopped waiting.
  virtual void OnActivity(Object& object) = 0;
  // Starts or continues, right now, the reads and writes that wait for the object, or the recovery
  // of its forgotten votes.
  virtual void Advance(Object& object) = 0;
  // Schedules a call of Advance for a later task of the executor.
  virtual void Reschedule(Object& object) = 0;
  // Reschedules all objects with waiting requests, because this replica votes again or has less
  // data waiting for the disk.
  virtual void RescheduleAll() = 0;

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
  // Returns a query number that was never used before, not even by an earlier incarnation.
  uint64_t NextRound() { return ++last_round; }
  // Returns how long to pause after a step of background repair that lasted `took`. The step and
  // the pause together last at least `least`, and longer while repair is throttled for clients.
  Duration RestAfterRepair(Duration took, Duration least);
  // Stops the shard permanently. After a failure the store may or may not have the last writes, so
  // no state in memory may be trusted or sent any more.
  void Fail(absl::Status status);

  // Returns a callback that runs `work` inside a Turn, so that results are delivered after it. The
  // callback does nothing if the shard has been destroyed or has failed by then.
  template <typename F>
  auto Guarded(F work);
  // Returns a completion callback for a write. It runs `work` inside a Turn if the write succeeded,
  // and fails the shard otherwise. It does nothing if the shard has been destroyed or has failed.
  template <typename F>
  auto IfDurable(F work);

  // Checks that no turn is open, and the invariants of the backlog.
  void CheckInvariants() const;

  ShardContext seam;
  const ShardOptions options;
  const ObjectProtocol::Pace pace;
  ShardEvents* const events;
  RequestScheduler* scheduler = nullptr;  // The implementation sets this when it is constructed.
  ShardStats stats;                       // only the counters; Shard::stats() fills in the gauges
  RepairPace repair{options.repair_slowdown_max, options.heartbeat_every * 2};
  Backlog backlog{this};
  uint64_t last_round = 0;
  // The sequence number of the last proposal since the shard started.
  uint64_t last_proposal = 0;
  bool failed = false;
  int turn_depth = 0;
  std::optional<Instant> time_of_turn;
  std::shared_ptr<bool> alive;  // false after the shard is destroyed: late completions check this
};

// Marks the scope of one task of the shard's executor. Turns may nest. Results for clients are
// delivered when the outermost turn ends. A client's callback may submit the next request, and must
// not find an object in the middle of a step.
class Turn {
 public:
  explicit Turn(ShardCore* core) : core_(core) {
    if (core_->turn_depth++ == 0) core_->time_of_turn.reset();
  }
  // Under a simulator a failed CHECK throws (SetCheckFailureHandler), also in here. If an exception
  // is already in flight, the shard is broken and does nothing more.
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
