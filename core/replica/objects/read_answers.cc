#include "core/replica/objects/read_answers.h"

#include <memory>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore {
namespace {

std::optional<StoredObjects::Summary> SummaryOrInherited(const StoredObjects& store,
                                                         std::string_view object) {
  const std::optional<StoredObjects::Summary> own = store.SummaryOf(object);
  if (own.has_value() || store.counts().defaults == 0) return own;
  return store.SummaryOf(DefaultObjectOf(SlotOfObject(object)));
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

// Returns whether the full answer would be Unchanged(query). An object leaves memory only when its
// votes are durable, so the store never reveals a vote too early.
bool ReadAnswers::IsUnchanged(const ReadQuery& query) const {
  // Only the full answer lists the objects that do not inherit from the default object.
  if (IsDefaultObject(query.object)) return false;
  EntryId chosen;
  bool pending = false;
  bool recovering = !core_->seam.store->generations().knows_all;
  if (const Object* object = objects_->Peek(query.object)) {
    if (objects_->sender.IsWritingLarge(*object)) return false;
    chosen = object->log().chosen();
    pending = !object->log().pending().durable().promised.IsNone();
    recovering = !object->log().vouches();
  } else if (members_->generations.bootstrapping()) {
    return false;
  } else if (const auto stored = SummaryOrInherited(*core_->seam.store, query.object)) {
    chosen = stored->chosen;
    pending = stored->pending;
    recovering = stored->recovering;
  }
  const bool unchanged = chosen == query.chosen &&
                         (!pending || PLANTED_BUG(kUnchangedDespitePending)) &&
                         (!recovering || PLANTED_BUG(kUnchangedThoughForgotten));
  DECISION_IF(unchanged, query.object,
              "confirms to query {} that entry {} is unchanged (pending: {}, recovering: {})",
              query.round, chosen, pending, recovering);
  return unchanged;
}

void ReadAnswers::AnswerInFull(NodeId to, const ReadQuery& query) {
  if (Object* object = objects_->Get(query.object)) objects_->sender.Answer(*object, to, query);
}

}  // namespace paxosstore
