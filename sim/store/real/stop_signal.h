// Signals all threads of a run to stop, and wakes those that sleep.
#ifndef PAXOSSTORE_SIM_STORE_REAL_STOP_SIGNAL_H_
#define PAXOSSTORE_SIM_STORE_REAL_STOP_SIGNAL_H_

#include <chrono>
#include <condition_variable>
#include <mutex>

#include "core/runtime/time.h"

namespace paxosstore::paxsim::real {

class StopSignal {
 public:
  void Give() {
    {
      const std::lock_guard lock(mutex_);
      given_ = true;
    }
    changed_.notify_all();
  }
  // Sleeps for `length` and returns true. Returns false at once if Give is or has been called.
  bool Sleep(Duration length) const {
    std::unique_lock lock(mutex_);
    return !changed_.wait_for(lock, std::chrono::nanoseconds(length.ns), [this] { return given_; });
  }

 private:
  mutable std::mutex mutex_;
  mutable std::condition_variable changed_;
  bool given_ = false;
};

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_STOP_SIGNAL_H_
