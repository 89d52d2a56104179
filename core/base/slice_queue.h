// Lets long jobs (slices.h) take turns. Each slice is a task of its own on the executor.
#ifndef PAXOSSTORE_CORE_BASE_SLICE_QUEUE_H_
#define PAXOSSTORE_CORE_BASE_SLICE_QUEUE_H_

#include <paxsim/runtime/time.h>

#include <deque>
#include <functional>
#include <memory>
#include <utility>

namespace paxosstore {

class SliceQueue {
 public:
  // Runs a function after a delay, unless the owner of the queue has stopped.
  using After = std::function<void(paxsim::Duration, std::function<void()>)>;
  // Runs the next slice of a job, and returns whether there are more.
  using Job = std::function<bool()>;

  explicit SliceQueue(After after) : after_(std::move(after)) {}
  SliceQueue(const SliceQueue&) = delete;
  SliceQueue& operator=(const SliceQueue&) = delete;

  // Adds a job. Its first slice does not run inside this call.
  void Add(Job job);
  bool empty() const { return jobs_.empty(); }
  size_t size() const { return jobs_.size(); }

 private:
  void Schedule();
  void RunNext();

  const After after_;
  std::deque<Job> jobs_;
  // Not null while a slice is scheduled. The timer watches it to notice the queue's destruction.
  std::shared_ptr<bool> scheduled_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_SLICE_QUEUE_H_
