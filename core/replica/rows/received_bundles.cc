#include "core/replica/rows/received_bundles.h"

#include <algorithm>
#include <bit>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/cluster/members_object.h"

namespace paxosstore {
namespace {

// Requests that have not started let one entry of another replica go first. From then on they need
// an Object, which takes turns with other writers, and checks each entry for their request ids.
bool MayBePassedOver(const ActiveRow& active) {
  return !active.wait.is_over && (active.stage == ActiveRow::Stage::kScheduled ||
                                  active.stage == ActiveRow::Stage::kWaiting);
}

}  // namespace

bool AreRowsUsable(const ShardCore& core, const Members& members) {
  return core.row_path != nullptr && members.generations->knows_all &&
         !members.generations.rejoining();
}

// A bundle that arrives again is handled again, because its answers may have been lost.
void ReceivedBundles::Receive(NodeId from, const Bundle& bundle,
                              const std::vector<BundleItem>& items, DeliverFn deliver) {
  ItemSet general = FirstItems(items.size());
  // With a full backlog the general path drops nearly all items, so the bundle is not kept either.
  if (!core_->backlog.IsFull()) {
    const auto [found, is_new] = by_key_.try_emplace({from, bundle.number});
    SOMETIMES_IF(!is_new, kBundleRepeated);
    if (is_new) {
      const Instant settle_at = core_->TimeOfTurn() + core_->options.settle_after;
      found->second = by_arrival_.insert(
          by_arrival_.end(), {found->first, bundle, items, std::vector<StoreHandle>(items.size()),
                              settle_at, general});
      if (!armed_) Arm(settle_at);
    }
    Received& received = *found->second;
    const ItemSet written = WriteAll(received);
    general &= received.open & ~written;
    SOMETIMES_IF(written != 0 && general != 0, kBundlePartlyVoted);
    if (received.bundle.prepares) Close(found, ~received.written);
    if (PLANTED_BUG(kVotesLeaveUnsynced)) Answer({from, bundle.number}, written);
  }
  ForEachItem(general, [&](size_t i) { deliver(MessageOfItem(bundle, items[i])); });
}

// Returns the open items that fit their rows. They are answered when they are durable.
ItemSet ReceivedBundles::WriteAll(Received& received) {
  EntryStore& store = *core_->seam.store;
  if (!AreRowsUsable(*core_, *members_) || store.ShortOfRoom() || !store.HasRoom()) return 0;
  const uint32_t data_format = store.data_format();
  ItemSet written = 0;
  ForEachItem(received.open, [&](size_t i) {
    if (!core_->failed && Write(received, i, data_format)) written |= OnlyItem(i);
  });
  if (written == 0) return 0;
  const int records = std::popcount(written & ~received.written);
  received.written |= written;
  const uint64_t bytes = core_->backlog.OnWrite(records, received.bundle.items->size());
  ++syncing_;
  store.Barrier(
      core_->IfDurable([this, key = received.key, written, records, bytes,
                        began = core_->TimeOfTurn(), generation = members_->generations->own] {
        core_->metrics.sync.Record(core_->backlog.OnDurable(bytes, began), records);
        --syncing_;
        if (generation == members_->generations->own) Answer(key, written);
      }));
  ForEachItem(written, [&](size_t i) {
    if (BUGGIFY(kLeaveRowPath) && !core_->failed) objects_->Get(received.items[i].object);
  });
  return written;
}

// Writes the row's promise or vote, unless it has that already. Returns false if the item needs the
// general path.
bool ReceivedBundles::Write(Received& received, size_t index, uint32_t data_format) {
  const Bundle& bundle = received.bundle;
  const BundleItem& item = received.items[index];
  const Group* const group = members_->groups.Of(item.object);
  if (group == nullptr || !group->Contains(received.key.first) || IsInternalObject(item.object))
    return false;
  if (!bundle.prepares && std::max(model::DataFormatOf(item.value.payload),
                                   RequestWindow::DataFormatOf(item.value.window)) > data_format)
    return false;
  if (data_format < kDataFormatOfBundledPrepares && !bundle.prepares && !item.value.IsPlain())
    return false;
  const ActiveRow* const active = active_->Find(item.object);
  if ((active != nullptr && !MayBePassedOver(*active)) || BUGGIFY(kLeaveRowPath)) return false;
  if (!objects_->forms.MakeRow(item.object)) return false;
  const Row row = objects_->rows.FindOrInherit(item.object, &received.handles[index]);
  if (core_->failed) return false;
  if (bundle.prepares) {
    if (MayPromise(row.stored, item.chosen, bundle.earlier_vote)) {
      objects_->rows.Promise(row, bundle.ballot, item.value.encoded);
      return true;
    }
  } else if (const std::optional<RowVote> vote =
                 VoteOfRow(row.stored, item.chosen, bundle.ballot, *group, bundle.earlier_vote)) {
    objects_->rows.Vote(row, *vote, item.value);
    return true;
  }
  if (active == nullptr && LearnPrevious(row, item)) return Write(received, index, data_format);
  return IsPendingAt(row.stored, item.chosen, {bundle.ballot, bundle.accepted()});
}

// An item also names the ballot at which the previous entry was chosen, and may overtake the commit
// notice of another proposer. Returns true if the row learns that entry from it.
bool ReceivedBundles::LearnPrevious(const Row& row, const BundleItem& item) {
  const StoredRow& stored = row.stored;
  if (stored.memory == nullptr || !stored.memory->bundled || item.chosen_at.IsNone() ||
      stored.chosen.Next() != item.chosen || stored.accepted != item.chosen_at)
    return false;
  const std::string_view value = VoteOf(row.name, stored);
  if (value.empty()) return false;
  SOMETIMES(kRowLearnedFromItem);
  objects_->rows.Learn(row, value);
  return true;
}

Row ReceivedBundles::RowOf(Received& received, size_t index) const {
  return objects_->rows.Find(received.items[index].object, &received.handles[index]);
}

// A promise or vote is reported only if the store still has it. It may have been lost to damage
// meanwhile. A row that has written a later record reports only that one, when it is durable.
void ReceivedBundles::Answer(const Key& key, ItemSet written) {
  const auto found = by_key_.find(key);
  if (found == by_key_.end()) return;
  Received& received = *found->second;
  const RowBallots ballots{received.bundle.ballot, received.bundle.accepted()};
  ItemSet durable = 0;
  bool has_objects = false;
  ForEachItem(written & received.open, [&](size_t i) {
    const Row row = RowOf(received, i);
    if (!HoldsVote(row.stored, received.items[i].chosen, ballots.accepted)) return;
    if (row.stored.promised != ballots.promised &&
        (row.stored.promised < ballots.promised || row.stored.memory->unsynced))
      return;
    DECISION(row.name, "reports promise {} and vote {} for entry {} in a bitmap", ballots.promised,
             ballots.accepted, row.stored.chosen.Next());
    objects_->rows.NoteSynced(row);
    durable |= OnlyItem(i);
    // An Object that has replaced the row must not deny to a reader the vote that is reported here.
    Object* const object = core_->failed ? nullptr : objects_->Find(row.name);
    has_objects |= object != nullptr;
    if (object != nullptr && !PLANTED_BUG(kObjectDeniesReportedVote))
      objects_->forms.MarkDurable(*object, row.stored.chosen.Next(), ballots);
  });
  // The same sync may have covered other bundles. But an Object's newer state must not overtake the
  // answer.
  if (syncing_ > 0 && !has_objects) {
    sender_->AnswerSoon(key.first, AnswerKindOf(received.bundle), received.bundle, durable);
  } else {
    sender_->Answer(key.first, AnswerKindOf(received.bundle), received.bundle, durable);
  }
  if (received.bundle.prepares) Close(found, written);
}

// Forgets the bundle if no other item is open.
void ReceivedBundles::Close(ByKey::iterator bundle, ItemSet items) {
  if ((bundle->second->open &= ~items) != 0) return;
  by_arrival_.erase(bundle->second);
  by_key_.erase(bundle);
}

void ReceivedBundles::Learn(NodeId from, const Bitmap& chosen, DeliverFn deliver) {
  const auto found = by_key_.find({from, chosen.number});
  if (found == by_key_.end()) return SOMETIMES(kNoticeOfUnknownBundle);
  if (found->second->bundle.prepares || BUGGIFY(kNoticeIgnored)) return;
  Received& received = *found->second;
  ForEachItem(chosen.items & received.open, [&](size_t i) {
    if (core_->failed) return;
    const BundleItem& item = received.items[i];
    const Row row = RowOf(received, i);
    const bool is_row = row.stored.memory != nullptr && row.stored.memory->bundled;
    const bool holds = HoldsVote(row.stored, item.chosen, received.bundle.ballot) ||
                       PLANTED_BUG(kChosenBitUnchecked);
    if (is_row && holds && !BUGGIFY(kLeaveRowPath)) {
      if (ActiveRow* const active = active_->Find(item.object)) active->wait.is_over = true;
      return objects_->rows.Learn(row, item.value.encoded);
    }
    if (VersionOf(row.stored) <= item.chosen)
      deliver(MessageOfBit(chosen.kind, received.bundle, item));
    // The general path may have dropped the notice, and the row must not outlive its bundle.
    if (is_row && holds && !core_->failed) objects_->Get(item.object);
  });
  Close(found, chosen.items);
}

// A row is usually promoted by a conflict soon after its vote, or by the deadline of the oldest
// bundle.
std::string_view ReceivedBundles::VoteOf(std::string_view name, const StoredRow& row) const {
  constexpr auto kSearchedMax = THRESHOLD(kSearchedBundles, size_t{256});
  std::string_view value;
  const auto search = [&](const Received& received) {
    if (received.bundle.accepted() != row.accepted) return;
    ForEachItem(received.written & received.open, [&](size_t i) {
      const BundleItem& item = received.items[i];
      if (item.chosen == row.chosen && item.object == name) value = item.value.encoded;
    });
  };
  if (!by_arrival_.empty()) search(by_arrival_.front());
  auto next = by_arrival_.rbegin();
  for (size_t i = 0; i < kSearchedMax && value.empty() && next != by_arrival_.rend(); ++i)
    search(*next++);
  return value;
}

// Forgets the oldest bundle, and leaves its open items to Objects.
void ReceivedBundles::PromoteOldest(bool settle) {
  Received& received = by_arrival_.front();
  ForEachItem(received.written & received.open, [&](size_t i) {
    const Row row = RowOf(received, i);
    if (core_->failed || HasLearned(row.stored) ||
        !HoldsVote(row.stored, received.items[i].chosen, received.bundle.accepted()))
      return;
    Object* const object = objects_->Get(row.name);
    if (object != nullptr && settle) objects_->pending.Settle(*object);
  });
  by_key_.erase(received.key);
  by_arrival_.pop_front();
}

void ReceivedBundles::PromoteAll() {
  while (!by_arrival_.empty()) PromoteOldest(/*settle=*/false);
}

void ReceivedBundles::Arm(Instant at) {
  armed_ = true;
  core_->seam.executor->After(
      at - core_->TimeOfTurn(),
      core_->Guarded([this, due = std::max(at, core_->TimeOfTurn())] { SettleOldest(due); }));
}

// The proposer of a bundle gets the time for one resend, as in PendingWatch.
void ReceivedBundles::SettleOldest(Instant due) {
  armed_ = false;
  const Instant now = core_->TimeOfTurn();
  if (!by_arrival_.empty() && by_arrival_.front().settle_at <= now) {
    Received& oldest = by_arrival_.front();
    // An item stays open if its outcome arrives in another message than the bundle's commit notice.
    // Such an item is not late, so it is no reason to probe the peers.
    bool is_late = false;
    ForEachItem(oldest.open, [&](size_t i) {
      is_late = is_late || VersionOf(RowOf(oldest, i).stored) <= oldest.items[i].chosen;
    });
    SOMETIMES_IF(!is_late, kChosenBundleExpired);
    const Group* const group = members_->groups.Of(oldest.items.front().object);
    if (is_late && group != nullptr) {
      const Duration waited = now - oldest.settle_at + core_->options.settle_after;
      const Duration left =
          members_->health.TimeLeft(*group, waited / 2, due, /*needs_disks=*/true);
      if (left > Duration()) return Arm(now + left * 2);
    }
    PromoteOldest(/*settle=*/true);
  }
  if (!by_arrival_.empty()) Arm(by_arrival_.front().settle_at);
}

}  // namespace paxosstore
