#include "core/replica/repair/inventory.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/cluster/members_object.h"
#include "core/replica/objects/object_names.h"

namespace paxosstore {
namespace {

// At most this many recoveries start together, because clients of the other replicas wait behind
// their queries.
constexpr auto kStartedAtOnce = THRESHOLD(kStartedRecoveries, int64_t{16});

}  // namespace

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
  if (round_ == nullptr) {
    if (members_->generations->knows_all) return BeginOwn();
    round_ = std::make_unique<Round>();
    round_->asked = members_->configuration.members.front().id;
    return AskNext();
  }
  std::erase_if(round_->open, [this](const std::string& name) {
    if (name > round_->begun) return false;
    Object* object = objects_->Get(name);
    if (object == nullptr || !object->log().recovering()) return true;
    recovery_->Start(*object);
    return false;
  });
  if (core_->failed || !round_->open.empty() || round_->resting) return;
  if (round_->question != 0) {
    if (core_->Now() >= round_->answer_by) AskNext();
    return;
  }
  if (members_->generations->knows_all) return ListOwn();
  if (!round_->last_page) return AskForMore();
  round_->done.insert(round_->asked);
  AskNext();
}

bool Inventory::FetchesAll() const {
  return !members_->generations->knows_all &&
         std::ranges::all_of(members_->groups.all(), [this](const Group* group) {
           return group->IsQuorum(members_->health.Voters(*group));
         });
}

bool Inventory::LacksWitnesses(const Group& group) const {
  const ReplicaSet witnesses =
      group.Where([&](ReplicaIndex i) { return round_->done.contains(group.nodes[i]); });
  return !MUTATE(kInventoryOfOne, group.IsQuorum(witnesses), witnesses.any());
}

void Inventory::AskNext() {
  std::set<NodeId> needed;
  for (const Group* group : members_->groups.all()) {
    if (LacksWitnesses(*group)) {
      needed.insert(group->Nodes().begin(), group->Nodes().end());
    } else if (PLANTED_BUG(kInventoryOfOneGroup)) {
      return EndWhenDurable();
    }
  }
  if (needed.empty()) return EndWhenDurable();
  std::erase_if(needed, [this](NodeId node) {
    return node == core_->seam.self || round_->done.contains(node);
  });
  const auto next = needed.upper_bound(round_->asked);
  round_->asked = next == needed.end() ? *needed.begin() : *next;
  AskForMore();
}

void Inventory::AskForMore() {
  round_->question = core_->NextRound();
  round_->answer_by = core_->Now() + std::max(core_->options.anti_entropy_every,
                                              members_->health.ResendTimeout(round_->asked));
  members_->Send(round_->asked, std::make_shared<const Message>(
                                    ListQuery{round_->question, round_->cursors[round_->asked]}));
}

bool Inventory::Receive(const ListReply& reply) {
  if (round_ == nullptr || round_->question != reply.round) return false;
  BeginPage(reply);
  return true;
}

void Inventory::BeginPage(const ListReply& reply) {
  CHECK(round_->open.empty());
  std::string& cursor = round_->cursors[round_->asked];
  round_->open.insert(reply.objects.begin(), reply.objects.end());
  // New keys may lengthen a list faster than it is checked. This replica learns of them as they are
  // created. So once a peer has listed more names than there were keys at first, objects that the
  // local store has are left for ListOwn.
  if (round_->listed.empty()) round_->keys_at_first = reply.live_keys;
  uint64_t& listed = round_->listed[round_->asked];
  const bool can_wait = listed > round_->keys_at_first && round_->asked != core_->seam.self &&
                        !PLANTED_BUG(kInventoryChasesNewKeys);
  listed += reply.objects.size();
  // Most names in a later peer's list were in an earlier peer's too, and need not be loaded again.
  for (const std::string& name : reply.objects) {
    const auto stored = core_->seam.store->SummaryOf(name);
    if (!stored.has_value() || (stored->recovering && !can_wait)) continue;
    SOMETIMES_IF(can_wait && members_->groups.all().size() > 1, kNewKeySkippedAmongGroups);
    round_->open.erase(name);
  }
  if (!reply.objects.empty()) cursor = reply.objects.back();
  cursor = std::max(cursor, reply.upto);
  DECISION(kWholeNode,
           "has to recover {} of the {} objects that node {} lists ({} so far, {} keys at first, "
           "last page: {})",
           round_->open.size(), reply.objects.size(), round_->asked, listed, round_->keys_at_first,
           reply.finished);
  round_->last_page = reply.finished;
  round_->question = 0;
  round_->resting = true;
  round_->begun.clear();
  BeginSome();
}

// Starts to check the next objects of the page, and then pauses as long as the rate limit requires.
void Inventory::BeginSome() {
  int64_t objects = 0;
  for (auto next = round_->open.upper_bound(round_->begun);
       next != round_->open.end() && objects < kStartedAtOnce; ++next, ++objects) {
    round_->begun = *next;
  }
  const bool last = round_->open.upper_bound(round_->begun) == round_->open.end();
  auto go_on = [this, last, among = members_->configuration.id] {
    if (round_ == nullptr || among != members_->configuration.id) return;
    if (!last) return BeginSome();
    round_->resting = false;
    Continue();
  };
  core_->repair.RunAfterObjects(static_cast<uint64_t>(objects), go_on);
  Continue();
}

// The inventory continues when the last object of the page is recovered.
void Inventory::OnRecovered(const Object& object) {
  if (round_ == nullptr || round_->open.erase(object.name) == 0) return;
  if (round_->open.empty()) Continue();
}

// Ends the inventory once the log is durable. The generations are stored in a separate file. If a
// crash removed an object from the log after the end was recorded, the object would be mistaken for
// one without any vote.
void Inventory::EndWhenDurable() {
  if (PLANTED_BUG(kInventoryEndsUnsynced)) return End();
  DECISION(kWholeNode, "waits for its log to be durable before it ends the inventory");
  round_->question = 0;
  round_->resting = true;
  core_->seam.store->Barrier(core_->IfDurable([this, among = members_->configuration.id] {
    if (round_ != nullptr && among == members_->configuration.id) End();
  }));
}

void Inventory::End() {
  SOMETIMES(kInventoryEnded);
  DECISION(kWholeNode, "ends its inventory with the lists of nodes {}; it shares {} groups with {}",
           round_->done, members_->groups.all().size(), members_->groups.neighbours());
  round_.reset();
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
  has_begun_own_ = false;
  if (!core_->failed) BeginOwn();
}

// Objects that were first written after their page are in no list of the others. Anti-entropy may
// take minutes to get to them. A restart may have interrupted this scan, so each start does it
// once.
void Inventory::BeginOwn() {
  if (std::exchange(has_begun_own_, true) || PLANTED_BUG(kNewKeysLeftToAntiEntropy)) return;
  round_ = std::make_unique<Round>();
  round_->asked = core_->seam.self;
  ListOwn();
}

void Inventory::ListOwn() {
  const EntryStore& store = *core_->seam.store;
  if (round_->last_page || store.counts().recovering == 0) return round_.reset();
  const auto is_held = [this](std::string_view name) {
    return members_->groups.Of(name) != nullptr;
  };
  BeginPage(NamesHeld(store, {0, round_->cursors[round_->asked]}, is_held));
}

}  // namespace paxosstore
