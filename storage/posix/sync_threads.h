// The threads that wait for the device, so that the shard's loop does not.
//
// There are two, so that syncs of the log do not wait for the sync of a large file that is being
// prepared. Syncs of one file never run in parallel: the next sync answers all requests that arrive
// while one is in progress.
#ifndef PAXOSSTORE_STORAGE_POSIX_SYNC_THREADS_H_
#define PAXOSSTORE_STORAGE_POSIX_SYNC_THREADS_H_

#include <semaphore.h>

#include <array>
#include <deque>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "storage/posix/posix_error.h"

namespace paxosstore::storage {

// What is synced: an open file or the folder. Shared by its owner on the loop, the threads, and
// completions that are on their way back.
class SyncTarget {
 public:
  enum class Kind { kFile, kFolder };
  SyncTarget(FileDescriptor fd, std::string path, Kind kind)
      : fd_(std::move(fd)), path_(std::move(path)), kind_(kind) {}

  int fd() const { return fd_.get(); }
  const std::string& path() const { return path_; }

 private:
  friend class SyncThreads;

  absl::Status SyncNow();

  const FileDescriptor fd_;
  const std::string path_;
  const Kind kind_;

  // Used only by the loop's thread. A completion may hold anything, so the threads never touch it.
  std::deque<Done> waiting_;

  // Guarded by SyncThreads::mutex_.
  size_t requested_ = 0;    // requested but not begun
  bool scheduled_ = false;  // in the queue, or a thread is syncing it

  // Used only by the thread that syncs the target. A failed sync has lost pages, so no later sync
  // can be trusted.
  absl::Status failure_;
};

class SyncThreads {
 public:
  // Completions go through executor->Post, which these threads call.
  explicit SyncThreads(Executor* executor);
  // Waits for syncs in progress and drops the others.
  ~SyncThreads();
  SyncThreads(const SyncThreads&) = delete;
  SyncThreads& operator=(const SyncThreads&) = delete;

  // Call it on the loop's thread.
  void Sync(const std::shared_ptr<SyncTarget>& target, Done done);
  // Call it on the loop's thread. Drops outstanding completions without running them.
  static void Abandon(SyncTarget* target) { target->waiting_.clear(); }

 private:
  static constexpr size_t kThreads = 2;

  void Run();
  static void Complete(SyncTarget* target, size_t count, const absl::Status& status);

  Executor* const executor_;
  std::mutex mutex_;
  // Posted for each target that Sync queues. A condition variable would cost one more system call
  // for each sync, and the std::counting_semaphore of GCC 12 yields before it sleeps.
  sem_t wake_;
  bool stop_ = false;                              // guarded by mutex_
  std::deque<std::shared_ptr<SyncTarget>> queue_;  // guarded by mutex_
  std::array<std::thread, kThreads> threads_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_POSIX_SYNC_THREADS_H_
