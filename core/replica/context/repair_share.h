// Divides the time of a shard's thread between clients and background repair.
//
// Repair runs in short steps, which wait in one queue. With a share of a quarter, the clients are
// owed three times the duration of each step, and the next step waits that long. The wait ends
// early when no client uses the shard, so repair also gets the time that clients leave unused. If
// clients keep the thread for longer than they were owed, several steps run in a row. So no load
// pushes repair below its share.
//
// Each replica decides alone: a donor protects its own clients by answering within its own share.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_REPAIR_SHARE_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_REPAIR_SHARE_H_

#include <cstdint>
#include <deque>

#include "core/base/cost.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

struct ShardCore;

class RepairShare {
 public:
  // A Meter counts its own lifetime as time spent on repair, which delays the next step. It is for
  // repair work outside a step, such as in the handler of a message. Meters may nest.
  class Meter {
   public:
    explicit Meter(RepairShare* share);
    ~Meter();
    Meter(const Meter&) = delete;
    Meter& operator=(const Meter&) = delete;

   private:
    RepairShare* const share_;
    const CostMeter cost_;
  };

  explicit RepairShare(ShardCore* core) : core_(core) {}
  RepairShare(const RepairShare&) = delete;
  RepairShare& operator=(const RepairShare&) = delete;

  // Runs `step` as a task of the shard (a Turn) once the share allows, and never inside this call.
  // Steps run in the order of the calls, and are dropped if the shard has failed or was destroyed.
  // Clients wait behind a running step, so it should take well under a millisecond.
  void Run(Work step);
  // Waits as long as ShardOptions::inventory_rate requires for `objects`, and then calls Run.
  void RunAfterObjects(uint64_t objects, Work step);
  // Returns whether no step is waiting and the clients are owed little time. The caller may then do
  // one step at once, under a Meter.
  bool MayRunNow() const;

  // Records that the shard has just worked for a client of this node or of another one.
  void NoteClient() { has_served_client_ = true; }

  // Checks that a timer is set for waiting steps, and that no Meter exists between tasks.
  void CheckInvariants() const;

 private:
  void Arm(Duration delay);
  void OnTimer();
  void RunFirst();
  void Charge(Duration work);

  ShardCore* const core_;
  std::deque<Work> steps_;
  // The time until which the thread belongs to clients. If it has passed while steps were waiting,
  // repair has had less than its share.
  Instant due_at_;
  // Whether NoteClient was called since the timer last fired.
  bool has_served_client_ = false;
  // The time from which the shard counts as having no clients, unless it serves one before then.
  Instant unused_at_;
  // The number of nested meters, and the time at which the outermost one was created.
  int meters_ = 0;
  Instant metered_since_;
  // Whether the timer is set or its steps are running.
  bool is_active_ = false;
  // Whether the first step in the queue has had to wait for clients.
  bool has_waited_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_REPAIR_SHARE_H_
