#include "core/replica/group/inventory.h"

#include <algorithm>
#include <utility>

#include "core/base/place.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/replica/membership/members_object.h"

namespace paxosstore {
namespace {

constexpr size_t kNamesPerReply = 512;
// An answer that takes longer than the wait for it is of no use.
constexpr size_t kBytesPerReply = 256 << 10;
constexpr size_t kLookedAtPerReply = 8192;
// Recoveries that start together. Clients of the other replicas wait behind the questions.
constexpr int64_t kStartedAtOnce = 16;

bool IsAskedFor(const ListQuery& query, const EntryStore::Summary& s) {
  const bool may_have_keys =
      (s.live_keys > 0 || s.pending || s.recovering) && !IsInternalObject(s.object);
  return !query.with_keys || may_have_keys;
}

// A reply never ends between two objects of one place, because the asker could not go on there.
ListReply NamesHeldByPlace(const EntryStore& store, const ListQuery& query,
                           absl::FunctionRef<bool(std::string_view object)> counts,
                           size_t looked_at_max) {
  ListReply reply;
  reply.round = query.round;
  reply.next_place = kObjectPlaces;
  const size_t limit = query.limit == 0 ? kNamesPerReply : query.limit;
  size_t looked_at = 0, bytes = 0;
  uint32_t last_place = 0;
  store.VisitByPlace(*query.from_place, [&](const EntryStore::Summary& s) {
    const uint32_t place = PlaceOfObject(s.object);
    const bool is_full =
        reply.objects.size() >= limit || bytes >= kBytesPerReply || looked_at >= looked_at_max;
    if (is_full && place != last_place) {
      reply.next_place = place;
      return false;
    }
    last_place = place;
    ++looked_at;
    if (IsAskedFor(query, s) && counts(s.object))
      bytes += reply.objects.emplace_back(s.object).size();
    return true;
  });
  reply.finished = reply.next_place == kObjectPlaces;
  return reply;
}

}  // namespace

ListReply NamesHeld(const EntryStore& store, const ListQuery& query,
                    absl::FunctionRef<bool(std::string_view object)> counts,
                    const ShardOptions& options) {
  const size_t looked_at_max = options.Capped(kLookedAtPerReply);
  if (query.from_place.has_value()) return NamesHeldByPlace(store, query, counts, looked_at_max);
  ListReply reply;
  reply.round = query.round;
  reply.upto = query.after;
  // Not one alone: it could be the one with the empty name, after which nobody can ask.
  const size_t limit =
      std::clamp<size_t>(query.limit == 0 ? kNamesPerReply : query.limit, 2, looked_at_max);
  size_t looked_at = 0, bytes = 0;
  const auto is_full = [&] { return reply.objects.size() >= limit || bytes >= kBytesPerReply; };
  while (!reply.finished && !is_full() && looked_at < looked_at_max) {
    const size_t wanted = limit - reply.objects.size();
    size_t seen = 0;
    store.Visit(reply.upto, wanted, [&](const EntryStore::Summary& s) {
      if (is_full()) return;
      ++seen;
      reply.upto = s.object;
      if (IsAskedFor(query, s) && counts(s.object))
        bytes += reply.objects.emplace_back(s.object).size();
    });
    looked_at += seen;
    reply.finished = seen < wanted && !is_full();
  }
  return reply;
}

ListReply ListShared(const EntryStore& store, const Members& members, const Objects& objects,
                     NodeId other, const ListQuery& query, const ShardOptions& options) {
  ListReply reply = NamesHeld(
      store, query, [&](std::string_view object) { return members.groups.Share(other, object); },
      options);
  reply.live_keys = objects.CountKeys(Slots());
  if (!query.with_keys) return reply;
  for (const SlotGroup& group : members.configuration.groups)
    reply.keys_by_group.push_back(group.Has(other) ? objects.CountKeys(group.slots) : 0);
  return reply;
}

// Whoever does not know all objects keeps silent: its list would pass for a complete one. Unless
// the operator says that what there is has to do.
void Inventory::Receive(NodeId from, const ListQuery& query) {
  if (!members_->generations.knows_all && !recovery_->MakesDo()) return;
  const auto message = std::make_shared<Message>(
      ListShared(*core_->seam.store, *members_, *objects_,
                 query.with_keys ? core_->seam.self : from, query, core_->options));
  message->configuration = members_->configuration.id;
  if (members_->spoken_as.contains(from)) return members_->Send(from, message);
  core_->seam.network->Send(from, message);  // it passes requests on
}

void Inventory::Continue() {
  if (members_->rejoining) return;
  if (round_ == nullptr) {
    if (members_->generations.knows_all) return BeginOwn();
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
  if (members_->generations.knows_all) return ListOwn();
  if (!round_->last_page) return AskForMore();
  round_->done.insert(round_->asked);
  AskNext();
}

bool Inventory::FetchesAll() const {
  return !members_->generations.knows_all &&
         std::ranges::all_of(members_->groups.all(), [this](const Group* group) {
           return group->IsQuorum(members_->Voters(*group));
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
  round_->answer_by = core_->Now() + core_->options.anti_entropy_every;
  members_->Send(round_->asked, std::make_shared<const Message>(
                                    ListQuery{round_->question, round_->cursors[round_->asked]}));
}

bool Inventory::Receive(const ListReply& reply) {
  if (round_ == nullptr || round_->question != reply.round) return false;
  BeginPage(reply);
  return true;
}

void Inventory::BeginPage(const ListReply& reply) {
  std::string& cursor = round_->cursors[round_->asked];
  round_->open.insert(reply.objects.begin(), reply.objects.end());
  // New keys may lengthen a list faster than it is checked. This replica hears of them as they are
  // made. So beyond as many names as there were keys at first, what the store has can wait for the
  // own list.
  if (round_->listed.empty()) round_->keys_at_first = reply.live_keys;
  uint64_t& listed = round_->listed[round_->asked];
  const bool can_wait = listed > round_->keys_at_first && round_->asked != core_->seam.self &&
                        !PLANTED_BUG(kInventoryChasesNewKeys);
  listed += reply.objects.size();
  // Most names of the second list are in the first one as well: those need not be loaded.
  for (const std::string& name : reply.objects) {
    const auto stored = core_->seam.store->SummaryOf(name);
    if (stored.has_value() && (!stored->recovering || can_wait)) round_->open.erase(name);
  }
  if (!reply.objects.empty()) cursor = reply.objects.back();
  cursor = std::max(cursor, reply.upto);
  round_->last_page = reply.finished;
  round_->question = 0;
  round_->resting = true;
  round_->begun.clear();
  BeginSome();
}

// Begins with the next objects of the page, and rests as long as the rate demands.
void Inventory::BeginSome() {
  int64_t objects = 0;
  for (auto next = round_->open.upper_bound(round_->begun);
       next != round_->open.end() && objects < core_->options.Capped(kStartedAtOnce);
       ++next, ++objects) {
    round_->begun = *next;
  }
  const bool last = round_->open.upper_bound(round_->begun) == round_->open.end();
  const Duration least = Seconds(1) * objects / std::max(core_->options.inventory_rate, 1u);
  auto go_on = [this, last, among = members_->configuration.id] {
    if (round_ == nullptr || among != members_->configuration.id) return;
    if (!last) return BeginSome();
    round_->resting = false;
    Continue();
  };
  core_->seam.executor->After(core_->RestAfterRepair({}, least), core_->Guarded(go_on));
  Continue();
}

// The page goes on when its last object is settled.
void Inventory::OnRecovered(const Object& object) {
  if (round_ == nullptr || round_->open.erase(object.name) == 0) return;
  if (round_->open.empty()) Continue();
}

// The generations are in a file of their own. An object that a crash took from the log afterwards
// would pass for one without any vote.
void Inventory::EndWhenDurable() {
  if (PLANTED_BUG(kInventoryEndsUnsynced)) return End();
  round_->question = 0;
  round_->resting = true;
  core_->seam.store->Barrier(core_->IfDurable([this, among = members_->configuration.id] {
    if (round_ != nullptr && among == members_->configuration.id) End();
  }));
}

void Inventory::End() {
  SOMETIMES(kInventoryEnded);
  round_.reset();
  members_->generations.knows_all = true;
  members_->WriteGenerations([] {});
  // Those that were only asked about are in no list, and in no store where anti-entropy would look.
  objects_->ForEach([this](Object& object) {
    if (!object.log().recovering() || object.log().chosen() != EntryId()) return;
    const absl::StatusOr<LogState> stored = LoadOrInherit(*core_->seam.store, object.name);
    if (!stored.ok() || stored->recovering) return;
    ProtocolStep step;
    object.protocol.Trust(step);
    objects_->Do(object, step);
    core_->events->LookAgain(object);
  });
  has_begun_own_ = false;
  if (!core_->failed) BeginOwn();
}

// Objects that were first written after their page are in no list of the others. Anti-entropy may
// take minutes to get to them. A restart may have cut this short, so each start does it once.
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
  BeginPage(NamesHeld(store, {0, round_->cursors[round_->asked]}, is_held, core_->options));
}

}  // namespace paxosstore
