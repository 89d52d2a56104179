// Feeds the same random events to a row and to an ObjectLog, which defines the protocol, and
// compares their records, states and answers.
#include "core/paxoslog/row_rules.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "core/messages/message.h"
#include "core/paxoslog/object_log.h"

namespace paxosstore {
namespace {

uint32_t Below(size_t bound) {
  return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange(0u, static_cast<uint32_t>(bound)));
}

Group RandomGroup() {
  Group group;
  group.size = Below(2) == 0 ? 3 : 2 + Below(4);
  for (uint32_t i = 0; i < group.size; ++i) group.nodes[i] = NodeId(i + 1);
  group.incarnation = Incarnation(2);
  group.configuration = ConfigurationId(1);
  group.rounds_before = Below(2) * kRoundsOfConfiguration;
  if (group.size == 4 && Below(2) == 0) group.handover = Below(2) == 0 ? 0b1100 : 0b0011;
  return group;
}

ValuePtr ValueWithId(ProposalId id) {
  auto value = std::make_shared<Value>();
  value->id = id;
  return value;
}

// Returns what a store may hold after a restart.
LogState RandomStoredState() {
  LogState state;
  state.chosen = EntryId(Below(3));
  if (state.chosen != EntryId())
    state.chosen_value = ValueWithId({NodeId(1 + Below(2)), Incarnation(1), 1});
  const Ballot ordinary{3, NodeId(2)};
  const uint32_t kind = Below(10);
  if (kind == 0) state.recovering = true;
  if (kind == 1) state.pending.promised = ordinary;
  if (kind == 2) state.pending = {ordinary, ordinary, ValueWithId({NodeId(2), Incarnation(1), 2})};
  return state;
}

// One object of node 1 in both forms. Each step returns false if the row needs an Object.
class BothForms {
 public:
  bool Accept() {
    const NodeId from = group_.nodes[1 + Below(group_.size - 1)];
    const ConfigurationId configuration(Below(8) == 0 ? 0 : 1);
    const uint32_t kind = Below(3);
    Bundle bundle{
        1, kind == 0 ? FastBallot(from) : UnanimousBallot(from, configuration, Incarnation(1)),
        nullptr};
    BundleItem item;
    item.chosen = Below(8) == 0 ? EntryId(Below(5)) : log_.chosen();
    item.value.id = {from, Incarnation(1), ++last_number_};
    if (kind != 2 && !Vote(from, bundle, item)) return false;
    if (kind == 2 || (kind == 1 && Below(2) == 0)) {
      bundle = {2, {1, from}, nullptr, /*prepares=*/true, kind == 1 ? bundle.ballot : Ballot()};
      if (!MayPromise(row(), item.chosen, bundle.earlier_vote)) return false;
      WritePromise(bundle.ballot, Receive(from, MessageOfItem(bundle, item)));
      MaybeAnswer(bundle, item);
      bundle.prepares = false;
      RC_ASSERT(Vote(from, bundle, item));
    }
    RC_ASSERT(HoldsVote(row(), item.chosen, bundle.ballot));
    const Effects learned = Receive(from, MessageOfBit(Bitmap::Kind::kChosen, bundle, item));
    RC_ASSERT(learned.chosen && learned.writes.empty() && learned.sends.empty());
    NoteChosen(memory_, /*own=*/false);
    durable_ = {};
    return true;
  }

  bool Vote(NodeId from, const Bundle& bundle, const BundleItem& item) {
    const std::optional<RowVote> vote =
        VoteOfRow(row(), item.chosen, bundle.ballot, group_, bundle.earlier_vote);
    const Effects accepted = Receive(from, MessageOfItem(bundle, item));
    RC_ASSERT(vote.has_value() ==
              (!accepted.writes.empty() && accepted.writes[0].record.value != nullptr));
    if (!vote.has_value()) return false;
    RC_ASSERT(accepted.sends.empty());
    Write(*vote, item.value.id, accepted);
    RC_ASSERT(!IsQuiet(row()));
    MaybeAnswer(bundle, item);
    return true;
  }

