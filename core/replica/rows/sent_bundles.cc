#include "core/replica/rows/sent_bundles.h"

#include <algorithm>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"

namespace paxosstore {

namespace {

// A bundle takes no further item once it is this long.
constexpr auto kBundleBytes = THRESHOLD(kBundleBytes, size_t{32} << 10);

// Returns a number that names the generation and the start of this replica, as ShardCore::NextRound
// does for reads. Bit 55 keeps the two kinds apart.
uint64_t NumberOfAccepts(Incarnation incarnation, uint32_t count) {
  return (incarnation.value() >> 32) << 56 | uint64_t{1} << 55 |
         (OpeningOf(incarnation) & 0x7F'FFFF) << 32 | count;
}

ReplicaSet AllOf(const Group& group) {
  return group.Where([](ReplicaIndex) { return true; });
}

std::vector<BundleItem> ItemsOf(const Bundle& bundle) {
  std::vector<BundleItem> items;
  CHECK(ParseItems(bundle, &items));
  return items;
}

// Returns whether an Object still waits for answers to this promoted item.
bool AwaitsAnswers(const Objects& objects, const Bundle& bundle, const BundleItem& item) {
  const Object* const object = objects.Peek(item.object);
  if (object == nullptr) return false;
  if (!bundle.reads()) return object->log().chosen() == item.chosen;
  return object->protocol.reading() && object->protocol.read_round() == bundle.number;
}

}  // namespace

// --- filling and sending

Ballot SentBundles::BallotFor(const Row& row, const ValueView& previous, const Group& group) const {
  if (PLANTED_BUG(kFirstEntryInBundle) && previous.encoded.empty() &&
      members_->Preferred(row.name) == group.SelfId())
    return FastBallot(group.SelfId());
  const Ballot ballot = BallotOfRow(row.stored, previous.id, group);
  // The health of the replicas is judged once for each bundle.
  const bool suits =
      !ballot.IsUnanimous() || Unsent(group, ballot) != nullptr || objects_->unanimity.Suits(group);
  return suits ? ballot : Ballot();
}

void SentBundles::Propose(ActiveRow& active, const Row& row, Ballot ballot,
                          const ValueView& previous, const ValueView& value) {
  const EntryId version = VersionOf(row.stored);
  const bool is_first = previous.encoded.empty();
  SentBundle& bundle = AddItem(active, ballot);
  DECISION(row.name,
           "proposes value {} for entry {} at ballot {}, as item {} of bundle {}; the previous "
           "value is {}",
           value.id, version.Next(), ballot, active.item.index, bundle.message.number, previous.id);
  if (!ballot.IsUnanimous()) SOMETIMES(kFastPathAsOwner);
  ++core_->stats.entries_proposed;
  ++(ballot.IsUnanimous() ? core_->stats.unanimous_proposals : core_->stats.fast_proposals);
  if (ShardObserver* const observer = core_->seam.observer)
    observer->OnBallot(row.name, version.Next(), ballot,
                       is_first ? nullptr : CopyValue(previous).get());
  if (!is_first && previous.IsPlain() && previous.id.proposer != ballot.replica)
    bundle.contested |= OnlyItem(active.item.index);
  active.item.previous_chosen_at = HasLearned(row.stored) ? row.stored.accepted : Ballot();
  AppendAcceptItem(row.name, version, active.item.previous_chosen_at, value.encoded, *bundle.items);
  active.item.value_size = value.encoded.size();
  active.item.value_at = bundle.items->size() - value.encoded.size();
  objects_->rows.Vote(row, VoteOfRow(row.stored, version, ballot, *active.group).value(), value);
}

void SentBundles::Read(ActiveRow& active, const Row& row) {
  SentBundle& bundle = AddItem(active, Ballot());
  DECISION(row.name, "asks whether entry {} is current, as item {} of bundle {}",
           VersionOf(row.stored), active.item.index, bundle.message.number);
  ++core_->stats.quick_reads;
  // Each item uses up a query number, because the failure detector estimates the load from the
  // difference between the newest number asked and the newest one answered.
  if (active.item.index > 0) core_->NextRound();
  if (ShardObserver* const observer = core_->seam.observer)
    observer->OnReadBegun(row.name, bundle.message.number);
  AppendReadItem(row.name, VersionOf(row.stored), *bundle.items);
}

SentBundle* SentBundles::Unsent(const Group& group, Ballot ballot) const {
  for (SentBundle* bundle : unsent_) {
    if (bundle->group == &group && bundle->message.ballot == ballot) return bundle;
  }
  return nullptr;
}

SentBundle& SentBundles::AddItem(ActiveRow& active, Ballot ballot) {
  SentBundle* bundle = Unsent(*active.group, ballot);
  if (bundle == nullptr) {
    const uint64_t round = ballot.IsNone()
                               ? core_->NextRound()
                               : NumberOfAccepts(active.group->incarnation, ++accept_bundles_);
    const uint64_t number =
        MUTATE(kBundleNumberReused, round, by_number_.empty() ? 1 : by_number_.rbegin()->first + 1);
    bundle = unsent_.emplace_back(&by_number_[number]);
    auto items = std::make_shared<std::string>();
    items->reserve(last_bytes_);
    bundle->items = items.get();
    bundle->message = {number, ballot, std::move(items)};
    bundle->group = active.group;
    bundle->configuration = active.group->configuration;
    bundle->rows.reserve(kBundleItemsMax);
  }
  active.stage = ActiveRow::Stage::kBundled;
  active.item = {bundle, bundle->rows.size(), 0, 0, Ballot()};
  bundle->open |= OnlyItem(bundle->rows.size());
  bundle->rows.push_back(&active);
  return *bundle;
}

void SentBundles::SendFull() {
  const auto full = std::ranges::find_if(unsent_, [this](const SentBundle* bundle) {
    return bundle->rows.size() >=
               std::min<size_t>(core_->options.bundle_items_max, kBundleItemsMax) ||
           bundle->items->size() >= kBundleBytes;
  });
  if (full == unsent_.end()) return;
  SentBundle& bundle = **full;
  unsent_.erase(full);
  Send(bundle);
}

void SentBundles::SendAll() {
  for (SentBundle* bundle : unsent_) Send(*bundle);
  unsent_.clear();
}

void SentBundles::Send(SentBundle& bundle) {
  if (core_->failed) return;
  const Group& group = *bundle.group;
  last_bytes_ = bundle.items->size();
  ++core_->stats.bundles;
  core_->stats.bundled_items += bundle.rows.size();
  SOMETIMES_IF(bundle.rows.size() >= 16, kWideBundle);
  bundle.sent_at = core_->Now();
  bundle.resend_at = bundle.sent_at + ResendDelay();
  bundle.asked.set(group.self);
  if (bundle.message.reads()) {
    const ReplicaSet fewest =
        FewestToAsk(group, members_->health.Silent(group)).value_or(AllOf(group));
    SendTo(bundle, BUGGIFY(kAskAll) ? AllOf(group) : fewest);
    if (bundle.asked != AllOf(group))
      bundle.resend_at = bundle.sent_at + members_->health.AnswerTime(group);
  } else {
    const uint64_t bytes = core_->backlog.OnWrite(bundle.rows.size(), bundle.items->size());
    core_->seam.store->Barrier(
        core_->IfDurable([this, bytes, began = bundle.sent_at, votes = bundle.rows.size(),
                          number = bundle.message.number] {
          core_->backlog.OnDurable(bytes);
          core_->metrics.sync.Record(core_->TimeOfTurn() - began, votes);
          OnDurable(number);
        }));
    SendTo(bundle, AllOf(group));
  }
  SetTimer(bundle, bundle.resend_at);
  // A row reads only while it has nothing pending, so this replica confirms all reads at once.
  if (bundle.message.reads() || PLANTED_BUG(kOwnBitBeforeSync))
    bundle.answers[group.self] = bundle.open;
  if (bundle.message.reads() && PLANTED_BUG(kReadWithoutMajority))
    std::fill_n(bundle.answers.begin(), group.size, bundle.open);
  Count(bundle);
  ForgetIfFinished(bundle);
}

void SentBundles::SendTo(SentBundle& bundle, ReplicaSet replicas) {
  for (ReplicaIndex i = 0; i < bundle.group->size; ++i) {
    if (!replicas[i] || bundle.asked[i]) continue;
    const NodeId node = bundle.group->nodes[i];
    if (bundle.message.reads()) {
      members_->health.detector.ExpectAnswer(node, core_->TimeOfTurn());
      members_->health.detector.OnQuery(node, bundle.message.number, core_->TimeOfTurn());
    }
    sender_->Send(node, bundle.message);
  }
  bundle.asked |= replicas;
}

// --- answers

void SentBundles::OnDurable(uint64_t number) {
  const auto found = by_number_.find(number);
  if (found == by_number_.end()) return;
  SentBundle& bundle = found->second;
  bundle.answers[bundle.group->self] = bundle.open;
  Count(bundle);
  ForgetIfFinished(bundle);
}

void SentBundles::Receive(NodeId from, const Bitmap& bitmap, DeliverFn deliver) {
  const bool reads = bitmap.kind == Bitmap::Kind::kCurrent;
  if (reads) members_->health.detector.OnAnswer(from, bitmap.number, core_->TimeOfTurn());
  const auto found = by_number_.find(bitmap.number);
  if (found == by_number_.end()) return;
  SentBundle& bundle = found->second;
  if (bundle.message.reads() != reads || !bundle.group->Contains(from)) return;
  const ItemSet of_objects = bitmap.items & bundle.promoted;
  const ReplicaIndex replica = bundle.group->IndexOf(from);
  bundle.answers[replica] |= bitmap.items;
  bundle.generations[replica] = members_->generations->Of(from);
  Count(bundle);
  if (of_objects != 0) {
    SOMETIMES(kBitOfPromotedItem);
    const std::vector<BundleItem> items = ItemsOf(bundle.message);
    ForEachItem(of_objects, [&](size_t i) {
      if (AwaitsAnswers(*objects_, bundle.message, items[i]))
        deliver(MessageOfBit(bitmap.kind, bundle.message, items[i]));
    });
  }
  ForgetIfFinished(bundle);
}

// Finishes the open items that have a quorum. It must follow each change of `answers` at once,
// because an Object can only take over an undecided item.
void SentBundles::Count(SentBundle& bundle) {
  const Group& group = *bundle.group;
  const Ballot ballot = bundle.message.ballot;
  const ItemSet decided = ItemsWithQuorum(bundle.answers, bundle.open, ballot, group);
  bundle.open &= ~decided;
  ForEachItem(decided, [&](size_t i) {
    ActiveRow& active = *bundle.rows[i];
    DECISION(active.name, "has a quorum for entry {} in bundle {} (ballot: {}): nodes {} of {}",
             active.started.entry, bundle.message.number, ballot,
             group.NodesIn(group.Where(
                 [&](ReplicaIndex r) { return (bundle.answers[r] & OnlyItem(i)) != 0; })),
             group.Nodes());
    if (!bundle.message.reads()) {
      objects_->rows.Learn(objects_->rows.Find(active.name, &active.handle), ValueOf(active));
    } else if (ShardObserver* const observer = core_->seam.observer) {
      observer->OnReadEnded(active.name, active.started.entry);
    }
    decided_(active);
  });
  if (decided != 0 && !bundle.message.reads()) {
    objects_->unanimity.OnOwnChosen(group, ballot, bundle.two_voted_at);
    sender_->OweNotice(group, bundle.message, decided);
    if ((decided & bundle.contested) != 0) sender_->SendNotices();
  }
  if (ballot.IsUnanimous()) AwaitThirdVote(bundle);
  ForEachItem(bundle.open, [&](size_t i) {
    if (BUGGIFY(kLeaveRowPath) && !core_->failed) objects_->Get(std::string(bundle.rows[i]->name));
  });
}

// --- deadlines

// The requests of an item time out only after its promotion, so that must come well before they are
// due.
Duration SentBundles::ResendDelay() const {
  if (BUGGIFY(kResendAtOnce)) return Microseconds(50);
  return std::min(core_->options.resend_after, core_->options.request_timeout / 4);
}

void SentBundles::AwaitThirdVote(SentBundle& bundle) {
  const Group& group = *bundle.group;
  ItemSet of_others = 0;
  for (ReplicaIndex i = 0; i < group.size; ++i)
    of_others |= i == group.self ? 0 : bundle.answers[i];
  if (bundle.two_voted_at != Instant() ||
      (bundle.open & bundle.answers[group.self] & of_others) == 0)
    return;
  const Instant now = bundle.two_voted_at = core_->Now();
  SetTimer(bundle, now + objects_->unanimity.Timeout(now - bundle.sent_at));
}

void SentBundles::SetTimer(SentBundle& bundle, Instant at) {
  Executor& executor = *core_->seam.executor;
  executor.Cancel(bundle.timer);
  bundle.timer =
      executor.After(at - core_->Now(), core_->Guarded([this, &bundle] { OnTimer(bundle); }));
}

void SentBundles::OnTimer(SentBundle& bundle) {
  const Instant now = core_->Now();
  if (bundle.open != 0 && bundle.asked != AllOf(*bundle.group)) {
    SOMETIMES(kBundleHedged);
    ++core_->stats.resends;
    SendTo(bundle, AllOf(*bundle.group));
    bundle.resend_at = now + ResendDelay();
    return SetTimer(bundle, bundle.resend_at);
  }
  ForEachItem(bundle.open, [&](size_t i) {
    if (core_->failed) return;
    SOMETIMES(kBundleTimedOut);
    DECISION(bundle.rows[i]->name, "has no quorum {} after it sent bundle {}", now - bundle.sent_at,
             bundle.message.number);
    Object* const object = objects_->Get(std::string(bundle.rows[i]->name));
    if (object != nullptr && object->protocol.alarm() == Alarm::kThirdVote)
      objects_->forms.ExpireAlarm(*object);
  });
  // An old bundle is freed even if Objects still wait. They get answers to their own resends.
  if (now - bundle.sent_at > core_->options.request_timeout) bundle.promoted = 0;
  SetTimer(bundle, now + std::max(now - bundle.sent_at, core_->options.resend_after));
  ForgetIfFinished(bundle);
}

// --- leaving items to Objects

std::string_view SentBundles::ValueOf(const ActiveRow& active) {
  return std::string_view(*active.item.bundle->items)
      .substr(active.item.value_at, active.item.value_size);
}

RowPath::Proposal SentBundles::ProposalOf(const ActiveRow& active) {
  const SentBundle& bundle = *active.item.bundle;
  return {ValueOf(active), active.item.previous_chosen_at,
          /*durable=*/bundle.answers[bundle.group->self] != 0};
}

void SentBundles::HandOver(const ActiveRow& active, Object& object) {
  SentBundle& bundle = *active.item.bundle;
  const Group& group = *bundle.group;
  const bool reads = bundle.message.reads();
  const ItemSet bit = OnlyItem(active.item.index);
  CHECK(bundle.timer != TimerId());
  ++core_->stats.promoted_items;
  bundle.open &= ~bit;
  // The row of a read may have turned out to be damaged. Its requests then start again.
  if (object.log().recovering()) return;
  bundle.promoted |= bit;
  if (reads) object.protocol.ResumeRead(bundle.message.number, bundle.asked == AllOf(group));
  objects_->forms.ResendAt(object, bundle.sent_at, bundle.resend_at);
  const BundleItem item{
      object.name, reads ? active.started.entry : active.started.entry.Previous(), {}, {}};
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (i == group.self || (bundle.answers[i] & bit) == 0) continue;
    const Message answer =
        MessageOfBit(reads ? Bitmap::Kind::kCurrent : Bitmap::Kind::kVoted, bundle.message, item);
    ProtocolStep step;
    if (reads) {
      object.protocol.Receive(group.nodes[i], std::get<ReadReply>(answer.body), step);
    } else {
      object.protocol.Receive(group.nodes[i], std::get<PaxosMessage>(answer.body), step);
    }
    CHECK_MSG(!step.chosen, "an item with a quorum was still open");
    objects_->Do(object, step);
  }
}

void SentBundles::ForgetIfFinished(SentBundle& bundle) {
  if (bundle.open != 0) return;
  if (bundle.promoted != 0) {
    const std::vector<BundleItem> items = ItemsOf(bundle.message);
    ForEachItem(bundle.promoted, [&](size_t i) {
      if (!AwaitsAnswers(*objects_, bundle.message, items[i])) bundle.promoted &= ~OnlyItem(i);
    });
  }
  if (bundle.promoted != 0) return;
  core_->seam.executor->Cancel(bundle.timer);
  by_number_.erase(uint64_t{bundle.message.number});
}

void SentBundles::Clear() {
  for (const auto& [number, bundle] : by_number_) core_->seam.executor->Cancel(bundle.timer);
  by_number_.clear();
}

}  // namespace paxosstore
