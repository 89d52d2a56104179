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

bool AreRowsUsable(const ShardCore& core, const Members& members) {
  return core.row_path != nullptr && members.generations->knows_all &&
         !members.generations.rejoining();
}

void ReceivedBundles::Accept(NodeId from, const Bundle& bundle,
                             const std::vector<BundleItem>& items, DeliverFn deliver) {
  const Key key{from, bundle.number};
  if (by_key_.contains(key)) return SOMETIMES(kBundleRepeated);
  EntryStore& store = *core_->seam.store;
  ItemSet general = FirstItems(items.size());
  // With a full backlog the general path drops nearly all items, so the bundle is not kept either.
  if (!core_->backlog.IsFull()) {
    const Instant settle_at = core_->TimeOfTurn() + core_->options.settle_after;
    const auto received = by_key_[key] = by_arrival_.insert(
        by_arrival_.end(), {key, bundle, items, std::vector<StoreHandle>(items.size()), settle_at,
                            members_->generations->own, general});
    if (!armed_) Arm();
    if (AreRowsUsable(*core_, *members_) && !store.ShortOfRoom() && store.HasRoom()) {
      const uint32_t data_format = store.data_format();
      for (size_t i = 0; i < items.size() && !core_->failed; ++i) {
        if (Vote(*received, i, data_format)) received->voted |= OnlyItem(i);
      }
    }
    general &= ~received->voted;
    if (received->voted != 0) {
      const uint64_t bytes =
          core_->backlog.OnWrite(std::popcount(received->voted), bundle.items->size());
      store.Barrier(core_->IfDurable(
          [this, key, bytes, began = core_->TimeOfTurn(), votes = std::popcount(received->voted)] {
            core_->backlog.OnDurable(bytes);
            core_->metrics.sync.Record(core_->TimeOfTurn() - began, votes);
            SendVotes(key);
          }));
      if (PLANTED_BUG(kVotesLeaveUnsynced)) SendVotes(key);
      ForEachItem(received->voted, [&](size_t i) {
        if (BUGGIFY(kLeaveRowPath) && !core_->failed) objects_->Get(items[i].object);
      });
      SOMETIMES_IF(general != 0, kBundlePartlyVoted);
    }
  }
  ForEachItem(general, [&](size_t i) { deliver(MessageOfItem(bundle, items[i])); });
}

// Returns false if the item needs the general path.
bool ReceivedBundles::Vote(Received& received, size_t index, uint32_t data_format) {
  const BundleItem& item = received.items[index];
  const Group* const group = members_->groups.Of(item.object);
  if (group == nullptr || !group->Contains(received.key.first) || IsInternalObject(item.object))
    return false;
  if (std::max(model::DataFormatOf(item.value.payload),
               RequestWindow::DataFormatOf(item.value.window)) > data_format)
    return false;
  // Requests of this replica's own clients may compete with the item.
  if (active_->Find(item.object) != nullptr || BUGGIFY(kLeaveRowPath)) return false;
  if (!objects_->forms.MakeRow(item.object)) return false;
  const Row row = objects_->rows.FindOrInherit(item.object, &received.handles[index]);
  const std::optional<RowVote> vote =
      VoteOfRow(row.stored, item.chosen, received.bundle.ballot, *group);
  if (!vote.has_value() || core_->failed) return false;
  objects_->rows.Vote(row, *vote, item.value);
  return true;
}

Row ReceivedBundles::RowOf(Received& received, size_t index) const {
  return objects_->rows.Find(received.items[index].object, &received.handles[index]);
}

// A vote is reported only if the store still has it, in the same generation. It may have been lost
// to damage meanwhile.
void ReceivedBundles::SendVotes(const Key& key) {
  const auto found = by_key_.find(key);
  if (found == by_key_.end()) return;
  Received& received = *found->second;
  if (received.generation != members_->generations->own) return;
  ItemSet durable = 0;
  ForEachItem(received.voted & received.undecided, [&](size_t i) {
    const Row row = RowOf(received, i);
    if (!HoldsVote(row.stored, received.items[i].chosen, received.bundle.ballot)) return;
    DECISION(row.name, "reports its vote at ballot {} for entry {} in a bitmap",
             row.stored.accepted, row.stored.chosen.Next());
    row.stored.memory->unsynced = false;
    durable |= OnlyItem(i);
    // An Object that has replaced the row must not deny to a reader the vote that is reported here.
    Object* const object = core_->failed ? nullptr : objects_->Find(row.name);
    if (object != nullptr && !PLANTED_BUG(kObjectDeniesReportedVote))
      objects_->forms.MarkVoteDurable(*object, row.stored.chosen.Next(), row.stored.accepted);
  });
  sender_->Answer(key.first, Bitmap::Kind::kVoted, received.bundle, durable);
}

void ReceivedBundles::Learn(NodeId from, const Bitmap& chosen, DeliverFn deliver) {
  const auto found = by_key_.find({from, chosen.number});
  if (found == by_key_.end()) return SOMETIMES(kNoticeOfUnknownBundle);
  if (BUGGIFY(kNoticeIgnored)) return;
  Received& received = *found->second;
  ForEachItem(chosen.items & received.undecided, [&](size_t i) {
    if (core_->failed) return;
    const BundleItem& item = received.items[i];
    const Row row = RowOf(received, i);
    const bool is_row = row.stored.memory != nullptr && row.stored.memory->bundled;
    const bool holds = HoldsVote(row.stored, item.chosen, received.bundle.ballot) ||
                       PLANTED_BUG(kChosenBitUnchecked);
    if (is_row && holds && !BUGGIFY(kLeaveRowPath))
      return objects_->rows.Learn(row, item.value.encoded);
    if (VersionOf(row.stored) <= item.chosen)
      deliver(MessageOfBit(chosen.kind, received.bundle, item));
    // The general path may have dropped the notice, and the row must not outlive its bundle.
    if (is_row && holds && !core_->failed) objects_->Get(item.object);
  });
  received.undecided &= ~chosen.items;
  if (received.undecided != 0) return;
  by_arrival_.erase(found->second);
  by_key_.erase(found);
}

// A row is usually promoted by a conflict soon after its vote, or by the deadline of the oldest
// bundle.
std::string_view ReceivedBundles::VoteOf(std::string_view name, const StoredRow& row) const {
  constexpr auto kSearchedMax = THRESHOLD(kSearchedBundles, size_t{256});
  std::string_view value;
  const auto search = [&](const Received& received) {
    if (received.bundle.ballot != row.accepted) return;
    ForEachItem(received.voted & received.undecided, [&](size_t i) {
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

// Forgets the oldest bundle, and leaves its undecided votes to Objects.
void ReceivedBundles::PromoteOldest(bool settle) {
  Received& received = by_arrival_.front();
  ForEachItem(received.voted & received.undecided, [&](size_t i) {
    const Row row = RowOf(received, i);
    if (core_->failed || HasLearned(row.stored) ||
        !HoldsVote(row.stored, received.items[i].chosen, received.bundle.ballot))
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

void ReceivedBundles::Arm() {
  armed_ = true;
  core_->seam.executor->After(
      by_arrival_.front().settle_at - core_->TimeOfTurn(), core_->Guarded([this] {
        armed_ = false;
        if (!by_arrival_.empty() && by_arrival_.front().settle_at <= core_->TimeOfTurn())
          PromoteOldest(/*settle=*/true);
        if (!by_arrival_.empty()) Arm();
      }));
}

}  // namespace paxosstore
