// The objects whose elements are being copied from other replicas, and those that wait for their
// turn. Together they are all of which this replica knows that it lacks elements.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_OPEN_COPIES_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_OPEN_COPIES_H_

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "absl/container/btree_set.h"
#include "core/replica/object.h"
#include "core/replica/shard_core.h"

namespace paxosstore {

class OpenCopies {
 public:
  // `may_go_on` is called when some object waits and there is room. It may only schedule.
  OpenCopies(ShardCore* core, std::function<void()> may_go_on)
      : core_(core), may_go_on_(std::move(may_go_on)) {}

  void Begin(Object& object, Copying copying) {
    object.copying.emplace(std::move(copying));
    waiting_.erase(object.name);
    ++count_;
    list_.push_back(object);
  }
  void End(Object& object) {
    object.copying.reset();
    --count_;
    Unlink<CopyTag>(object);
    core_->events->LookAgain(object);
    if (HasNext()) may_go_on_();
  }
  // REQUIRES: it is not being copied.
  void Enqueue(const std::string& name) {
    waiting_.insert(name);
    if (HasNext()) may_go_on_();
  }
  bool HasNext() const { return HasRoom() && !waiting_.empty(); }
  std::string TakeNext() { return std::move(waiting_.extract(waiting_.begin()).value()); }
  uint64_t lacking() const { return count_ + waiting_.size(); }
  // Whether another copy may start that no request waits for.
  bool HasRoom() const { return count_ < core_->options.copies_max; }
  ObjectList<CopyTag>& list() { return list_; }

 private:
  ShardCore* core_;
  std::function<void()> may_go_on_;
  ObjectList<CopyTag> list_;
  absl::btree_set<std::string> waiting_;
  uint32_t count_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_OPEN_COPIES_H_
