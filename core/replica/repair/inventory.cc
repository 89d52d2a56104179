#include "core/replica/repair/inventory.h"

#include <algorithm>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/paxoslog/default_object.h"
#include "core/replica/objects/object_names.h"

namespace paxosstore {

// A replica that does not know all objects does not answer, because its list would be mistaken for
// a complete one. It does answer while the operator forces recovery.
void Inventory::Receive(NodeId from, const ListQuery& query) {
  if (!members_->generations->knows_all && !recovery_->IsForced())
    return DECISION(kWholeNode,
                    "does not list its objects for node {}: it does not know all of them", from);
  const auto message = std::make_shared<Message>(ListShared(
      *core_->seam.store, *members_, *objects_, query.with_keys ? core_->seam.self : from, query));
  message->configuration = members_->configuration.id;
  if (members_->spoken_as.contains(from)) return members_->Send(from, message);
  core_->seam.network->Send(from, message);  // `from` is no member; it only forwards requests.
}

void Inventory::Continue() {
  if (members_->generations.rejoining()) return;
  if (pass_.has_value()) {
    for (const std::string& name : std::set<std::string>(pass_->resolving())) {
      if (!core_->failed) Resolve(name);
    }
    return;
  }
  if (!members_->generations->knows_all) return BeginPass();
  // An object that was first written after the confirmation of its range is still recovering.
  // Anti-entropy may take minutes to get to it. A restart may have interrupted the second pass, so
  // each start does it once.
  if (std::exchange(has_begun_second_pass_, true) || PLANTED_BUG(kNewKeysLeftToAntiEntropy)) return;
  if (core_->seam.store->counts().recovering > 0) BeginPass();
}

bool Inventory::FetchesAll() const {
  return !members_->generations->knows_all &&
         std::ranges::all_of(members_->groups.all(), [this](const Group* group) {
           return group->IsQuorum(members_->health.Voters(*group)) &&
                  std::ranges::all_of(group->Nodes(), [this](NodeId node) {
                    return node == core_->seam.self || members_->health.ReceivesFrom(node);
                  });
         });
}

void Inventory::BeginPass() {
  SlotSet held;
  for (const SlotGroup& group : members_->configuration.AllGroups()) {
    if (!group.Has(core_->seam.self)) continue;
    held = held | group.slots;
    if (PLANTED_BUG(kInventoryOfOneGroup)) break;
  }
  DECISION(kWholeNode, "begins a pass of its inventory over slots {}", held);
  Handler* const handler = this;
  pass_.emplace(core_, members_, copies_, ConfirmationRule::kLostVotes, held, handler);
}

void Inventory::Resolve(const std::string& name) {
  const auto stored = core_->seam.store->SummaryOf(name);
  Object* const object = stored.has_value() && !stored->recovering ? nullptr : objects_->Get(name);
  if (object != nullptr && object->log().recovering()) return recovery_->Start(*object);
  if (!core_->failed) pass_->OnResolved(name);
}

void Inventory::OnRecovered(const Object& object) {
  if (pass_.has_value()) pass_->OnResolved(object.name);
}

// Ends the inventory once the log is durable. The generations are stored in a separate file. If a
// crash removed an object from the log after the end was recorded, the object would be mistaken for
// one without any vote.
void Inventory::OnConfirmed() {
  if (members_->generations->knows_all) return pass_.reset();
  if (PLANTED_BUG(kInventoryEndsUnsynced)) return End();
  DECISION(kWholeNode, "waits for its log to be durable before it ends the inventory");
  core_->seam.store->Barrier(core_->IfDurable([this, among = members_->configuration.id] {
    if (among == members_->configuration.id) End();
  }));
}

void Inventory::End() {
  SOMETIMES(kInventoryEnded);
  DECISION(kWholeNode, "ends its inventory of slots {}; it shares {} groups with {}",
           pass_->confirmed(), members_->groups.all().size(), members_->groups.neighbours());
  pass_.reset();
  members_->generations.EndInventory();
  members_->generations.Write([] {});
  // Objects that were only queried are in no peer's list, and in no store where anti-entropy would
  // find them. So their recovery ends here.
  objects_->ForEach([this](Object& object) {
    if (!object.log().recovering() || object.log().chosen() != EntryId()) return;
    const absl::StatusOr<LogState> stored = LoadOrInherit(*core_->seam.store, object.name);
    if (!stored.ok() || stored->recovering) return;
    const DecisionScope scope(object.name);
    ProtocolStep step;
    object.protocol.Trust(step);
    objects_->Do(object, step);
    core_->scheduler->Reschedule(object);
  });
  if (!core_->failed) Continue();
}

}  // namespace paxosstore
