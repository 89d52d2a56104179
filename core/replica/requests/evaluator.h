// Evaluates commands on an object's newest chosen state, which it decodes in memory. Changes that
// are not proposed are undone.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_EVALUATOR_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_EVALUATOR_H_

#include <vector>

#include "core/replica/objects/objects.h"
#include "core/replica/requests/hash_converter.h"
#include "core/replica/requests/request_queue.h"

namespace paxosstore {

// The error text for a request that is older than the object's record of recent request ids, so
// that it is unknown whether an earlier attempt took effect.
inline constexpr char kRequestForgotten[] = "the object has forgotten requests as old as this one";
// The reason of a request that has expired because its token is from the future.
inline constexpr char kTokenAhead[] = "the request's token is ahead of the cluster's time";

// Returns whether a request's `token` is too far ahead of the cluster's time `now` to be accepted.
bool IsFromFuture(uint64_t token, uint64_t now, const RequestWindow& window);

class Evaluator {
 public:
  Evaluator(ShardCore* core, Objects* objects, RequestQueue* queue, HashConverter* converter)
      : core_(core), objects_(objects), queue_(queue), converter_(converter) {}

  // Decodes the object's newest chosen log entry into `object.decoded.state` (its keys) and
  // `object.decoded.window` (its recent request ids, for deduplication). Returns false, and fails
  // the shard, if the entry is malformed.
  bool Decode(Object& object);
  // Like Decode, for the value that the object's row has proposed.
  bool DecodeProposed(Object& object, const Value& value);
  // Discards the in-memory changes to the object's elements (hash fields, list items and the like),
  // so that they are again those of the newest chosen log entry.
  static void ForgetChanges(Object& object);
  // Runs the request `op` on the object's in-memory state, appends to `replies`, and returns true
  // if the state changed. A request that takes too long is aborted, so that it can be evaluated in
  // slices; TookTooLong is then true. The result of a finished long write is used if it still fits.
  // If `grown` is not null, adds to it the approximate number of bytes by which the state has
  // grown.
  bool Run(Object& object, Op& op, std::vector<model::Reply>& replies, uint64_t* grown = nullptr);
  // Returns whether the last Run was aborted because of its cost or
  // ShardOptions::read_elements_max. The caller must then call Reset.
  static bool TookTooLong(const Object& object);
  // If the last Run failed because the storage engine lacked a resource, such as a file descriptor,
  // refuses `op`, calls Reset and returns true.
  bool RefuseIfUnreadable(Object& object, OpPtr& op);
  // Undoes all changes to the decoded state. REQUIRES: Decode has succeeded for the same entry.
  void Reset(Object& object);
  // Sets `state.next`, which commands need, for the object's pending entry.
  static void DescribeNextEntry(const ShardCore& core, const Object& object,
                                model::ObjectState& state);
  // Records the request's WATCH commands in `state`. Returns whether that has changed it.
  static bool RecordWatches(const Request& request, model::ObjectState& state);
  static bool RunCommands(Op& op, model::ObjectState& state, ElementOverlay& elements,
                          std::vector<model::Reply>& replies, uint64_t* grown = nullptr);
  // Returns the permanent refusal for a request whose writes and replies exceed
  // model::kMadeBytesMax. The caller must then discard the object's in-memory state, which the
  // request has partly changed.
  static Result TooMuchMade();
  // Returns the error for a large read that could not finish on its snapshot, and cannot be retried
  // because it might then see newer data than a request that the client sent after it.
  static Result Overtaken();
  // If `op` is the retry of a large read, and the object has changed since the first try, refuses
  // `op` and returns true. Reads that the client sent later may have returned the older data
  // already.
  bool RefuseIfOvertaken(const Object& object, OpPtr& op);
  // Deduplicates retries by request id. If `op` already took effect, it gets its original answer.
  // If the object can no longer tell whether it did, it ends with Outcome::kExpired. In both cases
  // `op` is consumed and the result is true. Returns false if `op` has to be evaluated.
  bool AnswerRepeated(Object& object, OpPtr& op);
  // Call this when a log entry was chosen. Records in each queued write that has not taken effect
  // that this still holds at the new version (RequestId::since). Otherwise a write that waits for a
  // busy object would become too old for the object's deduplication window, and be rejected.
  // REQUIRES: this replica has no undecided proposal for the object (RequestsPart::batch).
  void KeepQueueCurrent(Object& object);
  // Whether the request is a transaction whose WATCH condition can never hold again: a watched key
  // is compared by its object's version, and the object now has a newer version.
  static bool IsOutdated(const Object& object, const Request& request);

 private:
  bool Decode(Object& object, EntryId entry, const Value& value);
  bool RunOrAbort(Object& object, Op& op, std::vector<model::Reply>& replies, uint64_t* grown);

  ShardCore* core_;
  Objects* objects_;
  RequestQueue* queue_;
  HashConverter* converter_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_EVALUATOR_H_
