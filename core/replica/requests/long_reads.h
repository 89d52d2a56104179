// Evaluates reads that visit so many elements (hash fields, list items and the like) that they
// would delay all other requests. Each read sees a snapshot of its object, and is evaluated in
// short steps. Between the steps the shard does other work, including work on the same object.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_LONG_READS_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_LONG_READS_H_

#include <deque>
#include <memory>

#include "core/replica/objects/objects.h"
#include "core/replica/requests/request_queue.h"

namespace paxosstore {

class LongReads {
 public:
  LongReads(ShardCore* core, const ShardClock* clock, Objects* objects, RequestQueue* queue);
  ~LongReads();

  // Starts to evaluate the read `op` in short steps, on a snapshot of the object.
  // REQUIRES: `object.decoded.state` is that of the newest chosen log entry, without changes, and
  // the storage engine has applied that entry.
  void Start(const Object& object, OpPtr op);
  // Call this before a read is evaluated. An earlier long read of the same connection and object
  // is then not repeated, because the repetition would take effect after `later`.
  void OnLaterRead(const Request& later);
  void RefuseAll(const std::string& reason);
  // The progress of a long read: there is no such read here (kUnknown), it is queued and has not
  // run yet (kWaits), or it is partly evaluated (kBegun).
  enum class State : uint8_t { kUnknown, kWaits, kBegun };
  // Returns the progress of the read that another node has forwarded with this Request::forward_id.
  State StateOf(uint64_t forward_id) const;
  bool empty() const { return reads_.empty(); }

  // Checks that a step is scheduled while a read is unfinished.
  void CheckInvariants() const;

 private:
  struct Read;

  bool RunSlice(const std::shared_ptr<Read>& read);
  void Finish(Read& read);

  ShardCore* core_;
  const ShardClock* clock_;
  Objects* objects_;
  RequestQueue* queue_;
  std::deque<std::shared_ptr<Read>> reads_;
  SliceQueue slices_ = core_->NewSliceQueue();
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_LONG_READS_H_
