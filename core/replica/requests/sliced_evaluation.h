// Evaluates the commands of one request in slices, on a snapshot of its object. The evaluation has
// its own copies of the request and the state, so it can be dropped between any two slices.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_SLICED_EVALUATION_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_SLICED_EVALUATION_H_

#include <memory>
#include <string>
#include <vector>

#include "core/base/slices.h"
#include "core/replica/context/shard_clock.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/objects/object.h"

namespace paxosstore {

class SlicedEvaluation {
 public:
  // REQUIRES: `object.decoded.state` is that of the newest chosen log entry, without changes, and
  // the storage engine has applied that entry.
  SlicedEvaluation(const ShardCore* core, const ShardClock& clock, const Object& object,
                   const Op& op);

  // Evaluates the next slice. Returns false if it was the last one.
  bool RunSlice() { return task_.RunSlice(); }
  EntryId version() const { return version_; }

  // The remaining methods require that the last slice has been evaluated.

  // Returns whether the request has written or returned too much (model::kMadeBytesMax).
  bool gave_up() const { return elements_.gave_up(); }
  // Returns whether the request has succeeded without changing the object.
  bool has_only_read() const { return elements_.status().ok() && !changed_; }
  // Returns the replies, and sets the key counts of `op`.
  std::vector<model::Reply> TakeReplies(Op& op);
  // Returns whether the evaluation began on the state that `object` has now.
  bool Fits(const Object& object) const;
  // Moves the resulting state, with any error of its elements, into `object.decoded`. Returns
  // whether the request has changed it. REQUIRES: Fits(object).
  bool MoveInto(Object& object);

 private:
  void Run();

  const ShardCore* core_;
  const EntryId version_;
  const uint64_t damaged_before_;  // ShardStats::damaged_elements when the evaluation began.
  Op op_;
  model::ObjectState state_;
  const std::unique_ptr<ElementView> view_;
  ElementOverlay elements_;
  std::vector<model::Reply> replies_;
  std::string effects_;
  bool changed_ = false;
  SlicedTask task_{[this] { Run(); }};
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_SLICED_EVALUATION_H_
