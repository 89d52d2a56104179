#include "core/replica/elements/donor.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "core/base/buggify.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/replica/elements/held_entries.h"

namespace paxosstore {
namespace {

// Queries are dropped while the send queue to the asker exceeds this size, because the previous
// answer may still be in it.
constexpr auto kUnderwayMax = THRESHOLD(kDonorQueueBytes, uint64_t{1} << 20);

}  // namespace

// A replica asks again if no answer comes. The repeated query replaces the one that is still
// waiting, so that the queue stays bounded.
void Donor::Receive(NodeId from, const ElementsQuery& query) {
  if (core_->repair.MayRunNow()) return Answer(from, query);
  const auto added = waiting_.insert_or_assign({from, query.object, query.since}, query);
  if (!added.second) return;
  core_->repair.Run([this, from, place = added.first] {
    const ElementsQuery newest = std::move(waiting_.extract(place).mapped());
    if (members_->groups.Share(from, newest.object)) Answer(from, newest);
  });
}

void Donor::Answer(NodeId from, const ElementsQuery& query) {
  if (core_->seam.network->Underway(from) > kUnderwayMax)
    return DECISION(query.object, "is too busy to give node {} elements", from);
  const RepairShare::Meter meter(&core_->repair);
  Object* object = objects_->Get(query.object);
  if (object == nullptr) return;
  ElementsReply reply;
  reply.object = query.object;
  reply.round = query.round;
  reply.since = query.since;
  reply.after = query.after;
  if (object->log().chosen() > query.chosen) reply.newer = object->log().MakeNotice(true).chosen;
  // The asker's copy may depend on this replica's elements, which have to catch up first.
  if (object->log().chosen() < query.chosen) {
    PaxosMessage status = object->log().MakeStatus();
    status.object = object->name;
    members_->Send(from, std::make_shared<const Message>(std::move(status)));
  }
  // Bring the local elements up to date first, so that the reply is as new as possible. If
  // they are behind too, their copy starts at once: the asker's copy may depend on it, while the
  // copies that run here depend on those that are queued at the asker.
  copier_->Prepare(*object, /*wanted=*/false);
  if (core_->failed) return;
  if (HasElements(object->log().chosen_value())) Give(*object, query, &reply);
  DECISION(query.object, "gives node {} {} entries and {} elements of entry {}, since entry {}",
           from, reply.entries.size(), reply.changes.size(), reply.version, reply.since);
  if (!core_->failed) members_->Send(from, std::make_shared<const Message>(std::move(reply)));
}

// Fills `reply` with all entries that the asker lacks if they fit into one piece, and otherwise
// with a piece of the elements. If the engine has no suitable piece, falls back to the entries that
// take the asker part of the way.
void Donor::Give(Object& object, const ElementsQuery& query, ElementsReply* reply) {
  std::vector<ElementsReply::Entry> entries;
  if (query.after.empty() && !BUGGIFY(kNoEntriesToGive)) {
    entries = EntriesAfter(core_, object, query.since, core_->options.copy_piece_bytes);
  }
  const bool all = !entries.empty() && entries.back().entry == object.log().chosen();
  if (!all && AddPiece(object, query, reply)) return;
  if (entries.empty() || entries.back().entry < query.at_least) return;
  SOMETIMES(kGaveEntries);
  SOMETIMES_IF(!all, kGaveSomeEntries);
  reply->entries = std::move(entries);
}

// Returns false if the engine has nothing that may be sent to the asker.
bool Donor::AddPiece(Object& object, const ElementsQuery& query, ElementsReply* reply) {
  if (object.engine.unflushed_copies > 0) return false;
  const StorageEngine& engine = *core_->seam.engine;
  const EntryId applied = engine.Applied(object.name);
  if (applied == EntryId() || applied < query.at_least || applied < query.since) return false;
  const bool known =
      query.since == EntryId() || engine.ChangesKnownSince(object.name) <= query.since;
  reply->image = !known;
  if (query.since != EntryId()) {
    SOMETIMES_IF(known, kGaveChanges);
    SOMETIMES_IF(known && query.since == object.log().chosen(), kGaveEmptyChanges);
  } else {
    SOMETIMES(kGaveImage);
  }
  const size_t bytes_max = BUGGIFY(kTinyPieces) ? 1 : core_->options.copy_piece_bytes;
  absl::StatusOr<StorageEngine::Changes> piece = engine.ReadChanges(
      object.name, known ? query.since : EntryId(),
      known ? std::string_view(query.after) : std::string_view(), known ? bytes_max : 1);
  if (!piece.ok()) {
    copier_->Replace(object, piece.status());
    return true;
  }
  Spend(kElementReadCost, piece->changes.size());
  reply->version = piece->version;
  reply->changes = std::move(piece->changes);
  reply->finished = !CROSSES(kCopyPieceBytes, !piece->finished);
  return true;
}

}  // namespace paxosstore
