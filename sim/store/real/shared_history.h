// A thread-safe wrapper of History, for runs in which each client has its own thread.
#ifndef PAXOSSTORE_SIM_STORE_REAL_SHARED_HISTORY_H_
#define PAXOSSTORE_SIM_STORE_REAL_SHARED_HISTORY_H_

#include <cstdint>
#include <mutex>
#include <utility>

#include "sim/store/history/history.h"
#include "sim/store/real/stopwatch.h"

namespace paxosstore::paxsim::real {

class SharedHistory {
 public:
  using Handle = sim::History::Handle;

  explicit SharedHistory(uint32_t objects) : history_(objects) {}

  // Returns an unused client id. A client takes a new id after each request of unknown outcome.
  ClientId NewName() {
    const std::lock_guard lock(mutex_);
    return ClientId(++names_);
  }
  Handle Start(uint32_t object, ClientId client, uint64_t sequence, model::Command command) {
    const std::lock_guard lock(mutex_);
    return history_.Start(object, client, sequence, {std::move(command)}, clock_.now());
  }
  void EndOk(Handle handle, model::Reply reply) {
    const std::lock_guard lock(mutex_);
    history_.EndOk(handle, {std::move(reply)}, EntryId(), clock_.now());
  }
  // Ends an operation that got no successful answer. `fate` is kUnknown or kNotDone.
  void EndWithout(Handle handle, sim::Fate fate) {
    const std::lock_guard lock(mutex_);
    fate == sim::Fate::kUnknown ? history_.EndUnknown(handle, clock_.now())
                                : history_.EndNotDone(handle, clock_.now());
  }
  const Stopwatch& clock() const { return clock_; }
  // Returns the underlying history, without locking. REQUIRES: no client is running.
  const sim::History& whole() const { return history_; }

 private:
  const Stopwatch clock_;
  std::mutex mutex_;
  sim::History history_;
  uint64_t names_ = 0;
};

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_SHARED_HISTORY_H_
