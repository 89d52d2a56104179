#include "core/base/slice_queue.h"

#include "core/base/threshold.h"

namespace paxosstore {
namespace {

// The pause between two slices lets short requests finish without waiting for the next slice.
constexpr paxsim::Duration kBetweenSlices = paxsim::Microseconds(20);
// At most this many jobs take turns. Further ones wait, because each job keeps its partial result
// in memory.
constexpr auto kTakeTurns = THRESHOLD(kLongReads, size_t{4});

}  // namespace

void SliceQueue::Add(Job job) {
  jobs_.push_back(std::move(job));
  Schedule();
}

void SliceQueue::Schedule() {
  if (scheduled_ != nullptr || jobs_.empty()) return;
  scheduled_ = std::make_shared<bool>();
  after_(kBetweenSlices, [this, watch = std::weak_ptr(scheduled_)] {
    if (!watch.expired()) RunNext();
  });
}

void SliceQueue::RunNext() {
  Job job = std::move(jobs_.front());
  jobs_.pop_front();
  if (job()) {
    const size_t place = kTakeTurns.Cap(jobs_.size() + 1) - 1;
    jobs_.insert(jobs_.begin() + static_cast<ptrdiff_t>(place), std::move(job));
  }
  scheduled_.reset();
  Schedule();
}

}  // namespace paxosstore
