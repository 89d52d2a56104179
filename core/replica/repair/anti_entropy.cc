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
#include "core/replica/objects/row_marker.h"
#include "core/replica/ranges/object_versions.h"

namespace paxosstore {
namespace {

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

bool AntiEntropy::ComparesRanges() const {
  return core_->seam.store->data_format() >= kDataFormatOfRangeCopies;
}

// The inventory and the state transfer fetch all objects themselves, at the rate that the operator
// allows. A disk that is nearly full keeps its last space for votes and deletions.
bool AntiEntropy::YieldsToOtherWork() const {
  return (inventory_->FetchesAll() && !PLANTED_BUG(kInventoryOvertaken)) ||
         members_->generations->taken_over < members_->configuration.id ||
         !core_->seam.store->HasRoom();
}

void AntiEntropy::Start() {
  if (members_->groups.alone()) return core_->repair.Run([this] { SettleAlone(); });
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
    if (!core_->failed && ComparesRanges() && !core_->backlog.IsFull())
      comparer_.OnInterval(YieldsToOtherWork());
    catches_up_ = comparer_.IsHurrying();
    if (!core_->failed) MarkRowsAfterWrites();
    if (!core_->failed) scrubber_.Step();
    if (!core_->failed) values_.DropResolved();
    if (!core_->failed) elements_->comparer.CompareSome();
    if (!core_->failed) Start();
  }));
}

// Writes the chosen marks of all rows once the writes have paused for an interval. The regular
// steps of anti-entropy would take minutes for that. While clients write, the next record of a row
// often makes its mark unnecessary.
void AntiEntropy::MarkRowsAfterWrites() {
  const uint64_t now = core_->seam.store->SummaryOfRange(Places()).fingerprint;
  if (std::exchange(last_fingerprint_, now) == now &&
      std::exchange(marked_fingerprint_, now) != now)
    MarkManyRows(core_, &objects_->rows, [] {});
}

// A single node has no peer to compare with, so it scans its objects once after a start. The keys
// of a pending entry are not counted until it is settled, and the log keeps a chosen entry until
// the engine has applied it.
void AntiEntropy::SettleAlone() {
  const Page page = ReadPage(cursor_, kDigestObjectsAtOnce, /*lists=*/false);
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
  if (!page.last && !core_->failed) core_->repair.Run([this] { SettleAlone(); });
}

void AntiEntropy::NextStep() {
  inventory_->Continue();
  if (!core_->failed) Settle();  // Settles the objects of a previous step that got no reply.
  round_.has_gaps |= std::exchange(step_.awaited, 0) > 0;
  if (!core_->failed && cursor_.empty()) BeginRound();
  if (core_->failed) return;
  const size_t usual =
      step_.hurried ? ObjectsOfHurriedStep(core_->options) : core_->options.anti_entropy_objects;
  VersionDigest digest;
  digest.round = step_.number = core_->NextRound();
  digest.after = digest.upto = cursor_;
  if (ComparesRanges()) digest.kind = VersionDigest::Kind::kVotes;
  step_.reading = true;
  Read(std::move(digest), BUGGIFY(kAntiEntropyOneObject) ? 1 : usual);
}

// Reads `left` more objects, some at a time, and then sends the digest.
void AntiEntropy::Read(VersionDigest digest, size_t left) {
  Page page = ReadPage(digest.upto, kDigestObjectsAtOnce.Cap(left),
                       digest.kind == VersionDigest::Kind::kAll);
  RepairPage(page);
  if (core_->failed) return;
  left -= std::min(left, page.seen);
  round_.expected -= static_cast<int64_t>(page.seen);
  digest.upto = page.upto;
  std::ranges::move(page.items, std::back_inserter(digest.items));
  if (page.last || left == 0) return SendDigest(std::move(digest), page.last);
  core_->repair.Run(
      [this, left, rest = std::move(digest)]() mutable { Read(std::move(rest), left); });
}

void AntiEntropy::BeginRound() {
  const EntryStore::Counts counts = core_->seam.store->counts();
  const bool few = FewDiffer(round_.differing, counts.objects);
  if (!ComparesRanges()) comparer_.Conclude(round_.differing, round_.has_gaps);
  round_ = {.differing = 0,
            .expected = static_cast<int64_t>(counts.objects),
            .found_little = few && (round_.found_little || !round_.has_gaps),
            .has_gaps = false};
  damaged_->Poll();
}

