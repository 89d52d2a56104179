#include <paxsim/event_queue.h>

#include <algorithm>
#include <utility>

#include "core/base/check.h"

namespace paxsim {
namespace {

constexpr size_t kArity = 4;
// A heap with fewer elements than this is not worth compacting.
constexpr size_t kCompactMin = 1024;

}  // namespace

EventQueue::EventQueue(DeterminismHash* hash) : hash_(hash) { AddActor("world"); }

EventQueue::~EventQueue() = default;

ActorId EventQueue::AddActor(std::string name) {
  actors_.push_back({std::move(name), Life(1)});
  return ActorId(static_cast<uint32_t>(actors_.size() - 1));
}

const std::string& EventQueue::NameOf(ActorId actor) const {
  CHECK_LT(actor.value(), actors_.size());
  return actors_[actor.value()].name;
}

void EventQueue::Kill(ActorId actor) {
  CHECK_LT(actor.value(), actors_.size());
  CHECK(actor != kWorld);
  Resume(actor);
  actors_[actor.value()].life = actors_[actor.value()].life.Next();
  actors_[actor.value()].busy_until = kNeverBusy;
  if (actor == running_) running_slowness_ = 0;
  // A work's destructor may call back into the queue; each is destroyed after its slot is free.
  for (size_t i = 0; i < slots_.size(); ++i) {
    const Slot& slot = slots_[i];
    if (slot.key == 0 || slot.actor != actor || slot.on_kill == OnKill::kKeep) continue;
    Work dropped = Release(slot.key);
  }
  CompactIfMostlyStale();
}

void EventQueue::Pause(ActorId actor) {
  CHECK_LT(actor.value(), actors_.size());
  CHECK(actor != kWorld);
  actors_[actor.value()].paused = true;
}

void EventQueue::Resume(ActorId actor) {
  CHECK_LT(actor.value(), actors_.size());
  Actor& resumed = actors_[actor.value()];
  resumed.paused = false;
  // The times of the deferred events are in the past, so they come before everything else, in their
  // old order.
  for (const Element& element : resumed.deferred) Push(element);
  resumed.deferred.clear();
}

void EventQueue::SetSlowness(ActorId actor, uint32_t factor) {
  CHECK_LT(actor.value(), actors_.size());
  CHECK(actor != kWorld);
  actors_[actor.value()].slowness = factor;
  if (factor > 0 && std::ranges::count(timed_, actor) == 0) timed_.push_back(actor);
}

uint32_t EventQueue::TakeSlot() {
  if (free_slots_.empty()) {
    CHECK_LT(slots_.size(), size_t{1} << kSlotBits);
    slots_.emplace_back();
    return static_cast<uint32_t>(slots_.size() - 1);
  }
  const uint32_t slot = free_slots_.back();
  free_slots_.pop_back();
  return slot;
}

TimerId EventQueue::Schedule(Instant at, ActorId actor, EventKind kind, Work work, OnKill on_kill) {
  // The simulator's own reactions, such as a crash after a message, come at once.
  if (running_slowness_ > 0 && actor != running_ && actor != kWorld) [[unlikely]] {
    at = std::max(at, now_) + Elapsed();
  }
  const uint32_t index = TakeSlot();
  Slot& slot = slots_[index];
  slot.work = std::move(work);
  slot.key = ++sequence_ << kSlotBits | index;
  slot.actor = actor;
  slot.kind = kind;
  slot.on_kill = on_kill;
  ++live_;
  if (at > now_) {
    Push({at.ns, slot.key});
  } else {
    due_.push_back({now_.ns, slot.key});
  }
  return TimerId(slot.key);
}

Work EventQueue::Release(uint64_t key) {
  Slot& slot = SlotOf(key);
  Work work = std::move(slot.work);
  slot.work = nullptr;
  slot.key = 0;
  free_slots_.push_back(static_cast<uint32_t>(key & kSlotMask));
  --live_;
  return work;
}

void EventQueue::Cancel(TimerId id) {
  const uint64_t key = id.value();
  if (key == 0 || (key & kSlotMask) >= slots_.size() || SlotOf(key).key != key) return;
  Work dropped = Release(key);
  CompactIfMostlyStale();
}

bool EventQueue::Earlier(const Element& a, const Element& b) {
  // Both halves are never negative, so one 128-bit comparison orders them without a branch.
  __extension__ using Wide = unsigned __int128;
  return (Wide{static_cast<uint64_t>(a.time)} << 64 | a.key) <
         (Wide{static_cast<uint64_t>(b.time)} << 64 | b.key);
}

void EventQueue::Push(Element element) {
  size_t hole = heap_.size();
  heap_.push_back(element);
  while (hole > 0) {
    const size_t parent = (hole - 1) / kArity;
    if (!Earlier(element, heap_[parent])) break;
    heap_[hole] = heap_[parent];
    hole = parent;
  }
  heap_[hole] = element;
}

void EventQueue::SiftDown(size_t hole, Element element) {
  Element* const heap = heap_.data();
  const size_t size = heap_.size();
  for (;;) {
    const size_t first = hole * kArity + 1;
    if (first >= size) break;
    size_t best = first;
    const size_t last = std::min(first + kArity, size);
    for (size_t child = first + 1; child < last; ++child) {
      if (Earlier(heap[child], heap[best])) best = child;
    }
    if (!Earlier(heap[best], element)) break;
    heap[hole] = heap[best];
    hole = best;
  }
  heap[hole] = element;
}

const EventQueue::Element* EventQueue::First() const {
  const Element* top = heap_.empty() ? nullptr : heap_.data();
  if (next_due_ == due_.size()) return top;
  const Element* due = &due_[next_due_];
  return top == nullptr || Earlier(*due, *top) ? due : top;
}

void EventQueue::Remove(const Element* first) {
  if (first == heap_.data()) {
    const Element last = heap_.back();
    heap_.pop_back();
    if (!heap_.empty()) SiftDown(0, last);
  } else if (++next_due_ == due_.size()) {
    due_.clear();
    next_due_ = 0;
  }
}

void EventQueue::CompactIfMostlyStale() {
  if (heap_.size() < kCompactMin || heap_.size() < 2 * live_) return;
  std::erase_if(heap_, [this](const Element& e) { return SlotOf(e.key).key != e.key; });
  for (size_t i = heap_.size() / kArity + 1; i-- > 0;) {
    if (i < heap_.size()) SiftDown(i, heap_[i]);
  }
}

const EventQueue::Element* EventQueue::Settle() {
  while (const Element* first = First()) {
    const Slot& slot = SlotOf(first->key);
    if (slot.key == first->key) [[likely]] {
      Actor& actor = actors_[slot.actor.value()];
      if (!actor.paused && first->time > actor.busy_until.ns) [[likely]] {
        return timed_.empty() ? first : PreferDeferred(first);
      }
      actor.deferred.insert(std::ranges::upper_bound(actor.deferred, *first, Earlier), *first);
    }
    Remove(first);
  }
  return PreferDeferred(nullptr);
}

const EventQueue::Element* EventQueue::PreferDeferred(const Element* first) {
  for (const ActorId id : timed_) {
    Actor& actor = actors_[id.value()];
    if (actor.paused || (first != nullptr && first->time <= actor.busy_until.ns)) continue;
    std::deque<Element>& deferred = actor.deferred;
    while (!deferred.empty() && SlotOf(deferred.front().key).key != deferred.front().key)
      deferred.pop_front();
    if (deferred.empty()) continue;
    next_deferred_ = {actor.busy_until.ns, deferred.front().key};
    first = &next_deferred_;
  }
  return first;
}

void EventQueue::Dispatch(const Element* first) {
  Element element = *first;
  now_.ns = std::max(now_.ns, element.time);
  const Slot& slot = SlotOf(element.key);
  Actor& actor = actors_[slot.actor.value()];
  if (first == &next_deferred_) [[unlikely]] {
    element = actor.deferred.front();
    actor.deferred.pop_front();
  } else {
    Remove(first);
  }
  waited_ = now_ - Instant{element.time};
  running_slowness_ = actor.slowness;
  meter_ = {};
  hash_->MixEvent(now_, slot.kind, slot.actor);
  running_ = slot.actor;
  ++dispatched_;
  if (records_ != nullptr) [[unlikely]] {
    records_->push_back(RecordOf(slot, now_));
  }
  Work work = Release(element.key);
  std::move(work)();
  if (running_slowness_ == 0) return;
  actors_[running_.value()].busy_until = now_ + Elapsed();
  running_slowness_ = 0;
}

void EventQueue::RecordInto(std::vector<EventRecord>* records) {
  records_ = records;
  if (records != nullptr) records->resize(dispatched_ + 1);
}

EventRecord EventQueue::RecordOf(const Slot& slot, Instant time) const {
  const auto after_cause = std::ranges::lower_bound(*records_, slot.key >> kSlotBits, {},
                                                    &EventRecord::scheduled_before);
  return {time, static_cast<uint64_t>(after_cause - records_->begin() - 1), slot.actor, slot.kind,
          sequence_};
}

std::vector<EventRecord> EventQueue::PendingTimers() const {
  std::vector<Element> waiting = heap_;
  for (const Actor& actor : actors_)
    waiting.insert(waiting.end(), actor.deferred.begin(), actor.deferred.end());
  std::ranges::sort(waiting, Earlier);
  std::vector<EventRecord> timers;
  for (const Element& element : waiting) {
    const Slot& slot = slots_[element.key & kSlotMask];
    if (slot.key == element.key && slot.kind == EventKind::kTimer)
      timers.push_back(RecordOf(slot, Instant{element.time}));
  }
  return timers;
}

bool EventQueue::RunOne() {
  const Element* first = Settle();
  if (first == nullptr) return false;
  Dispatch(first);
  return true;
}

bool EventQueue::RunOneBefore(Instant deadline) {
  const Element* first = Settle();
  if (first == nullptr || first->time > deadline.ns) return false;
  Dispatch(first);
  return true;
}

uint64_t EventQueue::RunUntil(Instant deadline) {
  const uint64_t before = dispatched_;
  stop_ = false;
  while (!stop_ && RunOneBefore(deadline)) {
  }
  if (!stop_) now_ = std::max(now_, deadline);
  return dispatched_ - before;
}

std::optional<Instant> EventQueue::NextTime() {
  const Element* first = Settle();
  if (first == nullptr) return std::nullopt;
  return std::max(now_, Instant{first->time});
}

}  // namespace paxsim
