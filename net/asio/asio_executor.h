// The event loop of a real process: an EventLoop over a Boost.Asio io_context that runs on one
// thread.
//
// The completions of its streams run between pieces of posted work. Any thread may call Post and
// Stop (the disk's I/O thread answers through Post). Call After, Cancel and the destructor only on
// the loop's thread, or while the loop is not running.
//
// Work that one loop posts to another is handed over in a batch, before the posting loop polls its
// sockets or after it has read them. Otherwise each request would wake the other thread. So a loop
// must not block on work that it has posted, and order is preserved only within each pair of loops.
//
// A timer costs a heap insertion. The earliest timer limits the wait for the sockets, and only its
// last millisecond is measured by a steady_timer. So a timer that is cancelled before then needs no
// system call.
#ifndef PAXOSSTORE_NET_ASIO_ASIO_EXECUTOR_H_
#define PAXOSSTORE_NET_ASIO_ASIO_EXECUTOR_H_

#include <atomic>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "core/runtime/runtime.h"
#include "core/runtime/system.h"
#include "net/asio/asio_streams.h"

namespace paxosstore::net {

// A lock-free queue of the work that other threads post to a loop. Batches ("parcels") are pushed
// onto a stack, and the loop takes the whole stack at once.
class Mailbox {
 public:
  Mailbox() = default;
  // Destroys any queued work without running it.
  ~Mailbox();
  Mailbox(const Mailbox&) = delete;
  Mailbox& operator=(const Mailbox&) = delete;

  // Adds a batch of work to the queue. Any thread may call Put and empty.
  void Put(std::vector<Work> work);
  bool empty() const { return newest_ == nullptr; }
  // Moves all queued work to the end of `taken`, in the order in which it was added.
  void TakeAll(std::vector<Work>* taken);

 private:
  struct Parcel {
    std::vector<Work> work;
    Parcel* next;
  };
  std::atomic<Parcel*> newest_ = nullptr;
};

// Delayed work in the order of (time, order of the calls), for one thread. Cancelling is O(1): the
// element in the heap becomes invalid and is removed later.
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

class AsioExecutor final : public EventLoop {
 public:
  AsioExecutor();
  ~AsioExecutor() override;
  AsioExecutor(const AsioExecutor&) = delete;
  AsioExecutor& operator=(const AsioExecutor&) = delete;

  // Queues `work` to run on the event loop. May be called from any thread, and needs no lock and no
  // system call while the loop is awake.
  void Post(Work work) override;
  TimerId After(Duration delay, Work work) override;
  void Cancel(TimerId timer) override;

  void Run() override;
  void Stop() override;
  AsioStreams& streams() override { return streams_; }

  // Returns the io_context that polls the sockets and signals. Only one thread runs it.
  boost::asio::io_context& context() { return context_; }

 private:
  bool HasReadyWork() const;
  void Receive(std::vector<Work> work);
  void HandOver();
  void RunPosted();
  void RunDueTimers();
  void ArmTimer(Instant at);
  // Waits for a handler of Asio and runs it. Returns false if a timer is nearly due before that.
  bool RunOneHandler(Instant now);
  // Sleeps until there may be work. Returns false if a timeout or a Post ended the sleep. Polling
  // the sockets again would then be a wasted system call.
  bool Sleep(Instant now);
  void WaitForSockets();

  std::atomic<bool> sleeps_ = false, stop_ = false;
  Mailbox mailbox_;

  // Posted work that will run in the next batch. Only the loop's thread uses this field and those
  // below it.
  std::vector<Work> posted_;
  // The batch of work that is being run. The items from index `next_running_` on have not run yet.
  std::vector<Work> running_;
  size_t next_running_ = 0;
  // Work that this loop has posted to other loops but not handed over yet, by target loop.
  std::vector<std::pair<AsioExecutor*, std::vector<Work>>> for_others_;
  Instant polled_at_;
  TimerHeap timers_;
  bool armed_ = false;
  Instant armed_for_;

  // The Asio context that polls the sockets. It is destroyed before the fields above, because its
  // waiting handlers may own objects that call this executor.
  boost::asio::io_context context_;
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> guard_;
  boost::asio::steady_timer timer_;
  AsioStreams streams_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_ASIO_ASIO_EXECUTOR_H_
