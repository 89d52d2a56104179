#include "core/replica/repair/digest_answers.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/cluster/members_object.h"
#include "core/replica/ranges/object_versions.h"

namespace paxosstore {
namespace {

// One step of repair sends messages about at most this many objects.
constexpr auto kAnsweredAtOnce = THRESHOLD(kRepairsSent, size_t{16});
// No value is sent while the peer's send queue exceeds this size, because votes would be delayed or
// dropped.
constexpr auto kQueueMax = THRESHOLD(kRepairQueueBytes, uint64_t{4} << 20);
constexpr Duration kForQueue = Milliseconds(1);
// To answer a digest, the replica scans at most this many objects, including those of other groups,
// for each object that the answer may cover.
constexpr auto kPassedOverMax = THRESHOLD(kForeignObjects, size_t{16});

}  // namespace

void DigestAnswers::Receive(NodeId from, const VersionDigest& digest) {
  const RepairShare::Meter meter(&core_->repair);
  if (digest.kind != VersionDigest::Kind::kAll) return CompareListed(from, digest);
  Page nothing_yet;
  nothing_yet.upto = digest.after;
  Compare(from, digest, std::move(nothing_yet));
}

// Answers a digest that says nothing about the objects that it leaves out.
void DigestAnswers::CompareListed(NodeId from, const VersionDigest& digest) {
  Answers answers{from, {digest.round, 0, {}}, {}, core_->Now()};
  for (const VersionDigest::Item& item : digest.items) {
    const auto stored = core_->seam.store->SummaryOf(item.object);
    const EntryId ours = stored.has_value() ? KnownVersion(*objects_, *stored) : EntryId();
    // An object without a record may inherit any version, which only Answer finds out.
    if (ours == item.chosen && stored.has_value()) continue;
    // An entry of a default object needs a message that names all records of its slot.
    if (ours > item.chosen && item.vote != 0 && item.vote == stored->fingerprint &&
        !IsDefaultObject(item.object)) {
      answers.reply.chosen_votes.push_back(item);
    } else {
      answers.left.push_back({item.object, item.chosen, ours});
    }
  }
  Answer(std::move(answers));
}

// Reads this replica's versions in the range of the digest, in batches, and then answers.
void DigestAnswers::Compare(NodeId from, VersionDigest digest, Page page) {
  const Instant begun = core_->Now();
  // The peer may lack any number of objects in this range.
  const size_t limit = std::max(ObjectsOfHurriedStep(core_->options), page.items.size() + 1);
  const bool last =
      ReadShared(from, digest.upto, kDigestObjectsAtOnce.Cap(limit - page.items.size()), page);
  const bool enough =
      page.items.size() >= limit || CROSSES(kForeignObjects, page.seen >= limit * kPassedOverMax);
  if (!last && !enough) {
    return core_->repair.Run(
        [this, from, whole = std::move(digest), read = std::move(page)]() mutable {
          Compare(from, std::move(whole), std::move(read));
        });
  }
  std::vector<VersionDigest::Item>& ours = page.items;
  for (VersionDigest::Item& item : ours) item.chosen = objects_->rows.Version(item.object);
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

void DigestAnswers::Answer(Answers answers) {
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
  core_->repair.Run([this, rest = std::move(answers)]() mutable { Answer(std::move(rest)); });
}

// Adds the next objects after `page.upto` to `page`. Returns true if there are no more up to
// `upto`.
bool DigestAnswers::ReadShared(NodeId other, std::string_view upto, size_t objects,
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
bool DigestAnswers::Answer(NodeId to, const Difference& difference) {
  if (PLANTED_BUG(kAntiEntropySilent)) return false;
  Object* object = objects_->Get(difference.object);
  if (object == nullptr) return false;
  // The version in the store's summary may be too high if the record has turned out to be damaged.
  const EntryId theirs = difference.theirs;
  const bool inherits = object->IsInherited();
  const EntryId ours =
      inherits ? object->log().chosen() : std::min(difference.ours, object->log().chosen());
  if (ours == theirs) return false;
  // A digest and its answer wait in the task queues of both replicas many times. If those queues
  // are long, the digest is outdated for all objects that were written meanwhile.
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

}  // namespace paxosstore
