// Keeps requests until their object is ready for them, and results until the end of the turn.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_REQUEST_QUEUE_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_REQUEST_QUEUE_H_

#include <cstdint>
#include <string>
#include <vector>

#include "core/replica/group/members.h"
#include "core/replica/object.h"
#include "core/replica/shard_core.h"

namespace paxosstore {

class RequestQueue {
 public:
  RequestQueue(ShardCore* core, const Members* members) : core_(core), members_(members) {}

  // The requests of one turn of the loop are processed together at its end. So requests that arrive
  // together are merged.
  void Add(Object& object, OpPtr op);
  void LookAgain(Object& object);
  // Puts requests back to the front, in their order, because another value was chosen at their
  // entry. A request that was answered as unknown in the meantime did not happen and is not tried
  // again.
  void PutBack(Object& object, std::vector<OpPtr> ops);

  void Finish(OpPtr op, Result result);
  void Refuse(OpPtr op, Outcome outcome, std::string reason);
  // Refuses a request that was never added. Also works after the shard has failed.
  void RefuseLater(ResultFn done, std::string reason);
  // Answers the client. The request itself may still continue. REQUIRES: it was not answered yet;
  // while it is proposed, its outcome is unknown.
  void Answer(Op& op, Result result);
  void Answer(ResultFn done, Result result) {
    finished_.push_back({std::move(done), std::move(result)});
  }
  // Call this at the end of a turn.
  void HandOutResults();

  // See Shard::Token.
  uint64_t Token() const;

  uint64_t size() const { return size_; }
  bool LooksAgain() const { return !dirty_.empty(); }
  void ForgetAll() { dirty_.clear(); }  // the store has failed

 private:
  void AdvanceDirty();

  struct Finished {
    ResultFn done;
    Result result;
  };
  ShardCore* core_;
  const Members* members_;
  uint64_t size_ = 0;
  std::vector<Object*> dirty_;
  bool posted_ = false;
  std::vector<Finished> finished_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_REQUEST_QUEUE_H_
