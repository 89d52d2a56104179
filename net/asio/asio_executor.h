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
#include <utility>
#include <vector>

#include "core/runtime/event_loop.h"
#include "net/asio/asio_streams.h"
#include "net/asio/mailbox.h"
#include "net/asio/timer_heap.h"

namespace paxosstore::net {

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
