#include "storage/posix/read_threads.h"

#include <algorithm>
#include <utility>

namespace paxosstore::storage {

ReadThreads::~ReadThreads() {
  {
    const std::lock_guard lock(mutex_);
    stop_ = true;
  }
  wake_.notify_all();
  for (std::thread& thread : threads_) thread.join();
}

void ReadThreads::Add(Job job) {
  std::unique_lock lock(mutex_);
  queue_.push_back(std::move(job));
  const size_t wanted = std::min(running_ + queue_.size(), kThreadsMax);
  lock.unlock();
  wake_.notify_one();
  if (threads_.size() < wanted) threads_.emplace_back([this] { Run(); });
}

void ReadThreads::Run() {
  std::unique_lock lock(mutex_);
  for (;;) {
    wake_.wait(lock, [this] { return stop_ || !queue_.empty(); });
    if (stop_) return;
    Job job = std::move(queue_.front());
    queue_.pop_front();
    ++running_;
    lock.unlock();
    executor_->Post(std::move(job)());
    job = nullptr;  // This may close a removed file, which is too slow to do under the lock.
    lock.lock();
    --running_;
  }
}

}  // namespace paxosstore::storage
