// The objects whose storage engine data is being copied from other replicas, and those that are
// queued for such a copy. Together they are all the objects whose data is known to be behind at
// this replica.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_OPEN_COPIES_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_OPEN_COPIES_H_

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "absl/container/btree_set.h"
#include "core/base/check.h"
#include "core/base/threshold.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/objects/object.h"

namespace paxosstore {

class OpenCopies {
 public:
  // Creates an empty set of copies. `may_go_on` is called when a queued object could start to be
  // copied from other replicas. It must only schedule that work, and not start the copy itself.
  OpenCopies(ShardCore* core, std::function<void()> may_go_on)
      : core_(core), may_go_on_(std::move(may_go_on)) {}

  void Begin(Object& object, Copying copying) {
    CHECK(!object.IsCopying());
    object.engine.copying.emplace(std::move(copying));
    waiting_.erase(object.name);
    waiting_empty_.erase(object.name);
    ++count_;
    list_.push_back(object);
  }
  void End(Object& object) {
    CHECK(object.IsCopying());
    object.engine.copying.reset();
    --count_;
    Unlink<CopyTag>(object);
    core_->scheduler->Reschedule(object);
    if (HasNext()) may_go_on_();
  }
  // Queues the object to be copied from other replicas once fewer than ShardOptions::copies_max
  // copies are running. REQUIRES: the object is not being copied.
  void Enqueue(const std::string& name) {
    waiting_.insert(name);
    if (IsEmpty(name)) waiting_empty_.insert(name);
    if (HasNext()) may_go_on_();
  }
  // Returns whether the object is being copied from other replicas, or is queued for it.
  bool Contains(const Object& object) const {
    return object.IsCopying() || waiting_.contains(object.name);
  }
  bool HasNext() const { return HasRoom() && !waiting_.empty(); }
  std::string TakeNext() {
    CHECK(!waiting_.empty());
    waiting_empty_.erase(*waiting_.begin());
    return std::move(waiting_.extract(waiting_.begin()).value());
  }
  // Returns the number of objects that are being copied from other replicas, or are queued for it.
  uint64_t lacking() const { return count_ + waiting_.size(); }
  // Returns whether the storage engine has no version at all of one of those objects.
  bool LacksWholeObject() const;
  // Returns the names for ShardStats::lacking_elements.
  std::vector<std::string> FirstNames() const;
  // Returns whether another background copy (one that no request waits for) may start.
  bool HasRoom() const { return !CROSSES(kRunningCopies, count_ >= core_->options.copies_max); }
  ObjectList<CopyTag>& list() { return list_; }

  // Checks that `count_` equals the number of objects being copied, and that none of them is also
  // queued.
  void CheckInvariants() const;

 private:
  bool IsEmpty(const std::string& name) const;

  ShardCore* core_;
  std::function<void()> may_go_on_;
  ObjectList<CopyTag> list_;
  absl::btree_set<std::string> waiting_;
  // The part of `waiting_` of which the storage engine had no version when it was queued.
  absl::btree_set<std::string> waiting_empty_;
  uint32_t count_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_OPEN_COPIES_H_
