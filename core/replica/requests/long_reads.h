// Reads of so many elements that everybody else would have to wait. Each sees its object as of one
// moment, and is evaluated in pieces. Between them the shard does what else there is to do, also to
// the same object.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_LONG_READS_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_LONG_READS_H_

#include <deque>
#include <memory>

#include "core/base/fiber.h"
#include "core/replica/objects.h"
#include "core/replica/requests/request_queue.h"

namespace paxosstore {

class LongReads {
 public:
  LongReads(ShardCore* core, Objects* objects, RequestQueue* queue);
  ~LongReads();

  // REQUIRES: the object's newest entry is decoded and unchanged, and the engine has it.
  void Start(const Object& object, OpPtr op);
  void RefuseAll(const std::string& reason);
  // Of the read with this Request::passed_on.
  enum class State : uint8_t { kUnknown, kWaits, kBegun };
  State StateOf(uint64_t passed_on) const;
  bool empty() const { return reads_.empty(); }

 private:
  class Read;

  void Schedule();
  void Step();
  void Finish(Read& read);

  ShardCore* core_;
  Objects* objects_;
  RequestQueue* queue_;
  std::deque<std::unique_ptr<Read>> reads_;
  FiberStackPtr spare_stack_;  // of the last one, for the next
  bool posted_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_LONG_READS_H_
