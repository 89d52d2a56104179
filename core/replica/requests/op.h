// Requests that a shard is processing.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_OP_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_OP_H_

#include <cstdint>
#include <memory>
#include <vector>

#include "core/replica/request.h"
#include "core/runtime/time.h"

namespace paxosstore {

// One request in progress.
struct Op {
  Request request;
  ResultFn done;  // null when answered: the request has timed out, but its proposal is still open
  Instant deadline;
  bool expire = false;      // removes the expired keys; has no commands, and no client waits
  bool takes_over = false;  // a read without commands, for membership/takeover.h
  bool writes = false;      // may change the object, so it is proposed at once
  bool proposed = false;    // may have been chosen: nobody knows yet
  // A read of very many elements is evaluated in pieces (long_reads.h). This shows at the first
  // attempt.
  enum class Pieces : uint8_t { kIfLong, kSeveral, kOne } pieces = Pieces::kIfLong;
  // A write that is too large for the state here may not be so for the newest one, or may have been
  // done by another replica. So it is tried alone, and once more after a read.
  enum class TooLarge : uint8_t { kNo, kSuspected, kReading, kOnNewestState };
  TooLarge too_large = TooLarge::kNo;
};
using OpPtr = std::unique_ptr<Op>;

// Commands merged into one proposal. An object has at most one batch: the next one starts when the
// result of this one is known.
struct Batch {
  ProposalId id;
  EntryId entry;  // the entry at which it was proposed; every retry uses the same entry
  std::vector<OpPtr> ops;
  std::vector<std::vector<model::Reply>> replies;  // one list for each op
  uint32_t remembered = 0;                         // client requests that it adds to the window
  uint32_t window = 0;                             // the size limit of the window
  uint64_t made = 0;                               // about the bytes of its changes and replies
  uint64_t bytes = 0;                              // of the proposed value
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_OP_H_
