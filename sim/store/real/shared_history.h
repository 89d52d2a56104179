// A thread-safe wrapper of History, with the clock of the run.
#ifndef PAXOSSTORE_SIM_STORE_REAL_SHARED_HISTORY_H_
#define PAXOSSTORE_SIM_STORE_REAL_SHARED_HISTORY_H_

#include <algorithm>
#include <cstdint>
#include <mutex>
#include <utility>

#include "sim/store/model/history/history.h"
#include "sim/store/real/stopwatch.h"

namespace paxosstore::sim::real {

class SharedHistory {
 public:
  using Handle = sim::History::Handle;

  explicit SharedHistory(uint32_t objects) : history_(objects) {}

  // Returns an unused client id. A client takes a new id after each request of unknown outcome.
  ClientId NewName() {
    const std::lock_guard lock(mutex_);
    return ClientId(++names_);
  }
  // Makes NewName skip the ids in operations that were recorded through whole().
  void SkipUsedNames() {
    const std::lock_guard lock(mutex_);
    for (uint32_t object = 0; object < history_.objects(); ++object) {
      for (const sim::Operation& operation : history_.of(object))
        names_ = std::max(names_, operation.client.value());
    }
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
  // Returns the underlying history, without locking. REQUIRES: no other thread uses it.
  sim::History& whole() { return history_; }

 private:
  const Stopwatch clock_;
  std::mutex mutex_;
  sim::History history_;
  uint64_t names_ = 0;
};

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_SHARED_HISTORY_H_
