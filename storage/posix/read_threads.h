// The threads that wait for reads from the device, so that the shard's loop does not. They share no
// queue or lock with the threads that sync. A thread starts only when all others are busy, so a
// shard whose data is in the page cache has none.
#ifndef PAXOSSTORE_STORAGE_POSIX_READ_THREADS_H_
#define PAXOSSTORE_STORAGE_POSIX_READ_THREADS_H_

#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/runtime/runtime.h"

namespace paxosstore::storage {

class ReadThreads {
 public:
  // A job runs on one of the threads, and returns its completion, which runs on the executor.
  using Job = absl::AnyInvocable<Work() &&>;

  explicit ReadThreads(Executor* executor) : executor_(executor) {}
  // Waits for the jobs in progress and drops the others.
  ~ReadThreads();
  ReadThreads(const ReadThreads&) = delete;
  ReadThreads& operator=(const ReadThreads&) = delete;

  // Call it on the loop's thread.
  void Add(Job job);

 private:
  // A solid-state disk reaches its throughput only with many reads at a time.
  static constexpr size_t kThreadsMax = 16;

  void Run();

  Executor* const executor_;
  std::mutex mutex_;
  std::condition_variable wake_;
  bool stop_ = false;      // guarded by mutex_
  size_t running_ = 0;     // guarded by mutex_
  std::deque<Job> queue_;  // guarded by mutex_
  std::vector<std::thread> threads_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_POSIX_READ_THREADS_H_
