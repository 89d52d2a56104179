// Delays the retry of a write that has found the disk full. The retry runs after a fixed time, or
// as soon as the disk is known to have space again, because clients may be waiting for the write.
#ifndef PAXOSSTORE_STORAGE_LOG_ROOM_WAIT_H_
#define PAXOSSTORE_STORAGE_LOG_ROOM_WAIT_H_

#include <utility>

#include "core/runtime/runtime.h"
#include "storage/log/alive.h"

namespace paxosstore::storage {

class RoomWait {
 public:
  explicit RoomWait(Executor* executor) : executor_(executor) {}

  // Runs `retry` after `delay` at the latest. It replaces a retry that is still waiting.
  void Begin(Duration delay, Work retry) {
    if (retry_ != nullptr) executor_->Cancel(timer_);
    retry_ = std::move(retry);
    timer_ = executor_->After(delay, alive_.Guard([this] { std::exchange(retry_, nullptr)(); }));
  }
  // Runs the waiting retry, if there is one, without further delay but not inside this call.
  void End() {
    if (retry_ == nullptr) return;
    executor_->Cancel(timer_);
    Begin(Duration(), std::exchange(retry_, nullptr));
  }

 private:
  Executor* const executor_;
  Work retry_;
  TimerId timer_;
  Alive alive_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_ROOM_WAIT_H_
