#include "core/replica/rows/sent_bundles.h"

#include <algorithm>
#include <bit>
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
uint64_t NumberOfWrites(Incarnation incarnation, uint32_t count) {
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

// Returns whether `previous` is no value, or the skip value of a removed object.
bool IsUnwrittenRow(const ValueView& previous) {
  return previous.encoded.empty() || !previous.IsPlain();
}

// Returns whether an Object still waits for answers to this promoted item.
bool AwaitsAnswers(const Objects& objects, const Bundle& bundle, const BundleItem& item) {
  const Object* const object = objects.Peek(item.object);
  if (object == nullptr) return false;
  if (!bundle.reads()) return object->log().chosen() == item.chosen;
  return object->protocol.reading() && object->protocol.read_round() == bundle.number;
}

// Only an Object times requests out, so open items are promoted well before their deadline.
Instant PromotionTimeOf(const SentBundle& bundle, const ShardOptions& options) {
  return bundle.deadline - options.request_timeout / 4;
}

}  // namespace

// --- filling and sending

Ballot SentBundles::BallotFor(const Row& row, const ValueView& previous, const Group& group) const {
  if (PLANTED_BUG(kFirstEntryInBundle) && previous.encoded.empty() &&
      members_->Preferred(row.name) == group.SelfId())
    return FastBallot(group.SelfId());
  const Ballot ballot = BallotOfRow(row.stored, previous.id, group);
  if (ballot.IsUnanimous() ? Unsent(group, ballot, false) != nullptr : !ballot.IsNone())
    return ballot;
  // The health of the replicas is judged once for each bundle.
  const Ballot ordinary = FirstOrdinaryBallot(group);
  if (Unsent(group, ordinary, /*awaits_disk=*/true) == nullptr) {
    if (ballot.IsUnanimous() && objects_->unanimity.Suits(group)) return ballot;
    if (!MayPrepare()) return Ballot();
  }
  const bool owns =
      IsUnwrittenRow(previous) && objects_->OwnerOfFirstEntry(row.name) == group.SelfId();
  return owns ? FastBallot(group.SelfId()) : ordinary;
}

bool SentBundles::MayPrepare() const {
  return core_->seam.store->data_format() >= kDataFormatOfBundledPrepares;
}

void SentBundles::Propose(ActiveRow& active, const Row& row, Ballot ballot,
                          const ValueView& previous, const ValueView& value) {
  const EntryId version = VersionOf(row.stored);
  const bool is_first = IsUnwrittenRow(previous), is_fast = ballot.round == 0;
  const bool awaits_disk = is_fast ? TRIGGER(is_first, kFirstEntryInBundle) : ballot.IsOrdinary();
  SentBundle& bundle = BundleFor(*active.group, ballot, awaits_disk);
  AddProposal(bundle, active, HasLearned(row.stored) ? row.stored.accepted : Ballot(),
              value.encoded,
              /*is_contested=*/!is_first && previous.id.proposer != ballot.replica);
  DECISION(row.name,
           "proposes value {} for entry {} at ballot {}, as item {} of bundle {}; the previous "
           "value is {}",
           value.id, version.Next(), ballot, active.item.index, bundle.message.number, previous.id);
  SOMETIMES_IF(is_fast && is_first, kFastPathAtFirstEntry);
  SOMETIMES_IF(is_fast && !is_first, kFastPathAsOwner);
  ShardStats& stats = core_->stats;
  ++stats.entries_proposed;
  ++(is_fast                ? stats.fast_proposals
     : ballot.IsUnanimous() ? stats.unanimous_proposals
                            : stats.prepares);
  if (ShardObserver* const observer = core_->seam.observer)
    observer->OnBallot(row.name, version.Next(), ballot,
                       previous.encoded.empty() ? nullptr : CopyValue(previous).get());
  if (bundle.message.prepares) return objects_->rows.Promise(row, ballot, /*voted=*/{});
  objects_->rows.Vote(row, VoteOfRow(row.stored, version, ballot, *active.group).value(), value);
}

