// What all parts of a shard share: the seam, the settings, turns, and what happens after a failure.
// README.md lists the parts.
#ifndef PAXOSSTORE_CORE_REPLICA_SHARD_CORE_H_
#define PAXOSSTORE_CORE_REPLICA_SHARD_CORE_H_

#include <cstdint>
#include <exception>
#include <memory>
#include <optional>
#include <utility>

#include "core/replica/backlog.h"
#include "core/replica/group/repair_pace.h"
#include "core/replica/protocol/object_protocol.h"
#include "core/replica/shard.h"

namespace paxosstore {

struct Object;

// A part reports these events to the shard, which passes them to the right parts.
class ShardEvents {
 public:
  virtual void OnTurnEnd() = 0;
  virtual void OnFailure() = 0;    // the store has failed: no request is served any more
  virtual void OnForgotten() = 0;  // the store has discarded data, possibly votes
  virtual void OnLoaded(Object& object) = 0;
  virtual void OnChosen(Object& object) = 0;     // the object has a newer chosen entry
  virtual void OnRecovered(Object& object) = 0;  // this replica votes on the object again
  virtual void OnActivity(Object& object) = 0;   // a request started to wait for the object, or the
                                                 // last one stopped
  // Does everything that the object is ready for, now or before this turn of the loop ends.
  virtual void Advance(Object& object) = 0;
  virtual void LookAgain(Object& object) = 0;
  // What has held requests up is over: this replica votes again, or its backlog has shrunk.
  virtual void LookAtAllAgain() = 0;

 protected:
  ~ShardEvents() = default;
};

struct ShardCore {
  ShardCore(Shard::Context context, const ShardOptions& settings, ShardEvents* listener);
  ShardCore(const ShardCore&) = delete;
  ShardCore& operator=(const ShardCore&) = delete;

  Instant Now() const { return seam.clock->Now(); }
  // The same throughout a turn, and cheaper: one turn may serve hundreds of requests.
  Instant TimeOfTurn() {
    if (turn_depth == 0 || !time_of_turn.has_value()) time_of_turn = Now();
    return *time_of_turn;
  }
  // The number of a question. It was never used before, not even by an earlier incarnation.
  uint64_t NextRound() { return ++last_round; }
  // How long to rest after a piece of repair that `took` so long, and with its rest may take no
  // less than `least`.
  Duration RestAfterRepair(Duration took, Duration least);
  // Latches. After a failure the store may or may not have the last writes. So nothing in memory
  // may be trusted or told any more.
  void Fail(absl::Status status);

  // Runs `work` as its own turn. Dropped if the shard is destroyed by then, or has failed.
  template <typename F>
  auto Guarded(F work);
  // A callback for the store: runs `work` in the same way, when the written data is durable.
  template <typename F>
  auto IfDurable(F work);

  Shard::Context seam;
  const ShardOptions options;
  const ObjectProtocol::Pace pace;
  ShardEvents* const events;
  ShardStats stats;  // only counters, not looked-up values
  RepairPace repair{options.repair_slowdown_max, options.heartbeat_every * 2};
  Backlog backlog{this};
  uint64_t last_round = 0;
  uint64_t last_proposal = 0;  // The number of the last ProposalId in this incarnation.
  bool failed = false;
  int turn_depth = 0;
  std::optional<Instant> time_of_turn;
  std::shared_ptr<bool> alive;  // false after the shard is destroyed: late completions check this
};

// One piece of work of the executor. Results are delivered when the outermost turn ends. A client's
// callback may submit the next request, and must not find an object in the middle of a step.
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

#endif  // PAXOSSTORE_CORE_REPLICA_SHARD_CORE_H_