AntiEntropy::Page AntiEntropy::ReadPage(std::string_view after, size_t objects, bool lists) {
  Page page;
  core_->seam.store->Visit(after, objects, [&](const EntryStore::Summary& s) {
    ++page.seen;
    page.upto = s.object;
    if (members_->groups.Of(s.object) == nullptr) return;
    if (lists) page.items.push_back({std::string(s.object), KnownVersion(*objects_, s)});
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

void AntiEntropy::SendDigest(VersionDigest digest, bool last) {
  step_.reading = false;
  damaged_->Check(/*all_seen=*/last);
  if (core_->failed) return;
  step_.begun = core_->Now();
  cursor_ = std::max(digest.after, digest.upto);
  if (last && !PLANTED_BUG(kAntiEntropyGoesRoundOnce)) cursor_ = std::string();
  if (digest.kind == VersionDigest::Kind::kVotes) {
    for (const std::string& name : step_.unsettled) {
      if (const auto stored = core_->seam.store->SummaryOf(name))
        digest.items.push_back(DescribeVersion(*objects_, *stored));
    }
    if (step_.hurried && digest.items.empty() && !last) return EndStep();
  }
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
  // After a crash, most votes are chosen and lack only their chosen marks. Writing such a mark does
  // not require loading the object.
  if (!row.stored.has_elements && objects_->Peek(name) == nullptr) {
    step_.unsettled.push_back(name);
    return true;
  }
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
    const auto stored = core_->seam.store->SummaryOf(name);
    if (!stored.has_value() || !stored->voted) continue;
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
  answers_.Receive(from, digest);
}

void AntiEntropy::Receive(const VersionDigestReply& reply) {
  const RepairShare::Meter meter(&core_->repair);
  if (comparer_.Receive(reply) || reply.round != step_.number) return;
  for (const ObjectVersion& vote : reply.chosen_votes) {
    if (members_->groups.Of(vote.object) != nullptr) ranges_->writer.LearnVote(vote);
    if (core_->failed) return;
  }
  if (!reply.upto.empty() && (cursor_.empty() || reply.upto < cursor_)) cursor_ = reply.upto;
  round_.differing += reply.differ;
  step_.differing += reply.differ + static_cast<uint32_t>(reply.chosen_votes.size());
  if (step_.awaited == 0 || --step_.awaited == 0) EndStep();
}

void AntiEntropy::EndStep() {
  const uint32_t found = std::exchange(step_.differing, 0) + Settle();
  DECISION_IF(
      found > 0, kWholeNode,
      "ends a step of anti-entropy at '{}' with {} differences (the inventory is running: {})",
      cursor_, found, inventory_->FetchesAll());
  // Do not overtake the inventory, which obeys the rate limit that the operator has set.
  if (inventory_->FetchesAll() && !PLANTED_BUG(kInventoryOvertaken)) return;
  const bool much =
      !round_.found_little || !FewDiffer(found, 0) || (found > 0 && BUGGIFY(kHurryForOne));
  // New keys may be created faster than the regular steps cover them. The round would then never
  // end.
  const bool overdue =
      round_.expected < 0 && !cursor_.empty() && !PLANTED_BUG(kAntiEntropyChasesNewKeys);
  if ((much || overdue) && !core_->failed && !PLANTED_BUG(kAntiEntropyNeverHurries)) HurryOn();
}

// Starts the next step early. It waits only until the repairs of this step are durable, and for the
// repair share. So repair keeps pace with the links and the disk but never outruns them.
void AntiEntropy::HurryOn() {
  SOMETIMES(kAntiEntropyHurried);
  step_.hurried = true;
  core_->seam.store->Barrier(core_->IfDurable([this, number = step_.number] {
    const auto next = [this, number] {
      if (number == step_.number) NextStep();
    };
    if (!std::exchange(catches_up_, false)) return core_->repair.Run(next);
    core_->seam.executor->After(core_->options.anti_entropy_every / 2, core_->Guarded(next));
  }));
}

}  // namespace paxosstore
