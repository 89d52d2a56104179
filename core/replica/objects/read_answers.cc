#include "core/replica/objects/read_answers.h"

#include <memory>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore {
namespace {

StoredRow RowOrInherited(EntryStore& store, std::string_view object) {
  StoreHandle handle, of_default;
  const StoredRow own = store.FindRow(object, &handle);
  if (own.memory != nullptr || store.counts().defaults == 0) return own;
  return store.FindRow(DefaultObjectOf(SlotOfObject(object)), &of_default);
}

}  // namespace

void ReadAnswers::Receive(NodeId from, const ReadQuery& query) {
  if (!IsUnchanged(query)) return AnswerInFull(from, query);
  members_->Send(from, std::make_shared<const Message>(Unchanged(query)));
}

void ReadAnswers::Receive(NodeId from, const ReadBundle& bundle) {
  UnchangedBundle unchanged;
  unchanged.queries.reserve(bundle.queries.size());
  for (const ReadQuery& query : bundle.queries) {
    if (!members_->groups.Share(from, query.object)) continue;
    IsUnchanged(query) ? unchanged.queries.push_back(query) : AnswerInFull(from, query);
    if (core_->failed) return;
  }
  if (!unchanged.queries.empty())
    members_->Send(from, std::make_shared<const Message>(std::move(unchanged)));
}

ItemSet ReadAnswers::Receive(NodeId from, uint64_t round, std::span<const BundleItem> items) {
  ItemSet unchanged = 0;
  for (size_t i = 0; i < items.size() && !core_->failed; ++i) {
    const BundleItem& item = items[i];
    if (!members_->groups.Share(from, item.object)) continue;
    if (IsUnchanged(item.object, item.chosen, round) && !BUGGIFY(kLeaveRowPath)) {
      unchanged |= OnlyItem(i);
    } else {
      AnswerInFull(from, {std::string(item.object), round, item.chosen});
    }
  }
  return unchanged;
}

// Returns whether the full answer would be Unchanged. The vote of a row may not be durable yet, but
// it only leads to the full answer, which knows that.
bool ReadAnswers::IsUnchanged(std::string_view name, EntryId version, uint64_t round) const {
  // Only the full answer lists the objects that do not inherit from the default object.
  if (IsDefaultObject(name)) return false;
  EntryId chosen;
  bool pending = false;
  bool recovering = !core_->seam.store->generations().knows_all;
  if (const Object* object = objects_->Peek(name)) {
    if (objects_->sender.IsWritingLarge(*object)) return false;
    chosen = object->log().chosen();
    pending = !object->log().pending().durable().promised.IsNone();
    recovering = !object->log().vouches();
  } else if (members_->generations.bootstrapping()) {
    return false;
  } else if (const StoredRow row = RowOrInherited(*core_->seam.store, name);
             row.memory != nullptr) {
    chosen = MUTATE(kRowAnswersWithStoredVersion, VersionOf(row), row.chosen);
    pending = !row.promised.IsNone() && !HasLearned(row);
    recovering = row.recovering;
  }
  const bool unchanged = chosen == version && (!pending || PLANTED_BUG(kUnchangedDespitePending)) &&
                         (!recovering || PLANTED_BUG(kUnchangedThoughForgotten));
  DECISION_IF(unchanged, name,
              "confirms to query {} that entry {} is unchanged (pending: {}, recovering: {})",
              round, chosen, pending, recovering);
  return unchanged;
}

void ReadAnswers::AnswerInFull(NodeId to, const ReadQuery& query) {
  Object* const object = objects_->Get(query.object);
  if (object == nullptr) return;
  objects_->sender.Answer(*object, to, query);
  // No timer runs for a pending value that was loaded from disk. An asker that is recovering its
  // votes cannot settle the entry itself, and its clients would wait for anti-entropy.
  if (object->log().HoldsPendingValue() && object->Idle() && !IsLinked<SettleTag>(*object))
    objects_->pending.Watch(*object);
}

}  // namespace paxosstore