// Moves open items to a new bundle at the ordinary ballot, which the caller has to send. REQUIRES:
// this replica's records of the items are durable.
SentBundle& SentBundles::MoveItems(SentBundle& bundle, ItemSet items, bool prepares) {
  const RowBallots ballots{bundle.message.ballot, bundle.message.accepted()};
  const Ballot ballot =
      bundle.message.prepares ? ballots.promised : FirstOrdinaryBallot(*bundle.group);
  SentBundle& next = NewBundle(*bundle.group, ballot, /*awaits_disk=*/prepares);
  next.message.earlier_vote = ballots.accepted;
  bundle.open &= ~items;
  ForEachItem(items, [&](size_t i) {
    ActiveRow& active = *bundle.rows[i];
    AddProposal(next, active, active.item.previous_chosen_at, ValueOf(active),
                (bundle.contested & OnlyItem(i)) != 0);
    const Row row = objects_->rows.Find(active.name, &active.handle);
    CHECK(IsPendingAt(row.stored, active.started.entry.Previous(), ballots));
    objects_->rows.NoteSynced(row);
  });
  return next;
}

// Sends the accept requests of prepared items, or the prepares of items at a unanimous ballot.
//
// A bit of a promise says that its sender has voted for nothing, or for the item's own value. So no
// other value has to be adopted.
void SentBundles::BeginNextPhase(SentBundle& bundle, ItemSet items) {
  const bool prepares = !bundle.message.prepares;
  SentBundle& next = MoveItems(bundle, items, prepares);
  const Ballot ballot = next.message.ballot;
  ForEachItem(next.open, [&](size_t i) {
    ActiveRow& active = *next.rows[i];
    const EntryId entry = active.started.entry;
    const std::string_view encoded = ValueOf(active);
    DECISION(active.name, "{} ballot {} for entry {}, and moves to bundle {}",
             prepares ? "prepares" : "has a quorum of promises of", ballot, entry,
             next.message.number);
    const Row row = objects_->rows.Find(active.name, &active.handle);
    if (!prepares) {
      ValueView value;
      CHECK(ParseValue(encoded, &value));
      return objects_->rows.Vote(row, {entry, /*previous_is_chosen=*/false, ballot}, value);
    }
    ++core_->stats.prepares;
    if (ShardObserver* const observer = core_->seam.observer) {
      const RowMemory& memory = *row.stored.memory;
      observer->OnBallot(row.name, entry, ballot,
                         memory.cached() ? DecodeValue(memory.value())->get() : nullptr);
    }
    objects_->rows.Promise(row, ballot, encoded);
  });
  Send(next);
}

void SentBundles::Read(ActiveRow& active, const Row& row) {
  SentBundle& bundle = BundleFor(*active.group, Ballot(), /*awaits_disk=*/false);
  AddItem(bundle, active);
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

SentBundle* SentBundles::Unsent(const Group& group, Ballot ballot, bool awaits_disk) const {
  for (SentBundle* bundle : unsent_) {
    if (bundle->group == &group && bundle->message.ballot == ballot &&
        bundle->awaits_disk == awaits_disk)
      return bundle;
  }
  return nullptr;
}

SentBundle& SentBundles::BundleFor(const Group& group, Ballot ballot, bool awaits_disk) {
  SentBundle* const unsent = Unsent(group, ballot, awaits_disk);
  return unsent != nullptr ? *unsent
                           : *unsent_.emplace_back(&NewBundle(group, ballot, awaits_disk));
}

SentBundle& SentBundles::NewBundle(const Group& group, Ballot ballot, bool awaits_disk) {
  const uint64_t round =
      ballot.IsNone() ? core_->NextRound() : NumberOfWrites(group.incarnation, ++write_bundles_);
  const uint64_t number =
      MUTATE(kBundleNumberReused, round, by_number_.empty() ? 1 : by_number_.rbegin()->first + 1);
  SentBundle& bundle = by_number_[number];
  bundle.items = std::make_shared<std::string>();
  bundle.items->reserve(last_bytes_);
  bundle.message = {number, ballot, bundle.items, /*prepares=*/awaits_disk && ballot.IsOrdinary()};
  bundle.awaits_disk = awaits_disk;
  bundle.group = &group;
  bundle.configuration = group.configuration;
  bundle.incarnation = group.incarnation;
  bundle.rows.reserve(kBundleItemsMax);
  return bundle;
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
          core_->metrics.sync.Record(core_->backlog.OnDurable(bytes, began), votes);
          OnDurable(number);
        }));
    if (!bundle.awaits_disk) SendTo(bundle, AllOf(group));
    if (bundle.message.prepares && PLANTED_BUG(kPreparesLeaveUnsynced)) SendAfterSync(bundle);
  }
  SetTimer(bundle, bundle.awaits_disk ? bundle.deadline : bundle.resend_at);
  // A row reads only while it has nothing pending, so this replica confirms all reads at once.
  if (bundle.message.reads() || (PLANTED_BUG(kOwnBitBeforeSync) && !bundle.awaits_disk))
    bundle.answers[group.self] = bundle.open;
  if (bundle.message.reads() && PLANTED_BUG(kReadWithoutMajority))
    std::fill_n(bundle.answers.begin(), group.size, bundle.open);
  Count(bundle);
  ForgetIfFinished(bundle);
}

