#include "core/replica/repair/anti_entropy.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <set>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/cluster/members_object.h"

namespace paxosstore {
namespace {

// After each piece of work, anti-entropy pauses this many times as long, to leave time for clients.
constexpr int64_t kRestPerPiece = 2;
// The pause is capped, because a stall of the process looks like a long piece of work.
constexpr Duration kRestMax = Milliseconds(100);
// Anti-entropy speeds up once this many objects differ, because writes in progress cannot explain
// that many.
constexpr auto kMuch = THRESHOLD(kDifferingObjects, uint32_t{16});
// Anti-entropy yields to client requests after it has read, or sent repairs for, this many objects.
constexpr auto kReadAtOnce = THRESHOLD(kDigestObjects, size_t{32});
constexpr auto kAnsweredAtOnce = THRESHOLD(kRepairsSent, size_t{16});
// No value is sent while the peer's send queue exceeds this size, because votes would be delayed or
// dropped.
constexpr auto kQueueMax = THRESHOLD(kRepairQueueBytes, uint64_t{4} << 20);
constexpr Duration kForQueue = Milliseconds(1);
// A comparison scans at most this many objects, including those of other groups, for each object
// that it may compare.
constexpr auto kPassedOverMax = THRESHOLD(kForeignObjects, size_t{16});

// Returns the number of objects in an accelerated step.
size_t ObjectsOfHurriedStep(ShardCore& core) {
  return size_t{core.options.anti_entropy_objects} * 2;
}

// Merges `found` into ShardStats::recovering, and removes the objects that have been recovered.
void NameRecovering(ShardCore& core, const std::vector<std::string>& found) {
  std::set<std::string> names(found.begin(), found.end());
  for (const std::string& name : core.stats.recovering) {
    const auto stored = core.seam.store->SummaryOf(name);
    if (stored.has_value() && stored->recovering) names.insert(name);
  }
  core.stats.recovering.assign(names.begin(), names.end());
  core.stats.recovering.resize(std::min(names.size(), ShardStats::kNamesMax));
}

}  // namespace

void AntiEntropy::Start() {
  if (members_->groups.alone()) return GoOn(core_->Now(), [this] { SettleAlone(); });
  const Duration pause =
      BUGGIFY(kAntiEntropyAtOnce) ? Milliseconds(1) : core_->options.anti_entropy_every;
  core_->seam.executor->After(pause, core_->Guarded([this] {
    const bool is_due = !std::exchange(step_.hurried, false) && !step_.reading;
    // A new step would discard the replies that are still on their way.
    const bool is_early =
        step_.awaited > 0 &&
        std::ranges::any_of(members_->groups.all(), [this](const Group* group) {
          return core_->Now() - step_.begun < members_->health.ResendTimeout(*group);
        });
    if (is_due && !is_early && !core_->backlog.IsFull()) NextStep();
    if (!core_->failed) scrubber_.Step();
    if (!core_->failed) values_.DropResolved();
    if (!core_->failed) elements_->comparer.CompareSome();
    if (!core_->failed) Start();
  }));
}

// A single node has no peer to compare with, so it scans its objects once after a start. The keys
// of a pending entry are not counted until it is settled, and the log keeps a chosen entry until
// the engine has applied it.
void AntiEntropy::SettleAlone() {
  const Instant begun = core_->Now();
  const Page page = ReadPage(cursor_, kReadAtOnce);
  SOMETIMES_IF(!page.behind.empty() || !page.pending.empty(), kSettledAlone);
  for (const std::string& name : page.behind) {
    Object* object = objects_->Get(name);
    if (object == nullptr || elements_->applier.BringUp(*object) == Applier::Level::kFailed) return;
  }
  for (const std::string& name : page.pending) {
    if (!MarkOrNote(name)) return;
  }
  Settle();
  cursor_ = page.upto;
  if (!page.last && !core_->failed) GoOn(begun, [this] { SettleAlone(); });
}

void AntiEntropy::NextStep() {
  inventory_->Continue();
  if (!core_->failed) Settle();  // Settles the objects of a previous step that got no reply.
  round_.has_gaps |= std::exchange(step_.awaited, 0) > 0;
  if (!core_->failed && cursor_.empty()) BeginRound();
  if (core_->failed) return;
  const size_t usual =
      step_.hurried ? ObjectsOfHurriedStep(*core_) : core_->options.anti_entropy_objects;
  VersionDigest digest;
  digest.round = step_.number = core_->NextRound();
  digest.after = digest.upto = cursor_;
  step_.reading = true;
  Read(std::move(digest), BUGGIFY(kAntiEntropyOneObject) ? 1 : usual);
}

template <typename F>
void AntiEntropy::GoOn(Instant begun, F next) {
  const Duration rest = (core_->Now() - begun) * kRestPerPiece;
  core_->seam.executor->After(std::min(rest, kRestMax), core_->Guarded(std::move(next)));
}

// Reads `left` more objects, some at a time, and sends their versions to another replica.
void AntiEntropy::Read(VersionDigest digest, size_t left) {
  const Instant begun = core_->Now();
  Page page = ReadPage(digest.upto, kReadAtOnce.Cap(left));
  RepairPage(page);
  if (core_->failed) return;
  left -= std::min(left, page.seen);
  round_.expected -= static_cast<int64_t>(page.seen);
  digest.upto = page.upto;
  UseMemory(page.items);
  std::ranges::move(page.items, std::back_inserter(digest.items));
  if (page.last || left == 0) return SendDigest(std::move(digest), page.last);
  GoOn(begun, [this, left, rest = std::move(digest)]() mutable { Read(std::move(rest), left); });
}

void AntiEntropy::BeginRound() {
  const EntryStore::Counts counts = core_->seam.store->counts();
  const bool few = round_.differing < kMuch + counts.objects / 1000;
  core_->stats.objects_behind = few ? 0 : round_.differing;
  DECISION_IF(round_.differing > 0, kWholeNode,
              "ends a round of anti-entropy: {} of {} objects differed", round_.differing,
              counts.objects);
  round_ = {.differing = 0,
            .expected = static_cast<int64_t>(counts.objects),
            .found_little = few && (round_.found_little || !round_.has_gaps),
            .has_gaps = false};
  damaged_->Poll();
}

AntiEntropy::Page AntiEntropy::ReadPage(std::string_view after, size_t objects) {
  Page page;
  core_->seam.store->Visit(after, objects, [&](const EntryStore::Summary& s) {
    ++page.seen;
    page.upto = s.object;
    if (members_->groups.Of(s.object) == nullptr) return;
    page.items.push_back({std::string(s.object), s.chosen});
    if (s.recovering) page.recovering.emplace_back(s.object);
    if (s.pending) page.pending.emplace_back(s.object);
    const EntryId applied = core_->seam.engine->Applied(s.object);
    const bool has = s.elements != Value::Elements::kNone;
    const bool behind = has ? applied != s.chosen : applied != EntryId();
    if (behind) page.behind.emplace_back(s.object);
    if (s.recovering || behind) damaged_->NoteMissing(s.object, s.chosen);
  });
  page.last = page.seen < objects;
  return page;
}

// Updates `items` with the versions of the objects in memory, because the store lags behind them
// (see ObjectLog::needs_mark).
void AntiEntropy::UseMemory(std::vector<VersionDigest::Item>& items) const {
  for (VersionDigest::Item& item : items) {
    item.chosen = objects_->rows.Version(item.object);
  }
}

void AntiEntropy::SendDigest(VersionDigest digest, bool last) {
  step_.reading = false;
  damaged_->Check(/*all_seen=*/last);
  if (core_->failed) return;
  step_.begun = core_->Now();
  cursor_ = std::max(digest.after, digest.upto);
  if (last && !PLANTED_BUG(kAntiEntropyGoesRoundOnce)) cursor_ = std::string();
  digest.checksums = values_.TakeChecksums();
  digest.upto = cursor_;
  std::vector<NodeId> told;
  for (const Group* group : members_->groups.all()) {
    if (std::ranges::any_of(told, [group](NodeId node) { return group->Contains(node); })) continue;
    const NodeId peer = told.emplace_back(ChoosePeer(*group));
    VersionDigest shared = digest;
    const auto is_foreign = [&](const auto& one) {
      return !members_->groups.Share(peer, one.object);
    };
    std::erase_if(shared.items, is_foreign);
    std::erase_if(shared.checksums, is_foreign);
    members_->Send(peer, std::make_shared<const Message>(std::move(shared)));
    if (PLANTED_BUG(kOneGroupCompared)) break;
  }
  step_.awaited = static_cast<uint32_t>(told.size());
  step_.differing = 0;
}

NodeId AntiEntropy::ChoosePeer(const Group& group) {
  const uint64_t drawn = core_->seam.random->Below(Draw::kPeerChoice, group.size - 1);
  // Prefer a replica that answers. A replica that has lost its disk fetches what it lacks by
  // itself.
  const ReplicaSet silent = members_->health.Silent(group);
  const auto good = [&](ReplicaIndex i) {
    return i != group.self && members_->health.ReceivesFrom(group.nodes[i]) && !silent[i];
  };
  ReplicaIndex other = (group.self + 1 + drawn) % group.size;
  for (size_t i = 1; i < group.size && !good(other); ++i) other = (other + 1) % group.size;
  return group.nodes[other == group.self ? (other + 1) % group.size : other];
}

void AntiEntropy::RepairPage(const Page& page) {
  for (const std::string& name : page.behind) {
    DECISION(name, "finds in anti-entropy that its elements are behind its log");
    if (core_->failed || PLANTED_BUG(kBehindUntilAsked)) break;
    if (!elements_->copies.HasRoom()) {
      const Object* held = objects_->Peek(name);
      if (held == nullptr || !held->IsCopying()) elements_->copies.Enqueue(name);
      continue;
    }
    Object* object = objects_->Get(name);
    if (object == nullptr) return;
    elements_->copier.Prepare(*object, /*wanted=*/false);
  }
  if (!page.recovering.empty()) NameRecovering(*core_, page.recovering);
  for (const std::string& name : page.recovering) {
    Object* object = core_->failed ? nullptr : objects_->Get(name);
    if (object == nullptr) return;
    if (object->log().recovering()) recovery_->Start(*object);
  }
  for (const std::string& name : page.pending) {
    if (!MarkOrNote(name)) return;
  }
}

// Handles an object that is pending in the store, if it is idle: writes the chosen mark if the
// entry is known to be chosen, and otherwise queues the object for Settle. Returns false if the
// store has failed.
bool AntiEntropy::MarkOrNote(const std::string& name) {
  StoreHandle handle;
  const Row row = objects_->rows.Find(name, &handle);
  if (HasLearned(row.stored) || (row.stored.memory != nullptr && row.stored.memory->bundled)) {
    objects_->rows.Mark(row);
    return true;
  }
  // A promise alone leaves nothing to mark or to settle, and its row may expect a bundled value.
  if (row.stored.accepted.IsNone()) return true;
  Object* object = objects_->Get(name);
  if (object == nullptr) return false;
  if (!object->Idle()) return true;
  if (object->log().needs_mark()) {
    SOMETIMES(kAntiEntropyMarked);
    objects_->writer.MarkChosen(*object);
  } else {
    step_.unsettled.push_back(name);
  }
  return true;
}

// Starts to settle the entries that are pending in the store and that the peer did not know to be
// chosen either. Returns how many it has started.
uint32_t AntiEntropy::Settle() {
  uint32_t begun = 0;
  for (const std::string& name : std::exchange(step_.unsettled, {})) {
    Object* object = objects_->Get(name);
    if (object == nullptr) break;
    if (!object->Idle() || !object->log().HoldsPendingValue() || IsLinked<SettleTag>(*object)) {
      continue;
    }
    SOMETIMES(kAntiEntropySettled);
    DECISION(name, "settles entry {}, which anti-entropy found pending",
             object->log().pending_entry());
    objects_->Settle(*object);
    ++begun;
  }
  return begun;
}

// --- messages from other replicas

void AntiEntropy::Receive(NodeId from, const VersionDigest& digest) {
  values_.Receive(from, digest.checksums);
  Page nothing_yet;
  nothing_yet.upto = digest.after;
  Compare(from, digest, std::move(nothing_yet));
}

// Reads this replica's versions in the range of the digest, in batches, and then answers.
void AntiEntropy::Compare(NodeId from, VersionDigest digest, Page page) {
  const Instant begun = core_->Now();
  // The peer may lack any number of objects in this range.
  const size_t limit = std::max(ObjectsOfHurriedStep(*core_), page.items.size() + 1);
  const bool last = ReadShared(from, digest.upto, kReadAtOnce.Cap(limit - page.items.size()), page);
  const bool enough =
      page.items.size() >= limit || CROSSES(kForeignObjects, page.seen >= limit * kPassedOverMax);
  if (!last && !enough) {
    return GoOn(begun, [this, from, whole = std::move(digest), read = std::move(page)]() mutable {
      Compare(from, std::move(whole), std::move(read));
    });
  }
  std::vector<VersionDigest::Item>& ours = page.items;
  UseMemory(ours);
  Answers answers{from, {digest.round, 0, {}}, {}, begun};
  VersionDigestReply& reply = answers.reply;
  if (enough) reply.upto = page.upto;
  const auto answer = [&](const std::string& name, EntryId its, EntryId own) {
    if (its != own) {
      DECISION(name, "finds in anti-entropy that node {} has entry {}, and itself {}", from, its,
               own);
      answers.left.push_back({name, its, own});
    }
  };
  auto mine = ours.begin();
  for (const VersionDigest::Item& item : digest.items) {
    // This replica has not read its own objects beyond `reply.upto`.
    if (!reply.upto.empty() && item.object > reply.upto) break;
    for (; mine != ours.end() && mine->object < item.object; ++mine) {
      answer(mine->object, EntryId(), mine->chosen);
    }
    const bool both = mine != ours.end() && mine->object == item.object;
    answer(item.object, item.chosen, both ? mine->chosen : EntryId());
    if (both) ++mine;
  }
  for (; mine != ours.end(); ++mine) answer(mine->object, EntryId(), mine->chosen);
  Answer(std::move(answers));
}

void AntiEntropy::Answer(Answers answers) {
  const Instant begun = core_->Now();
  const auto is_backed_up = [&] {
    return core_->seam.network->Underway(answers.to) > kQueueMax &&
           !PLANTED_BUG(kAntiEntropyFloods);
  };
  for (size_t i = 0; i < kAnsweredAtOnce && !answers.left.empty() && !is_backed_up(); ++i) {
    if (Answer(answers.to, answers.left.front())) ++answers.reply.differ;
    answers.last = std::move(answers.left.front().object);
    answers.left.pop_front();
  }
  if (core_->failed) return;
  if (!answers.left.empty() && is_backed_up()) {
    if (begun - answers.begun < core_->options.anti_entropy_every / 2) {
      core_->seam.executor->After(
          kForQueue,
          core_->Guarded([this, rest = std::move(answers)]() mutable { Answer(std::move(rest)); }));
      return;
    }
    // Reply now, because the peer would ignore a later reply. The remaining differences are left to
    // the next step or the next round.
    if (!answers.last.empty()) answers.reply.upto = answers.last;
    answers.reply.differ += static_cast<uint32_t>(std::exchange(answers.left, {}).size());
  }
  if (answers.left.empty()) {
    return members_->Send(answers.to, std::make_shared<const Message>(answers.reply));
  }
  GoOn(begun, [this, rest = std::move(answers)]() mutable { Answer(std::move(rest)); });
}

// Adds the next objects after `page.upto` to `page`. Returns true if there are no more up to
// `upto`.
bool AntiEntropy::ReadShared(NodeId other, std::string_view upto, size_t objects,
                             Page& page) const {
  const size_t before = page.seen;
  core_->seam.store->Visit(std::string(page.upto), objects, [&](const EntryStore::Summary& s) {
    if (!upto.empty() && s.object > upto) return;
    ++page.seen;
    page.upto = s.object;
    if (members_->groups.Share(other, s.object))
      page.items.push_back({std::string(s.object), s.chosen});
  });
  return page.seen - before < objects;
}

// Sends the peer what it needs to repair one object whose versions differ. Returns true if the
// difference should make anti-entropy run faster. That is not so for an object that is being
// written, because some replica always lags behind a write.
bool AntiEntropy::Answer(NodeId to, const Difference& difference) {
  if (PLANTED_BUG(kAntiEntropySilent)) return false;
  Object* object = objects_->Get(difference.object);
  if (object == nullptr) return false;
  // The version in the store's summary may be too high if the record has turned out to be damaged.
  const EntryId theirs = difference.theirs;
  const bool inherits = object->IsInherited();
  const EntryId ours =
      inherits ? object->log().chosen() : std::min(difference.ours, object->log().chosen());
  if (inherits && ours == theirs) return false;
  // A comparison passes the queues of both replicas many times. If these are long, it is outdated
  // for all objects that were written meanwhile.
  const Duration queued = members_->health.QueueDelay(object->log().group());
  if (queued > Duration() && core_->Now() - object->chosen_at() <
                                 std::max(queued * 32, core_->options.request_timeout * 2))
    return false;
  const bool is_recent = core_->Now() - object->chosen_at() <= core_->options.anti_entropy_every;
  // A replica that is briefly one entry behind most likely has the value, and lacks only the commit
  // notice.
  const ObjectLog& log = object->log();
  const bool they_hold =
      ours == theirs.Next() && is_recent && objects_->sender.IsLarge(log.chosen_value());
  const bool we_hold = theirs == ours.Next() && (!object->Idle() || IsLinked<SettleTag>(*object)) &&
                       objects_->sender.IsLarge(log.pending().actual().value);
  if ((they_hold || we_hold) && !PLANTED_BUG(kAntiEntropyRepeatsLarge)) return false;
  DECISION(object->name,
           "{} node {} (its entry: {}, own: {}, written recently: {}, bytes queued: {})",
           ours > theirs ? "sends its value to" : "asks for the value of", to, theirs, ours,
           is_recent, core_->seam.network->Underway(to));
  ++core_->stats.catch_ups;
  if (ours > theirs) SOMETIMES(kAntiEntropyGave);
  if (ours < theirs) SOMETIMES(kAntiEntropyAsked);
  PaxosMessage answer = ours > theirs ? log.MakeNotice(/*with_value=*/true) : log.MakeStatus();
  answer.object = object->name;
  members_->Send(to, std::make_shared<const Message>(std::move(answer)));
  // A peer that lists no version of a deleted object may have garbage-collected its tombstone. That
  // difference cannot be repaired, so it must not speed anti-entropy up.
  const bool may_be_removed = theirs == EntryId() && ours > theirs &&
                              !IsInternalObject(object->name) && log.chosen_value()->live_keys == 0;
  return !is_recent && !may_be_removed;
}

void AntiEntropy::Receive(const VersionDigestReply& reply) {
  if (reply.round != step_.number) return;
  if (!reply.upto.empty() && (cursor_.empty() || reply.upto < cursor_)) cursor_ = reply.upto;
  round_.differing += reply.differ;
  step_.differing += reply.differ;
  if (step_.awaited > 0 && --step_.awaited > 0) return;
  const uint32_t found = std::exchange(step_.differing, 0) + Settle();
  DECISION_IF(
      found > 0, kWholeNode,
      "ends a step of anti-entropy at '{}' with {} differences (the inventory is running: {})",
      cursor_, found, inventory_->FetchesAll());
  // Do not overtake the inventory, which obeys the rate limit that the operator has set.
  if (inventory_->FetchesAll() && !PLANTED_BUG(kInventoryOvertaken)) return;
  const bool much = !round_.found_little || found >= kMuch || (found > 0 && BUGGIFY(kHurryForOne));
  // New keys may be created faster than the regular steps cover them. The round would then never
  // end.
  const bool overdue =
      round_.expected < 0 && !cursor_.empty() && !PLANTED_BUG(kAntiEntropyChasesNewKeys);
  if ((much || overdue) && !core_->failed && !PLANTED_BUG(kAntiEntropyNeverHurries)) HurryOn(found);
}

// Starts the next step early. This is done if there is much to repair, if that is not known yet, or
// if the round is overdue. The next step waits only until the repairs of this step are durable,
// plus a pause, so repair keeps pace with the links and the disk but never outruns them.
void AntiEntropy::HurryOn(uint32_t found) {
  SOMETIMES(kAntiEntropyHurried);
  step_.hurried = true;
  core_->seam.store->Barrier([this, found, alive = core_->alive,
                              number = step_.number](const absl::Status& durable) {
    if (!*alive || core_->failed || !durable.ok()) return;
    const Duration rest = core_->Now() - step_.begun;
    DECISION_IF(found > 0, kWholeNode, "hurries anti-entropy: the next step follows in {}", rest);
    core_->seam.executor->After(rest, core_->Guarded([this, number] {
      if (number == step_.number) NextStep();
    }));
  });
}

}  // namespace paxosstore
