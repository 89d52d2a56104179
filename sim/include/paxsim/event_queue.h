// The event queue of the simulator: virtual time and all future events.
//
// One queue serves the whole simulated world. Events run in the order of (time, order of
// scheduling); nothing else decides. Each event belongs to an actor. When an actor is killed, its
// events are dropped; while it is paused, they wait. This is the whole crash model.
// An actor may also have a speed. Then each event keeps it busy, and its later events wait.
//
// This code is the hot path of every campaign. Events for the current time wait in a FIFO queue,
// all others in a heap. The elements of both are 16 bytes and trivially copyable; the callables
// stay in a slab. A closure of up to two words needs no allocation (absl::AnyInvocable holds it
// inline), so keep captures that small.
//
// Not for production: net/ has its own loop. Single-threaded; a campaign runs one queue per
// process.
#ifndef PAXSIM_EVENT_QUEUE_H_
#define PAXSIM_EVENT_QUEUE_H_

#include <paxsim/determinism_hash.h>
#include <paxsim/runtime/cost.h>
#include <paxsim/runtime/executor.h>
#include <paxsim/runtime/time.h>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace paxsim {

// What the event queue records of an event, including the event that caused it.
struct EventRecord {
  Instant time;  // when the event ran, or is due
  // The number of the event that scheduled this one, or 0. An event that the simulator schedules
  // between two events counts as caused by the earlier of them.
  uint64_t cause = 0;
  ActorId actor;
  EventKind kind = EventKind::kWorld;
  // How many events had been scheduled when this one began. The queue finds causes by this count,
  // so that a run which is not recorded stores nothing for them.
  uint64_t scheduled_before = 0;
};

// Numbers the lives of an actor from 1; each EventQueue::Kill begins the next life. The executor,
// disk view and network endpoint of an earlier life are invalid, and work that they schedule is
// dropped.
using Life = TypedId<struct LifeTag, uint32_t>;

// What happens to an event if its actor is killed before its time.
enum class OnKill : uint8_t {
  kDrop,
  kKeep,  // the event still runs after the kill; used for messages in transit
};

class EventQueue {
 public:
  // Creates a queue that mixes every event that runs into `*hash`, which must outlive the queue.
  explicit EventQueue(DeterminismHash* hash);
  // Drops the remaining events without running them.
  ~EventQueue();
  EventQueue(const EventQueue&) = delete;
  EventQueue& operator=(const EventQueue&) = delete;

  // --- Actors ---

  // Adds an actor with a human-readable `name` ("n1/s0"). Ids are assigned in call order, from 1.
  ActorId AddActor(std::string name);
  const std::string& NameOf(ActorId actor) const;
  Life life(ActorId actor) const { return actors_[actor.value()].life; }
  // Simulates a crash of the actor: destroys its pending events without running them, except those
  // with OnKill::kKeep, ends its pause, and begins its next Life. An event of the same actor may
  // call Kill, but everything that the event uses (shard, network handler) must live until the
  // event returns. So crash a node between events.
  void Kill(ActorId actor);
  // Pause defers the actor's events. Resume runs them in their order, as soon as possible. The
  // current event runs to its end.
  void Pause(ActorId actor);
  void Resume(ActorId actor);
  bool paused(ActorId actor) const { return actors_[actor.value()].paused; }
  // Makes each further event of the actor take `factor` times the costs that it declares
  // (runtime/cost.h). With 0, the default, events take no time. The clock stands still during an
  // event, and the actor is busy afterwards. What the event schedules for another actor, such as a
  // message, is late by the work that the event has done until then.
  void SetSlowness(ActorId actor, uint32_t factor);
  // Returns the time at which the actor has finished the events that it has begun.
  Instant busy_until(ActorId actor) const { return actors_[actor.value()].busy_until; }

  // --- Events ---

  // Schedules `work` as an event of `actor` at `at` (now, if `at` is in the past), after everything
  // that is already scheduled for that time. Returns an id for Cancel, which is never zero and
  // never reused.
  TimerId Schedule(Instant at, ActorId actor, EventKind kind, Work work,
                   OnKill on_kill = OnKill::kDrop);
  // Cancels the event `id` in O(1). Does nothing if the event has started, or if `id` is zero.
  void Cancel(TimerId id);

  // --- Running ---

