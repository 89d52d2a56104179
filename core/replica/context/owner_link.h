// The interface through which a replica sends requests to the owner of a contended object
// (core/replica/requests/delegation.h). The node's router implements it with its forwarder.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_OWNER_LINK_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_OWNER_LINK_H_

#include <cstdint>

#include "core/messages/request.h"

namespace paxosstore {

class OwnerLink {
 public:
  // Sends `request` to `owner` only, without a timeout, and returns a number that identifies this
  // call. `done` never runs inside the call. If it gets kRefused or kExpired, the call has had no
  // effect and never will. REQUIRES: a write has a request id.
  virtual uint64_t Delegate(NodeId owner, Request request, ResultFn done) = 0;
  // Drops the callback of an unanswered call. Its request may still take effect.
  virtual void Abandon(uint64_t call) = 0;
  // Returns whether a large answer to the call is being fetched.
  virtual bool IsFetching(uint64_t call) const = 0;

 protected:
  ~OwnerLink() = default;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_OWNER_LINK_H_
