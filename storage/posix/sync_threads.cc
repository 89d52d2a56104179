#include "storage/posix/sync_threads.h"

#include <unistd.h>

#include <utility>

namespace paxosstore::storage {

absl::Status SyncTarget::SyncNow() {
  if (!failure_.ok()) return failure_;
  const bool file = kind_ == Kind::kFile;
  const int result =
      RetryInterrupted([&] { return file ? fdatasync(fd_.get()) : fsync(fd_.get()); });
  if (result != 0) failure_ = PosixError(path_, file ? "fdatasync" : "fsync", errno);
  return failure_;
}

SyncThreads::SyncThreads(Executor* executor) : executor_(executor) {
  sem_init(&wake_, /*pshared=*/0, /*value=*/0);
  for (std::thread& thread : threads_) thread = std::thread([this] { Run(); });
}

SyncThreads::~SyncThreads() {
  {
    const std::lock_guard lock(mutex_);
    stop_ = true;
  }
  for (size_t i = 0; i < kThreads; ++i) sem_post(&wake_);
  for (std::thread& thread : threads_) thread.join();
  sem_destroy(&wake_);
}

void SyncThreads::Sync(const std::shared_ptr<SyncTarget>& target, Done done) {
  target->waiting_.push_back(std::move(done));
  {
    const std::lock_guard lock(mutex_);
    ++target->requested_;
    if (std::exchange(target->scheduled_, true)) return;
    queue_.push_back(target);
  }
  sem_post(&wake_);
}

void SyncThreads::Run() {
  for (bool requeued = false;;) {
    // A thread that has put its target back into the queue takes the next one without waiting.
    if (!requeued) RetryInterrupted([this] { return sem_wait(&wake_); });
    std::unique_lock lock(mutex_);
    if (stop_) return;
    const std::shared_ptr<SyncTarget> target = std::move(queue_.front());
    queue_.pop_front();
    const size_t count = std::exchange(target->requested_, 0);
    lock.unlock();
    absl::Status status = target->SyncNow();
    executor_->Post(
        [target, count, status = std::move(status)] { Complete(target.get(), count, status); });
    lock.lock();
    requeued = target->scheduled_ = target->requested_ > 0;
    if (requeued) queue_.push_back(target);
  }
}

void SyncThreads::Complete(SyncTarget* target, size_t count, const absl::Status& status) {
  // A completion may close the file: then the others are gone.
  for (size_t i = 0; i < count && !target->waiting_.empty(); ++i) {
    Done done = std::move(target->waiting_.front());
    target->waiting_.pop_front();
    std::move(done)(status);
  }
}

}  // namespace paxosstore::storage
