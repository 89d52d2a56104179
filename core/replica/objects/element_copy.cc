#include "core/replica/objects/element_copy.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/codec.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/replica/objects/entry_effects.h"

namespace paxosstore {

ElementCopy::ElementCopy(EntryId applied, std::string_view progress, uint64_t gathered_max)
    : gathered_max_(gathered_max), applied_(applied), progress_(progress), since_(applied) {
  importing_ = applied == EntryId() || !progress.empty();
  if (progress.empty()) return;
  Decoder in(progress);
  since_ = EntryId(in.Varint());
  base_ = EntryId(in.Varint());
  top_ = EntryId(in.Varint());
  after_ = in.Bytes();
  if (in.Finished()) {
    SOMETIMES(kCopyResumed);
  } else {
    RestartAsImport();
  }
}

std::string ElementCopy::Progress() const {
  std::string out;
  PutVarint(out, since_.value());
  PutVarint(out, base_.value());
  PutVarint(out, top_.value());
  PutBytes(out, after_);
  return out;
}

// The engine keeps an earlier import until the first piece arrives and clears it.
void ElementCopy::RestartAsImport() {
  importing_ = true;
  since_ = base_ = top_ = EntryId();
  after_.clear();
  gathered_ = {};
  gathered_bytes_ = 0;
}

ElementCopy::Step::Kind ElementCopy::LastStep() const {
  return progress_.empty() ? Step::Kind::kApply : Step::Kind::kFinishImport;
}

ElementsQuery ElementCopy::Query() const {
  ElementsQuery query;
  query.since = since_;
  query.at_least = top_;
  query.after = after_;
  return query;
}

std::optional<ElementsQuery> ElementCopy::FallbackQuery() const {
  if (applied_ == EntryId() || (since_ == applied_ && top_ == EntryId())) return std::nullopt;
  ElementsQuery query;
  query.since = applied_;
  return query;
}

ElementCopy::Step ElementCopy::Receive(const ElementsReply& reply) {
  if (!reply.entries.empty()) return ReceiveEntries(reply);
  // Only the requested piece is accepted. Other replies may be late or duplicated.
  if (reply.version == EntryId() || reply.version < top_ || reply.since != since_) return {};
  // A piece is useless unless it is newer than the engine's state.
  if (reply.version <= applied_) return {};
  if (reply.image && since_ != EntryId()) return BeginImage();
  if (reply.after != after_) return {};
  return ReceivePiece(reply);
}

// Falls back to copying all elements, because the donor no longer knows what has changed after
// `since_`.
ElementCopy::Step ElementCopy::BeginImage() {
  SOMETIMES(kCopyFellBackToImage);
  DECISION(CurrentObject(),
           "copies all elements: the donor does not know the changes since entry {}", since_);
  const bool was_importing = importing_;
  RestartAsImport();
  // A small image is gathered in memory, and replaces the old elements in one batch.
  importing_ = was_importing;
  gathered_.clear = !importing_;
  Step step;
  step.kind = Step::Kind::kMore;
  return step;
}

ElementCopy::Step ElementCopy::ReceiveEntries(const ElementsReply& reply) {
  // Entries that follow the engine's complete state advance it, whatever pieces have arrived.
  const bool follow_engine = applied_ != EntryId() && reply.since == applied_;
  if (!follow_engine && (reply.since != since_ || base_ != EntryId())) return {};
  Step step;
  step.kind = follow_engine ? Step::Kind::kApply : LastStep();
  if (!follow_engine) step.batch = gathered_;
  for (const ElementsReply::Entry& entry : reply.entries) {
    if (!AppendEffects(*entry.value, &step.batch).ok()) return {};
    step.entry = entry.entry;
  }
  if (step.entry <= applied_) return {};
  if (follow_engine || step.entry >= top_) return step;
  // These entries are too large to gather. A donor's changes may be smaller, because they list each
  // element only once.
  if (!importing_ && BytesOf(step.batch) > gathered_max_) return {};
  // Like a pass, the entries correct everything that has changed up to the last of them.
  since_ = step.entry;
  gathered_ = {};
  gathered_bytes_ = 0;
  if (!importing_) gathered_.clear = step.batch.clear;
  return Keep(std::move(step.batch), /*last=*/false, step.entry);
}

ElementCopy::Step ElementCopy::ReceivePiece(const ElementsReply& reply) {
  ElementBatch batch;
  const bool first = base_ == EntryId();
  // The first piece of an image clears what an interrupted earlier copy has left in the engine.
  batch.clear = importing_ && first && since_ == EntryId();
  for (const StorageEngine::Change& change : reply.changes) {
    batch.ops.push_back(change.value.has_value()
                            ? ElementOp{ElementOp::Kind::kPut, change.name, *change.value}
                            : ElementOp{ElementOp::Kind::kDelete, change.name, {}});
  }
  top_ = std::max(top_, reply.version);
  const bool whole_pass = (first || PLANTED_BUG(kCopyEndsWithOnePass)) && reply.finished;
  DECISION(CurrentObject(),
           "takes a piece of entry {} (first of its pass: {}, last: {}, completes the copy: {})",
           reply.version, first, reply.finished, whole_pass);
  if (!whole_pass) {
    SOMETIMES_IF(!first && reply.version != base_, kCopyPiecesDiffered);
    base_ = first ? reply.version : std::min(base_, reply.version);
    after_ = reply.changes.empty() ? after_ : reply.changes.back().name;
    if (reply.finished) {
      since_ = base_;
      base_ = EntryId();
      after_.clear();
    }
  }
  return Keep(std::move(batch), whole_pass, reply.version);
}

// Keeps `batch`, in the engine during an import and otherwise in memory. If `last` is true, all
// batches together produce the elements of `entry`.
ElementCopy::Step ElementCopy::Keep(ElementBatch batch, bool last, EntryId entry) {
  Step step;
  step.entry = entry;
  if (importing_) {
    step.kind = last ? LastStep() : Step::Kind::kImport;
    step.batch = std::move(batch);
    step.progress = Progress();
    if (!last) progress_ = step.progress;
    return step;
  }
  gathered_bytes_ += BytesOf(batch);
  std::move(batch.ops.begin(), batch.ops.end(), std::back_inserter(gathered_.ops));
  if (CROSSES(kGatheredBytes, gathered_bytes_ > gathered_max_)) {
    DECISION(CurrentObject(),
             "restarts its copy as an import: {} bytes are too many to keep in memory",
             gathered_bytes_);
    RestartAsImport();
    step.kind = Step::Kind::kMore;
    return step;
  }
  step.kind = last ? Step::Kind::kApply : Step::Kind::kMore;
  if (last) step.batch = std::move(gathered_);
  return step;
}

}  // namespace paxosstore
