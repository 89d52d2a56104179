// Requests that a shard is processing.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_OP_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_OP_H_

#include <cstdint>
#include <memory>
#include <vector>

#include "core/messages/request.h"
#include "core/runtime/time.h"

namespace paxosstore {

// One request in progress.
struct Op {
  Request request;
  // Null once the request is answered. A request that has timed out stays while its proposal is
  // undecided.
  ResultFn done;
  Instant deadline;
  // True for an internal request that removes expired keys. It has no commands and no client.
  bool expire = false;
  // True for an internal read without commands, by which the state transfer after a membership
  // change brings the object up to date.
  bool takes_over = false;
  // True if the request may change the object, so that it is proposed without a read first.
  bool writes = false;
  bool proposed = false;  // was proposed, and the outcome is not known yet
  // How a read is evaluated. kIfLong: in one go, unless it turns out to exceed
  // ShardOptions::read_elements_max. kSeveral: it did, so it runs in several steps between other
  // requests. kOne: in one go, without that limit.
  enum class Pieces : uint8_t { kIfLong, kSeveral, kOne } pieces = Pieces::kIfLong;
  // A write that is too large for the local state may fit the newest state, or another replica may
  // have executed it already. So the write is retried alone, and once more after a read. kNo: it
  // was never too large. kSuspected: it is retried alone. kReading: it waits for the read.
  // kOnNewestState: the read is done, so it is refused if it is still too large.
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
  // The number of client requests that the batch adds to those remembered for detecting retries.
  uint32_t remembered = 0;
  // The most client requests that the object remembers for detecting retries.
  uint32_t window = 0;
  // The approximate size in bytes of the batch's changes and replies.
  uint64_t made = 0;
  uint64_t bytes = 0;  // size of the proposed value
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_OP_H_
