#include "core/replica/group/recovery.h"

#include <utility>

#include "core/base/planted_bug.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore {
namespace {

// So long the operator's word holds for all objects.
constexpr Duration kMakeDoFor = Seconds(5);

}  // namespace

void Recovery::Start(Object& object) {
  if (object.protocol.asks_witnesses() || members_->rejoining) return;
  ProtocolStep step;
  object.protocol.StartRecovery(core_->NextRound(), /*make_do=*/false, step);
  objects_->Do(object, step);
}

void Recovery::Receive(Object& object, NodeId from, const ReadReply& reply) {
  ProtocolStep step;
  if (object.protocol.Witness(from, reply, MakesDo(), step)) End(object, std::move(step));
}

void Recovery::LookAgain(Object& object) {
  if (!object.protocol.asks_witnesses() || PLANTED_BUG(kRecoveryNeedsAPause)) return;
  ProtocolStep step;
  if (object.protocol.TrustIfWitnessed(MakesDo(), step)) End(object, std::move(step));
}

void Recovery::End(Object& object, ProtocolStep step) {
  objects_->CarryOut(object, std::move(step));
  // If the object has no state, nothing was written above, and its record still says "recovering".
  const bool may_record = core_->seam.store->data_format() >= kDataFormatOfDefaultObjects;
  if (!core_->failed && may_record && core_->seam.store->SummaryOf(object.name).has_value()) {
    objects_->inheritance.Record(object);
  }
  if (!core_->failed) core_->events->Advance(object);
  if (!core_->failed) core_->events->OnRecovered(object);
}

bool Recovery::MakeDo(const std::string& name) {
  Turn turn(core_);
  Object* object = objects_->Get(name);
  if (object == nullptr) return true;
  if (!object->log().recovering()) return false;
  if (members_->rejoining) return true;  // as in Start
  ProtocolStep step;
  object->protocol.StartRecovery(core_->NextRound(), /*make_do=*/true, step);
  objects_->Do(*object, step);
  return true;
}

bool Recovery::MakeDoWithAny() {
  make_do_until_ = core_->Now() + kMakeDoFor;
  return core_->seam.store->counts().recovering > 0 || !members_->generations.knows_all;
}

}  // namespace paxosstore
