// Requests that a shard is processing.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_OP_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_OP_H_

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "core/messages/request.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

class SlicedEvaluation;

// The progress of one request.
struct OpState {
  Instant deadline;
  // True for an internal request that removes expired keys. It has no commands and no client.
  bool expire = false;
  // True for an internal read without commands, by which the state transfer after a membership
  // change brings the object up to date.
  bool takes_over = false;
  // True if the request may change the object, so that it is proposed without a read first.
  bool writes = false;
  // True if the request is part of a Paxos proposal whose outcome is not known yet.
  bool proposed = false;
  // True if the request can be served without an Object (rows/row_evaluator.h).
  bool suits_row = false;
  // How a read is evaluated. kIfLong: in one go, unless it turns out to exceed
  // ShardOptions::read_elements_max. kSeveral: it did, so it runs in several steps between other
  // requests. kOne: like a write, so that later requests wait for it.
  enum class Pieces : uint8_t { kIfLong, kSeveral, kOne } pieces = Pieces::kIfLong;
  // Whether the request is evaluated in slices as a long write (requests/long_writes.h).
  enum class Slices : uint8_t { kNo, kNeeded, kRunning } slices = Slices::kNo;
  // True if the request is queued although a quorum has confirmed its read.
  bool confirmed = false;
  // If this is a large read that could not finish on a snapshot and is being retried, this is the
  // version of the object in that snapshot. The retry must read the same version.
  EntryId first_read_at;
  // The progress of a write that exceeded a size limit on the local state. Such a write may fit the
  // newest state, or another replica may have executed it already, so it is not refused at once.
  // kNo: it was never too large. kSuspected: it is retried without batching. kReading: it waits for
  // a quorum read. kOnNewestState: the read is done, so it is refused if it is still too large.
  enum class TooLarge : uint8_t { kNo, kSuspected, kReading, kOnNewestState };
  TooLarge too_large = TooLarge::kNo;
  // True if the write was sent to the object's owner, where it may take effect. It can then only
  // succeed or end as unknown (requests/delegation.h).
  bool in_doubt = false;
  // True if the request has no client of its own, and stands for Op::parts.
  bool merged = false;
  uint8_t failed_delegations = 0;
  // Identifies the last message that took the request to the object's owner; 0 if there was none.
  uint64_t call = 0;
  // The time of the request's current proposal, if it has one. Only ShardMetrics depends on this
  // field and the next.
  std::optional<Instant> proposed_at;
  // The key hits, misses and expiries of the request's latest evaluation.
  model::KeyCounts key_counts;
};

// One request in progress.
struct Op : OpState {
  // Returns whether later requests must wait while this one is evaluated in slices.
  bool HoldsQueue() const { return writes || pieces == Pieces::kOne; }

  Request request;
  // The callback that receives the request's result. It is null once the request is answered; a
  // request that has timed out is kept while its proposal is undecided.
  ResultFn done;
  // The running or finished evaluation of a long write, or null.
  std::shared_ptr<SlicedEvaluation> evaluation;
  // When the node that has forwarded the request was last told to keep waiting.
  Instant reported_at;
  // The requests whose commands a merged request consists of, in order.
  std::vector<std::unique_ptr<Op>> parts;
};
using OpPtr = std::unique_ptr<Op>;

// Whether the object remembers the request, so that another attempt of it does not act again.
inline bool IsTracked(const Op& op) { return op.request.id.client != ClientId(0) && op.writes; }

// Commands merged into one proposal. An object has at most one batch: the next one starts when the
// result of this one is known.
struct Batch {
  ProposalId id;
  // The log entry for which the batch was proposed. Every retry of the proposal uses the same
  // entry.
  EntryId entry;
  std::vector<OpPtr> ops;
  // For each request in `ops`, the replies that it gets if the proposal is chosen.
  std::vector<std::vector<model::Reply>> replies;
  // The number of client requests that the batch adds to those remembered for detecting retries.
  uint32_t remembered = 0;
  // The most client requests that the object remembers for detecting retries.
  uint32_t window = 0;
  // The approximate size in bytes of the batch's changes and replies.
  uint64_t made = 0;
  // The size in bytes of the proposed value.
  uint64_t bytes = 0;
  // True if the entry does not execute its only request, but rules out that any attempt of it does.
  bool cancels = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_OP_H_
