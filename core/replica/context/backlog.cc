#include "core/replica/context/backlog.h"

#include <variant>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/replica/context/shard_core.h"

namespace paxosstore {
namespace {

// Each record also keeps its callback and its object in memory.
constexpr uint64_t kBytesOfAnyRecord = 512;
// An engine may also keep the name of the object with each element.
constexpr uint64_t kBytesOfAnyElement = 64;

// Returns whether handling the message may cause writes. A VersionDigest may, because it is
// answered with values or with queries for values.
bool LeadsToWrites(const Message& message) {
  if (const auto* reply = std::get_if<ReadReply>(&message.body)) return reply->newer.has_value();
  if (const auto* page = std::get_if<RangeReply>(&message.body)) return !page->entries.empty();
  return std::holds_alternative<PaxosMessage>(message.body) ||
         std::holds_alternative<ElementsReply>(message.body) ||
         std::holds_alternative<VersionDigest>(message.body);
}

}  // namespace

uint64_t Backlog::OnWrite(const EntryRecord& record) {
  return OnWrite(1,
                 record.object.size() + (record.value == nullptr ? 0 : StringBytes(*record.value)));
}

uint64_t Backlog::OnWrite(size_t records, uint64_t content_bytes) {
  const uint64_t bytes = records * kBytesOfAnyRecord + content_bytes;
  if (of_log_ == 0) awaited_since_ = core_->TimeOfTurn();
  of_log_ += bytes;
  DECISION_IF(IsHalfFull(), kWholeNode,
              "has a backlog of {} bytes in the log and {} in the engine (limit: {})", of_log_,
              of_engine_, core_->options.backlog_bytes_max);
  return bytes;
}

Duration Backlog::OnDurable(uint64_t bytes, Instant began) {
  CHECK_LE(bytes, of_log_);
  of_log_ -= bytes;
  awaited_since_ = core_->TimeOfTurn();
  last_write_took_ = awaited_since_ - began;
  OnShrunk();
  return last_write_took_;
}

Duration Backlog::DiskDelay() const {
  if (of_log_ == 0 || last_write_took_ < core_->options.resend_after / 3) return {};
  return Milliseconds(last_write_took_.ns / Milliseconds(1).ns);
}

void Backlog::OnApplied(std::string_view object, const ElementBatch& batch) {
  if (PLANTED_BUG(kEngineBacklogUncounted)) return;
  of_engine_ += BytesOf(batch) + batch.ops.size() * (kBytesOfAnyElement + object.size());
  FlushIfDue();
}

// Flushes the engine once its backlog exceeds a quarter of the limit; less than that holds no write
// back. Engines also flush by themselves, but only the completion of this flush shows how much is
// durable.
void Backlog::FlushIfDue() {
  if (flushing_ || of_engine_ <= core_->options.backlog_bytes_max / 4) return;
  flushing_ = true;
  DECISION(kWholeNode, "flushes the engine, whose backlog is {} bytes", of_engine_);
  core_->seam.engine->Flush(core_->IfDurable([this, flushed = of_engine_] {
    flushing_ = false;
    of_engine_ -= flushed;
    FlushIfDue();
    OnShrunk();
  }));
}

// Returns the bytes that count towards the limit. The engine's backlog is left out on a full disk,
// because the engine may be waiting for the very deletions that would be held back.
uint64_t Backlog::Counted() const {
  const bool engine_counts = of_engine_ > 0 && !core_->seam.store->ShortOfRoom();
  return of_log_ + (engine_counts ? of_engine_ : 0);
}

bool Backlog::IsHalfFull() const { return Counted() > core_->options.backlog_bytes_max / 2; }

bool Backlog::HoldsBackWrites() {
  if (!IsHalfFull()) return false;
  // The store checks for free space when it writes, but it may get no writes now.
  if (of_log_ == 0) core_->seam.store->LookForRoom();
  if (!IsHalfFull()) return false;
  SOMETIMES(kWriteHeldBackByDisk);
  return has_held_back_ = true;
}

void Backlog::OnShrunk() {
  if (!has_held_back_ || IsHalfFull()) return;
  has_held_back_ = false;
  DECISION(kWholeNode, "has room for writes again: its backlog is {} bytes", Counted());
  if (!PLANTED_BUG(kHeldBackForEver)) core_->scheduler->RescheduleAll();
}

bool Backlog::IsFull() const {
  return CROSSES(kBacklogBytes, Counted() > core_->options.backlog_bytes_max) &&
         !PLANTED_BUG(kBacklogUnbounded);
}

bool Backlog::Ignores(const Message& message) {
  if (!IsFull() || !LeadsToWrites(message)) return false;
  SOMETIMES(kIgnoredForBacklog);
  DECISION(kWholeNode, "ignores {}: its disk has a backlog of {} bytes", message, Counted());
  ignored_at_ = core_->TimeOfTurn();
  return true;
}

bool Backlog::IsStalled() const {
  const Instant long_ago = core_->Now() - core_->options.request_timeout;
  return (of_log_ > 0 && awaited_since_ < long_ago) ||
         (ignored_at_.has_value() && *ignored_at_ > long_ago);
}

}  // namespace paxosstore
