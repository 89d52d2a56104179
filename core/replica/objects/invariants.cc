// The invariants of the classes in this folder. They hold between any two events of a shard that
// has not failed. The headers state them in words.
#include "core/base/check.h"
#include "core/paxoslog/default_object.h"
#include "core/replica/objects/commit_notices.h"
#include "core/replica/objects/element_copy.h"
#include "core/replica/objects/inheritance.h"
#include "core/replica/objects/object.h"
#include "core/replica/objects/objects.h"
#include "core/replica/objects/pending_watch.h"
#include "core/replica/objects/resident_objects.h"

namespace paxosstore {

void Object::CheckInvariants() const {
  protocol.CheckInvariants();
  CHECK_EQ(protocol.alarm() != Alarm::kNone, host.timer != TimerId() || IsLinked<ResendTag>(*this));
  CHECK(host.timer == TimerId() || !IsLinked<ResendTag>(*this));
  CHECK(!IsLinked<NoticeTag>(*this) || log().chosen_value() != nullptr);
  // A replica that may have forgotten votes proposes nothing.
  CHECK(log().recovering() || !protocol.asks_witnesses());
  CHECK(!log().recovering() || !log().attempting());
  CHECK(!log().recovering() || !HasBatch());
  // A vote that is not durable is being written.
  CHECK(log().pending().durable() == log().pending().actual() || host.writes_in_flight > 0);
  const ValuePtr& chosen = log().chosen_value();
  CHECK_EQ(host.live_in_store + host.live_difference,
           chosen == nullptr ? 0 : int64_t{chosen->live_keys});

  // The deadlines watch every request, or will do so when the object is processed next.
  CHECK(IsLinked<ActiveTag>(*this) || requests.scheduled ||
        !(HasQueued() || HasBatch() || protocol.reading()));
  CHECK(requests.reading.empty() || protocol.reading());
  for (const OpPtr& op : requests.queued) CHECK(op->done != nullptr && !op->proposed);
  for (const OpPtr& op : requests.queued) CHECK(!op->merged || op->in_doubt);
  for (const OpPtr& op : requests.reading) CHECK(op->done != nullptr && !op->proposed);
  if (HasQueued()) CHECK_LE(requests.queued.front()->deadline, requests.queued.back()->deadline);
  if (IsClaimed()) CHECK_NE(requests.contention->others.back().node, log().group().SelfId());
  if (HasBatch()) {
    CHECK_EQ(requests.batch->entry, log().pending_entry());
    CHECK_EQ(requests.batch->ops.size(), requests.batch->replies.size());
    CHECK(requests.reading.empty());
    CHECK(!decoded.entry.has_value());
    CHECK(log().attempting());
    CHECK_EQ(requests.batch->id.proposer, log().group().SelfId());
    CHECK_LE(requests.batch->remembered, requests.batch->ops.size());
    for (const OpPtr& op : requests.batch->ops) CHECK(op->proposed);
  }
  if (decoded.entry.has_value()) CHECK_EQ(*decoded.entry, log().chosen());
  CHECK(!decoded.entry.has_value() || !decoded.changed);

  CHECK_EQ(IsCopying(), IsLinked<CopyTag>(*this));
  if (IsCopying()) {
    CHECK(engine.copying->round == 0 || engine.copying->first_round <= engine.copying->round);
    engine.copying->copy.CheckInvariants();
  }
}

void ResidentObjects::CheckInvariants(absl::FunctionRef<void(const Object&)> also) {
  CHECK_EQ(size_ == 0, by_recency_.empty());
  CHECK_GE(bytes_, size_ * kBesideBytes);
  CHECK(size_ > 0 || bytes_ == 0);
  for (; !unchecked_.empty(); unchecked_.pop_front()) {
    const Object& object = unchecked_.front();
    CHECK(Peek(object.name) == &object);
    object.CheckInvariants();
    also(object);
  }
}

void Objects::CheckInvariants(absl::FunctionRef<void(const Object&)> also) {
  resident_.CheckInvariants([this, also](const Object& object) {
    const Group* const group = members_->groups.Of(object.name);
    if (group == nullptr) return;
    CHECK(&object.log().group() == group);
    const auto stored = core_->seam.store->SummaryOf(object.name);
    if (stored.has_value()) CHECK_LE(stored->chosen, object.log().chosen());
    inheritance.CheckInvariants(object);
    forms.CheckInvariants(object);
    also(object);
  });
  notices_.CheckInvariants();
  unanimity.CheckInvariants();
  sender.CheckInvariants();
  rows.CheckInvariants();
  pending.CheckInvariants();
}

void Inheritance::CheckInvariants(const Object& object) const {
  CHECK(!object.IsInherited() || IsLinked<UnrecordedTag>(object));
  if (!IsLinked<UnrecordedTag>(object)) return;
  CHECK(!IsDefaultObject(object.name));
  CHECK_EQ(object.writes_in_flight(), 0u);
  CHECK(!core_->seam.store->SummaryOf(object.name).has_value());
}

void ObjectForms::CheckInvariants(const Object& object) const {
  CHECK(armed_ || !IsLinked<DemoteTag>(object));
  if (core_->row_path == nullptr) return;
  CHECK(!core_->row_path->IsActive(object.name));
  StoreHandle handle;
  const RowMemory* const memory = objects_->rows.Find(object.name, &handle).stored.memory;
  if (memory == nullptr) return;
  CHECK(!memory->cached() && !memory->learned && !memory->owned && !memory->bundled);
}

void RowTable::CheckInvariants() const {
  CHECK_EQ(size_ == 0, bytes_ == 0);
  CHECK_LE(unmarked_, size_);
}

void CommitNotices::CheckInvariants() const { CHECK(armed_ || owed_.empty()); }

void PendingWatch::CheckInvariants() const {
  if (watched_.empty()) return;
  CHECK(armed_);
  CHECK_LE(watched_.front().host.settle_at, watched_.back().host.settle_at);
}

void ElementCopy::CheckInvariants() const {
  CHECK_LE(base_, top_);
  CHECK_LE(gathered_bytes_, gathered_max_);
  CHECK(!importing_ || gathered_.ops.empty());
}

}  // namespace paxosstore