  bool Propose() {
    if (!IsQuiet(row())) return false;
    const ProposalId previous = log_.IsUnwritten() ? ProposalId() : log_.chosen_value()->id;
    Bundle bundle{1, BallotOfRow(row(), previous, group_), nullptr};
    RC_ASSERT((bundle.ballot == FastBallot(group_.SelfId())) == log_.MayGoFast());
    RC_ASSERT(bundle.ballot.IsUnanimous() == (!log_.MayGoFast() && log_.MayGoUnanimous()));
    BundleItem item{{}, VersionOf(row()), {}, {}};
    item.value.id = {group_.SelfId(), group_.incarnation, ++last_number_};
    proposal_ = CopyValue(item.value);
    Effects proposed;
    bundle.ballot.IsUnanimous() ? log_.ProposeUnanimous(proposal_, proposed)
                                : log_.Propose(proposal_, proposed);
    if (!bundle.ballot.IsNone()) {
      ExpectSameMeaning(proposed.sends.at(0).second, MessageOfItem(bundle, item));
      Write(VoteOfRow(row(), item.chosen, bundle.ballot, group_).value(), item.value.id, proposed);
    }
    if (bundle.ballot.IsUnanimous() && Below(2) == 0) {
      Sync();
      log_.Retry(proposed = {});
    }
    if (log_.attempt_ballot().IsOrdinary()) bundle = Prepare(bundle.ballot, item, proposed);

    // The other items of the bundle have random votes, which must not matter.
    const ItemSet bit = OnlyItem(Below(kBundleItemsMax));
    AnswerBits answers;
    for (uint64_t& bits : answers) bits = *rc::gen::arbitrary<uint64_t>() & ~bit;
    for (bool chosen = false; !chosen;) {
      ReplicaIndex voter = Below(group_.size);
      while ((answers[voter] & bit) != 0) voter = (voter + 1) % group_.size;
      answers[voter] |= bit;
      chosen = (voter == group_.self ? Sync()
                                     : Receive(group_.nodes[voter],
                                               MessageOfBit(Bitmap::Kind::kVoted, bundle, item)))
                   .chosen;
      RC_ASSERT(chosen ==
                ((ItemsWithQuorum(answers, ~ItemSet{0}, bundle.ballot, group_) & bit) != 0));
      if (!chosen) ComparePromoted();
    }
    NoteChosen(memory_, /*own=*/true);
    durable_ = {};
    return true;
  }

  bool Mark() {
    if (memory_.learned) ApplyRecord(log_.ChosenMark(), &store_);
    memory_.learned = false;
    return true;
  }

  // Checks that an ObjectLog that is made from the row now equals the one that saw all events.
  void ComparePromoted() {
    ObjectLog promoted(
        &group_, memory_.learned ? LogState{VersionOf(row()), store_.pending.value, {}} : store_,
        NodeId());
    RowHistory history = HistoryOf(row(), group_.SelfId());
    history.durable = durable_;
    history.prepared = proposal_;
    promoted.Resume(history);
    RC_ASSERT(promoted.MayPropose() == log_.MayPropose());
    promoted.CheckInvariants();
    RC_ASSERT(promoted.chosen() == log_.chosen());
    RC_ASSERT(SameValue(promoted.chosen_value(), log_.chosen_value()));
    RC_ASSERT(promoted.chosen_ballot().IsNone() ||
              promoted.chosen_ballot() == log_.chosen_ballot());
    RC_ASSERT(promoted.pending().actual() == log_.pending().actual());
    RC_ASSERT(promoted.pending().durable() == log_.pending().durable());
    RC_ASSERT(promoted.attempt_ballot() == log_.attempt_ballot());
    RC_ASSERT(promoted.needs_mark() == log_.needs_mark());
    RC_ASSERT(promoted.MayGoFast() == log_.MayGoFast());
  }

 private:
  StoredRow row() {
    return {&memory_, store_.chosen, store_.pending.promised, store_.pending.accepted, 0,
            0,        false,         store_.recovering};
  }

  Effects Receive(NodeId from, const Message& message) {
    Effects fx;
    log_.Receive(from, std::get<PaxosMessage>(message.body), fx);
    return fx;
  }

