// Evaluates commands on an object's newest chosen state, which it decodes in memory. Changes that
// are not proposed are undone.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_EVALUATOR_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_EVALUATOR_H_

#include <vector>

#include "core/replica/objects.h"
#include "core/replica/requests/request_queue.h"

namespace paxosstore {

// The reason why a request expires if the object's window may have dropped an earlier attempt.
inline constexpr char kRequestForgotten[] = "the object has forgotten requests as old as this one";

class Evaluator {
 public:
  Evaluator(ShardCore* core, Objects* objects, RequestQueue* queue)
      : core_(core), objects_(objects), queue_(queue) {}

  // Sets `state` and `window` of the object to those of the newest chosen entry. False if the store
  // has failed.
  bool Decode(Object& object);
  // Resets the elements to those of the newest chosen entry.
  static void ForgetChanges(Object& object);
  // Runs the request on the object's state; true if that changed it. A long read fails, so that
  // somebody who can wait evaluates it: then ReadsTooMuch is true. Adds to `grown` about the bytes
  // by which the state has grown.
  bool Run(Object& object, const Op& op, std::vector<model::Reply>& replies,
           uint64_t* grown = nullptr);
  static bool ReadsTooMuch(const Object& object);
  static bool RunCommands(const Request& request, model::ObjectState& state,
                          ElementOverlay& elements, std::vector<model::Reply>& replies,
                          uint64_t* grown = nullptr);
  // The answer if the elements gave up. The state has to be discarded then.
  static Result TooMuchMade();
  // A request that already took effect gets its first answer. If nobody knows any more whether it
  // did, it expires. False if the request has to be evaluated.
  bool AnswerRepeated(Object& object, OpPtr& op);
  // Call this when an entry was chosen. Advances RequestId::since of the queued requests that have
  // not taken effect, so that they do not expire while they wait for a busy object.
  // REQUIRES: there is no batch.
  void KeepQueueCurrent(Object& object);
  // Whether a key that the request watches has changed in a way that cannot be undone.
  static bool IsOutdated(const Object& object, const Request& request);

 private:
  ShardCore* core_;
  Objects* objects_;
  RequestQueue* queue_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_EVALUATOR_H_