  // Returns the current virtual time, which starts at 0 and never goes back. During an event, this
  // is the time of that event.
  Instant now() const { return now_; }
  // Runs the next event. Returns false if there is none (events of paused actors do not count).
  bool RunOne();
  // Runs the next event if its time is at most `deadline`. Returns false if no event ran.
  bool RunOneBefore(Instant deadline);
  // Runs all events up to and including `deadline`, then sets the time to `deadline`. If an event
  // calls Stop, returns at once without advancing the time. Returns the number of events that ran.
  uint64_t RunUntil(Instant deadline);
  void Stop() { stop_ = true; }
  // Returns the time of the next event that would run; nullopt if there is none.
  std::optional<Instant> NextTime();

  // Returns the actor whose event is running, or ran last.
  ActorId running() const { return running_; }
  // Returns how long that event has waited, because its actor was busy or paused.
  Duration waited() const { return waited_; }
  // The number of events that have run, and the number that are waiting.
  uint64_t dispatched() const { return dispatched_; }
  size_t pending() const { return live_; }
  // Returns the number of entries in the queue, including those of cancelled events that have not
  // been removed yet. For tests.
  size_t elements() const { return heap_.size() + due_.size() - next_due_; }
  DeterminismHash* hash() const { return hash_; }

  // --- Causes ---

  // Records each further event in `*records`, at the index of its number. Null ends the recording.
  void RecordInto(std::vector<EventRecord>* records);
  // Returns the timers that have not fired yet, earliest first. REQUIRES: events are being
  // recorded.
  std::vector<EventRecord> PendingTimers() const;

 private:
  // The queue's entry for one event. `key` is sequence << kSlotBits | slot index, so it orders
  // events with equal times and locates the event's callable in `slots_`.
  struct Element {
    int64_t time;
    uint64_t key;
  };
  struct Slot {
    Work work;
    // The Element::key of the event in this slot, or 0 if the slot is free. An Element with another
    // key belongs to a cancelled event.
    uint64_t key = 0;
    ActorId actor;
    EventKind kind = EventKind::kWorld;
    OnKill on_kill = OnKill::kDrop;
  };
  static constexpr Instant kNeverBusy{-1};
  struct Actor {
    std::string name;
    Life life;
    bool paused = false;
    uint32_t slowness = 0;
    Instant busy_until = kNeverBusy;
    // The events whose time came while the actor was paused or busy, in order.
    std::deque<Element> deferred = {};
  };
  static constexpr int kSlotBits = 24;
  static constexpr uint64_t kSlotMask = (uint64_t{1} << kSlotBits) - 1;

  static bool Earlier(const Element& a, const Element& b);
  Slot& SlotOf(uint64_t key) { return slots_[key & kSlotMask]; }
  uint32_t TakeSlot();
  // Frees the slot of the event with `key` and returns the event's work. The caller runs or
  // destroys the work once the queue is consistent again.
  Work Release(uint64_t key);
  void Push(Element element);
  void SiftDown(size_t hole, Element element);
  // Returns the queue's earliest entry, which may be that of a cancelled event, or nullptr if the
  // queue is empty.
  const Element* First() const;
  void Remove(const Element* first);
  // Returns the entry of the earliest event that may run, or nullptr if there is none. On the way,
  // removes the entries of cancelled events and defers those of paused or busy actors.
  const Element* Settle();
  // Returns `first`, which may be null, unless a busy actor can run a deferred event before it.
  const Element* PreferDeferred(const Element* first);
  // Returns the time that the current event has taken so far.
  Duration Elapsed() const { return meter_.spent() * running_slowness_; }
  void Dispatch(const Element* first);
  void CompactIfMostlyStale();
  EventRecord RecordOf(const Slot& slot, Instant time) const;

  DeterminismHash* const hash_;
  Instant now_;
  ActorId running_ = kWorld;
  uint64_t sequence_ = 0;
  uint64_t dispatched_ = 0;
  size_t live_ = 0;
  bool stop_ = false;
  std::vector<Element> heap_;  // a 4-ary min-heap of events, ordered by time and key
  // A FIFO queue of the events that were already due when they were scheduled. Its head is at
  // next_due_.
  std::vector<Element> due_;
  size_t next_due_ = 0;
  std::vector<Slot> slots_;
  std::vector<uint32_t> free_slots_;
  std::vector<Actor> actors_;
  std::vector<ActorId> timed_;  // the actors that have had a slowness
  // The deferred event that PreferDeferred has returned, with the time at which it can run.
  Element next_deferred_ = {};
  CostMeter meter_;                // the costs of the current event
  uint32_t running_slowness_ = 0;  // the slowness of the current event, or 0 between events
  Duration waited_;
  std::vector<EventRecord>* records_ = nullptr;
};

}  // namespace paxsim

#endif  // PAXSIM_EVENT_QUEUE_H_