// The items that were promoted meanwhile are left out, because their Objects send them.
void SentBundles::SendAfterSync(SentBundle& bundle) {
  bundle.awaits_disk = false;
  if (bundle.open == 0) return;
  if (bundle.open != FirstItems(bundle.rows.size())) DropClosedItems(bundle);
  if (bundle.message.accepted().IsNone()) {
    auto prepares = std::make_shared<std::string>();
    for (const ActiveRow* row : bundle.rows)
      AppendPrepareItem(row->name, row->started.entry.Previous(), row->item.previous_chosen_at,
                        *prepares);
    bundle.message.items = std::move(prepares);
  }
  bundle.sent_at = core_->Now();
  bundle.resend_at = bundle.sent_at + ResendDelay();
  SendTo(bundle, AllOf(*bundle.group));
  SetTimer(bundle, bundle.resend_at);
}

void SentBundles::SendTo(SentBundle& bundle, ReplicaSet replicas) {
  for (ReplicaIndex i = 0; i < bundle.group->size; ++i) {
    if (!replicas[i] || i == bundle.group->self) continue;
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
  if (bundle.awaits_disk) SendAfterSync(bundle);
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
  if (AnswerKindOf(bundle.message) != bitmap.kind || bundle.awaits_disk ||
      !bundle.group->Contains(from))
    return;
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

// Advances the open items that have a quorum. It must follow each change of `answers` at once,
// because an Object can only take over an undecided item.
void SentBundles::Count(SentBundle& bundle) {
  const Ballot ballot = bundle.message.ballot;
  const ItemSet items = ItemsWithQuorum(bundle.answers, bundle.open, ballot, *bundle.group);
  SOMETIMES_IF(items != 0 && bundle.message.prepares, kBundlePrepared);
  if (items != 0) bundle.message.prepares ? BeginNextPhase(bundle, items) : Decide(bundle, items);
  if (ballot.IsUnanimous()) AwaitThirdVote(bundle);
  ForEachItem(bundle.open, [&](size_t i) {
    if (BUGGIFY(kLeaveRowPath) && !core_->failed) objects_->Get(std::string(bundle.rows[i]->name));
  });
}

void SentBundles::Decide(SentBundle& bundle, ItemSet decided) {
  const Group& group = *bundle.group;
  const Ballot ballot = bundle.message.ballot;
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
  if (bundle.message.reads()) return;
  write_time_ = (write_time_ * 7 + (core_->TimeOfTurn() - bundle.sent_at)) / 8;
  objects_->unanimity.OnOwnChosen(group, ballot, bundle.two_voted_at);
  sender_->OweNotice(group, bundle.message, decided);
  if ((decided & bundle.contested) == 0) return;
  // The same message or sync may decide other bundles too.
  by_number_.size() > 1 ? sender_->SendSoon() : sender_->SendQueued();
}

// --- late answers (only speed depends on their handling)

Duration SentBundles::ResendDelay() const {
  return BUGGIFY(kResendAtOnce) ? Microseconds(50) : core_->options.resend_after;
}

void SentBundles::AwaitThirdVote(SentBundle& bundle) {
  if (bundle.two_voted_at != Instant() || ItemsWithTwoVotes(bundle) == 0) return;
  const Instant now = bundle.two_voted_at = core_->Now();
  STEP(SetTimer(bundle, now + objects_->unanimity.Timeout(now - bundle.sent_at)),
       kThirdVoteAwaited);
}

void SentBundles::SetTimer(SentBundle& bundle, Instant at) {
  if (bundle.open != 0) at = std::min(at, PromotionTimeOf(bundle, core_->options));
  Executor& executor = *core_->seam.executor;
  executor.Cancel(bundle.timer);
  bundle.timer = executor.After(std::max(at - core_->Now(), Duration()),
                                core_->Guarded([this, &bundle] { OnTimer(bundle); }));
}

void SentBundles::OnTimer(SentBundle& bundle) {
  const Instant now = core_->Now();
  if (bundle.open != 0 && !bundle.awaits_disk && now < PromotionTimeOf(bundle, core_->options)) {
    if (bundle.two_voted_at != Instant()) {
      FallBack(bundle);
    } else if (Resend(bundle)) {
      return SetTimer(bundle, bundle.resend_at);
    }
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

// Prepares the items that lack only their third vote.
void SentBundles::FallBack(SentBundle& bundle) {
  const ItemSet late = ItemsWithTwoVotes(bundle);
  if (late == 0 || !MayPrepare()) return;
  SOMETIMES(kBundleFellBack);
  const DecisionScope scope(bundle.rows[static_cast<size_t>(std::countr_zero(late))]->name);
  objects_->unanimity.OnLate(*bundle.group, AnswerersOf(bundle, late),
                             static_cast<size_t>(std::popcount(late)),
                             core_->Now() - bundle.sent_at);
  BeginNextPhase(bundle, late);
}

// Sends the bundle to the replicas whose answers are missing, if they are overdue, and sets the
// time of the next resend. Returns false if the unanswered items must be resent one by one instead.
bool SentBundles::Resend(SentBundle& bundle) {
  const Group& group = *bundle.group;
  const Instant now = core_->Now();
  const Duration waited = now - bundle.sent_at;
  if (bundle.asked.count() < group.size) {
    SOMETIMES(kBundleHedged);
    ++core_->stats.resends;
    SendTo(bundle, group.Where([&](ReplicaIndex i) { return !bundle.asked[i]; }));
    bundle.resend_at = now + ResendDelay();
    return true;
  }
  if (const Duration left =
          members_->health.TimeLeft(group, waited, bundle.resend_at, !bundle.message.reads());
      left > Duration()) {
    bundle.resend_at = now + left;
    return true;
  }
  // The bundle also has the items that are no longer open. After a loss of data, this replica must
  // not repeat what it has said about those.
  if (bundle.incarnation != group.incarnation || !AreRowsUsable(*core_, *members_)) return false;
  const auto open = static_cast<size_t>(std::popcount(bundle.open));
  if (open == 1 || open * 2 < bundle.rows.size() || !MayPrepare()) return false;
  SOMETIMES(kBundleResent);
  const ReplicaSet answered = AnswerersOf(bundle, bundle.open);
  DECISION(kWholeNode, "sends bundle {} again after {}: only nodes {} have answered",
           bundle.message.number, waited, group.NodesIn(answered));
  ++core_->stats.resends;
  objects_->unanimity.OnUnanswered(bundle.message.ballot);
  if (bundle.message.prepares && open < bundle.rows.size()) {
    // A prepare reports its sender's state, which is outdated for the items that have left.
    Send(MoveItems(bundle, bundle.open, /*prepares=*/true));
  } else {
    SendTo(bundle, bundle.asked & ~answered);
  }
  // The interval doubles as that of an Object does.
  const Duration interval_max =
      std::max(core_->options.resend_after * 14, members_->health.ResendTimeout(group));
  bundle.resend_at = now + std::min(waited + ResendDelay(), interval_max);
  return true;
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
  if (!bundle.awaits_disk) bundle.promoted |= bit;
  if (reads) object.protocol.ResumeRead(bundle.message.number, bundle.asked == AllOf(group));
  objects_->forms.ResendAt(object, bundle.sent_at, bundle.resend_at);
  const BundleItem item{
      object.name, reads ? active.started.entry : active.started.entry.Previous(), {}, {}};
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (i == group.self || (bundle.answers[i] & bit) == 0) continue;
    const Message answer = MessageOfBit(AnswerKindOf(bundle.message), bundle.message, item);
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