  Effects Sync() {
    Effects fx;
    log_.MarkDurable(log_.pending_entry(), store_.pending, fx);
    memory_.unsynced = false;
    durable_ = {store_.pending.promised, store_.pending.accepted};
    return fx;
  }

  void Write(const RowVote& vote, const ProposalId& id, const Effects& of_log) {
    RC_ASSERT(of_log.writes.size() == 1u);
    const EntryRecord& record = of_log.writes[0].record;
    RC_ASSERT(record.kind == EntryRecord::Kind::kAccept && record.value->id == id);
    RC_ASSERT(record.entry == vote.entry && record.previous_is_chosen == vote.previous_is_chosen);
    RC_ASSERT(record.promised == vote.ballot && record.accepted == vote.ballot);
    ApplyRecord(record, &store_);
    NoteVote(memory_);
    ComparePromoted();
  }

  void WritePromise(Ballot ballot, const Effects& of_log) {
    RC_ASSERT(of_log.writes.size() == 1u && of_log.sends.empty());
    const EntryRecord& record = of_log.writes[0].record;
    RC_ASSERT(record.kind == EntryRecord::Kind::kPromise && record.promised == ballot);
    RC_ASSERT(record.entry == VersionOf(row()).Next() &&
              record.previous_is_chosen == HasLearned(row()));
    ApplyRecord(record, &store_);
    NotePromise(memory_, ballot.replica == group_.SelfId());
    ComparePromoted();
  }

  // The log's answer also has its view of a prepare, which a bit leaves out.
  void MaybeAnswer(const Bundle& bundle, const BundleItem& item) {
    if (Below(4) == 0) return;
    Effects answered = Sync();
    RC_ASSERT(answered.sends.size() == 1u);
    if (bundle.ballot.IsOrdinary()) answered.sends[0].second.view = {};
    ExpectSameMeaning(answered.sends[0].second, MessageOfBit(AnswerKindOf(bundle), bundle, item));
    ComparePromoted();
  }

  // Runs the prepare that the log has `begun`, and returns the bundle of its accept request.
  Bundle Prepare(Ballot earlier_vote, const BundleItem& item, const Effects& begun) {
    Bundle bundle{2, FirstOrdinaryBallot(group_), nullptr, /*prepares=*/true, earlier_vote};
    WritePromise(bundle.ballot, begun);
    ExpectSameMeaning(Sync().sends.at(0).second, MessageOfItem(bundle, item));
    Effects fx;
    AnswerBits answers = {1};
    for (ReplicaIndex i = 1; ItemsWithQuorum(answers, 1, bundle.ballot, group_) == 0; ++i) {
      ComparePromoted();
      answers[i] = 1;
      fx = Receive(group_.nodes[i], MessageOfBit(Bitmap::Kind::kPromised, bundle, item));
    }
    Write(VoteOfRow(row(), item.chosen, bundle.ballot, group_, earlier_vote).value(), item.value.id,
          fx);
    bundle.prepares = false;
    return bundle;
  }

  // The log may also name the previous entry, which only helps a replica that is behind.
  static void ExpectSameMeaning(const PaxosMessage& of_log, const Message& message) {
    const auto& of_row = std::get<PaxosMessage>(message.body);
    RC_ASSERT(of_log.entry == of_row.entry && of_log.accept_request == of_row.accept_request);
    RC_ASSERT(of_log.state == of_row.state && of_log.view == of_row.view);
  }

  const Group group_ = RandomGroup();
  LogState store_ = RandomStoredState();
  RowMemory memory_;
  RowBallots durable_;
  ValuePtr proposal_;
  ObjectLog log_{&group_, store_, NodeId()};
  uint64_t last_number_ = 10;
};

RC_GTEST_PROP(RowRules, AgreeWithObjectLog, ()) {
  for (int object = 0; object < 20; ++object) {
    BothForms forms;
    for (int step = 0; step < 8; ++step) {
      const uint32_t kind = Below(5);
      if (!(kind < 2 ? forms.Accept() : kind < 4 ? forms.Propose() : forms.Mark())) break;
      forms.ComparePromoted();
    }
  }
}

}  // namespace
}  // namespace paxosstore
