#include "core/replica/repair/recovery.h"

#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore {

void Recovery::Start(Object& object) {
  CHECK(object.log().recovering());
  if (object.protocol.asks_witnesses() || generations_->rejoining()) return;
  DECISION(object.name, "starts to recover its votes after entry {}", object.log().chosen());
  const DecisionScope scope(object.name);
  ProtocolStep step;
  object.protocol.StartRecovery(core_->NextRound(), /*forced=*/false, step);
  objects_->Do(object, step);
}

void Recovery::Receive(Object& object, NodeId from, const ReadReply& reply) {
  const DecisionScope scope(object.name);
  ProtocolStep step;
  if (object.protocol.Witness(from, reply, IsForced(), step)) End(object, std::move(step));
}

void Recovery::CheckAgain(Object& object) {
  if (!object.protocol.asks_witnesses() || PLANTED_BUG(kRecoveryNeedsAPause)) return;
  const DecisionScope scope(object.name);
  ProtocolStep step;
  if (object.protocol.TrustIfWitnessed(IsForced(), step)) End(object, std::move(step));
}

bool Recovery::EndUnopposed(const std::string& name) {
  StoreHandle handle;
  const StoredRow stored = core_->seam.store->FindRow(name, &handle);
  if (!stored.recovering) return true;
  if (stored.chosen == EntryId()) return false;
  SOMETIMES(kRecoveryEndedByRange);
  DECISION(name, "may vote after entry {}: the other replicas have confirmed its range",
           stored.chosen);
  if (Object* const object = objects_->Find(name)) {
    const DecisionScope scope(object->name);
    ProtocolStep step;
    object->protocol.Trust(step);
    End(*object, std::move(step));
    return true;
  }
  // An empty promise clears the record's `recovering` flag, as in ObjectLog::Trust.
  EntryRecord record;
  record.object = name;
  record.entry = stored.chosen.Next();
  record.handle = &handle;
  if (core_->seam.observer != nullptr) core_->seam.observer->OnState(name, record.entry, {});
  core_->seam.store->Write(record, Done());
  return true;
}

void Recovery::End(Object& object, ProtocolStep step) {
  objects_->CarryOut(object, std::move(step));
  // If the object has no state, nothing was written above, and its record still says "recovering".
  const bool may_record = core_->seam.store->data_format() >= kDataFormatOfDefaultObjects;
  if (!core_->failed && may_record && core_->seam.store->SummaryOf(object.name).has_value()) {
    objects_->inheritance.Record(object);
  }
  if (!core_->failed) core_->scheduler->Advance(object);
  if (!core_->failed) core_->events->OnRecovered(object);
}

bool Recovery::ForceRecovery(const std::string& name) {
  Turn turn(core_);
  Object* object = objects_->Get(name);
  if (object == nullptr) return true;
  if (!object->log().recovering()) return false;
  // Recovery cannot start while the replica is rejoining.
  if (generations_->rejoining()) return true;
  DECISION(name, "forces the recovery of its votes, as the operator asks");
  const DecisionScope scope(object->name);
  ProtocolStep step;
  object->protocol.StartRecovery(core_->NextRound(), /*forced=*/true, step);
  objects_->Do(*object, step);
  return true;
}

bool Recovery::ForceRecoveryOfAll() {
  forced_until_ = core_->Now() + kForcedRecoveryFor;
  return core_->seam.store->counts().recovering > 0 || !(*generations_)->knows_all;
}

}  // namespace paxosstore
