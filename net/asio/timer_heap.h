// Delayed work in the order of (time, order of the calls), for one thread. Cancelling is O(1): the
// element in the heap becomes invalid and is removed later.
#ifndef PAXOSSTORE_NET_ASIO_TIMER_HEAP_H_
#define PAXOSSTORE_NET_ASIO_TIMER_HEAP_H_

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "core/runtime/executor.h"
#include "core/runtime/time.h"

namespace paxosstore::net {

class TimerHeap {
 public:
  TimerId Add(Instant at, Work work);
  // Cancels the timer `id` and destroys its callback. Does nothing if the id is zero or unknown, or
  // if TakeDue has already returned the callback.
  void Cancel(TimerId id);
  // Returns the time at which the earliest timer is due, or nullopt if there are no timers.
  std::optional<Instant> Earliest();
  // Removes and returns the earliest timer's work if its time is at most `now`.
  std::optional<Work> TakeDue(Instant now);
  // Returns the number of pending timers: those neither cancelled nor returned by TakeDue.
  size_t size() const { return live_; }

 private:
  struct Element {
    int64_t time;
    // The timer's id: its sequence number << kSlotBits | its index in `slots_`.
    uint64_t key;
  };
  struct Slot {
    Work work;
    // The id of the timer that occupies this slot, or 0 if the slot is free.
    uint64_t key = 0;
  };
  static constexpr int kSlotBits = 24;
  static constexpr uint64_t kSlotMask = (uint64_t{1} << kSlotBits) - 1;

  static bool Later(const Element& a, const Element& b);
  bool Stale(const Element& e) const { return slots_[e.key & kSlotMask].key != e.key; }
  Work Release(uint64_t key);
  void DropStale();
  void CompactIfMostlyStale();

  uint64_t sequence_ = 0;
  size_t live_ = 0;
  std::vector<Element> heap_;
  std::vector<Slot> slots_;
  std::vector<uint32_t> free_slots_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_ASIO_TIMER_HEAP_H_
