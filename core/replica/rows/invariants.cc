// The invariants of the classes in this folder. They hold between any two events of a shard that
// has not failed. The headers state them in words.
#include <bit>

#include "core/base/check.h"
#include "core/replica/rows/row_requests.h"

namespace paxosstore {

void RowRequests::CheckInvariants() const {
  CHECK_EQ(posted_at_.has_value(), !scheduled_.empty());
  sent_.CheckInvariants();
  received_.CheckInvariants();
  waiting_.CheckInvariants();
  sender_.CheckInvariants();
}

void BundleSender::CheckInvariants() const {
  for (const auto& [node, bitmaps] : unsent_)
    CHECK(bitmaps.empty() || posted_ || timer_ != TimerId());
}

void WaitingRows::CheckInvariants() const {
  CHECK(armed_ || rows_.empty());
  for (const ActiveRow* active : rows_) CHECK(active->stage == ActiveRow::Stage::kWaiting);
}

void SentBundles::CheckInvariants() const {
  CHECK(unsent_.empty());
  // A new configuration may name later generations before it is durable and takes effect.
  const bool is_adopting = members_->generations->configuration.id > members_->configuration.id;
  for (const auto& [number, bundle] : by_number_) {
    CHECK(bundle.timer != TimerId());
    CHECK_EQ(bundle.configuration, members_->configuration.id);
    CHECK_EQ(bundle.open & bundle.promoted, 0u);
    if (bundle.awaits_disk) CHECK(bundle.asked.count() == 1 && bundle.promoted == 0);
    if (bundle.open == 0) continue;
    const Group& group = *bundle.group;
    CHECK_EQ(ItemsWithQuorum(bundle.answers, bundle.open, bundle.message.ballot, group), 0u);
    for (ReplicaIndex i = 0; i < group.size; ++i) {
      if (i != group.self && (bundle.answers[i] & bundle.open) != 0 && !is_adopting)
        CHECK_EQ(bundle.generations[i], members_->generations->Of(group.nodes[i]));
    }
    ForEachItem(bundle.open, [sent = &bundle](size_t i) {
      const ActiveRow& active = *sent->rows[i];
      CHECK(active.stage == ActiveRow::Stage::kBundled);
      CHECK(!active.started.ops.empty() || (*DecodeValue(ValueOf(active)))->skips());
      CHECK(active.item.bundle == sent && active.item.index == i);
    });
    if (bundle.message.reads()) continue;
    // A proposer keeps the previous value, so that a promotion does not depend on the disk. Only
    // the first open item is checked, because the check needs a lookup.
    StoreHandle handle;
    const ActiveRow& first = *bundle.rows[static_cast<size_t>(std::countr_zero(bundle.open))];
    const StoredRow row = objects_->rows.Find(first.name, &handle).stored;
    if (row.memory != nullptr && row.memory->bundled)
      CHECK(row.chosen == EntryId() || row.memory->cached());
  }
}

void ReceivedBundles::CheckInvariants() const {
  CHECK_EQ(by_arrival_.size(), by_key_.size());
  CHECK(armed_ || by_arrival_.empty());
}

}  // namespace paxosstore
