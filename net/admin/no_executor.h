// An Executor that drops all work, for stores and engines that are never started.
#ifndef PAXOSSTORE_NET_ADMIN_NO_EXECUTOR_H_
#define PAXOSSTORE_NET_ADMIN_NO_EXECUTOR_H_

#include "core/runtime/runtime.h"

namespace paxosstore::admin {

class NoExecutor : public Executor {
 public:
  void Post(Work) override {}
  TimerId After(Duration, Work) override { return TimerId(1); }
  void Cancel(TimerId) override {}
};

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_NO_EXECUTOR_H_
