// The rules of Paxos, by role (Zheng et al., "PaxosStore", PVLDB 10(12), 2017, Algorithm 1).
//
// Read RULE(x, bug), TRIGGER(x, bug), STEP(x, bug) and MUTATE(bug, x, y) as x. They name the
// mistake that a test can plant at this place (core/base/planted_bug.h). DECISION and SOMETIMES
// only record what has happened.
#include "core/paxos/instance.h"

#include <algorithm>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/paxos/adoption.h"

namespace paxosstore {
namespace {

// The assertions and the wrong code are defined at the end of this file.
void CheckSameBallotSameValue(const AcceptorState& a, const AcceptorState& b);
void CheckAcceptedByQuorum(const Instance& instance, const Group& group, Ballot ballot);
void CountProposerTwice(const Group& group, NodeId proposer, ReplicaSet& voters);

// Gives `target` the higher of the two promises, and the higher of the two votes.
void Raise(AcceptorState& target, const AcceptorState& state) {
  CheckSameBallotSameValue(target, state);
  target.promised = std::max(target.promised, state.promised);
  if (state.accepted > target.accepted) {
    target.accepted = state.accepted;
    target.value = state.value;
  }
}

// A replica that has voted at a unanimous ballot votes again only after a prepare, because that
// vote may have chosen a value (Lamport, "Fast Paxos", 2006: one vote in a fast round). A unanimous
// ballot is valid only in the configuration for which it was made.
bool MayVoteAt(Ballot ballot, const AcceptorState& own, const Group& group) {
  if (ballot.IsOrdinary()) return true;
  if (TRIGGER(own.accepted.IsUnanimous(), kUnanimousVoteGivenUp)) return false;
  if (!ballot.IsUnanimous()) return true;
  return RULE(ConfigurationOf(ballot) == group.configuration, kUnanimousAfterChange);
}

}  // namespace

// --- The proposer

Ballot Instance::FreshBallot() const {
  const auto round_of = [](Ballot ballot) { return ballot.IsOrdinary() ? ballot.round : 0; };
  uint64_t round = round_of(actual_.promised);
  for (size_t i = 0; i < group_->size; ++i) round = std::max(round, round_of(views_[i].promised));
  // A replica that has lost its disk or removed the object no longer has its earlier promises.
  STEP(round = std::max(round, RoundsBefore(group_->incarnation)), kBallotReusedAfterReturn);
  STEP(round = std::max(round, group_->rounds_before), kBallotReusedAfterRemoval);
  const Ballot fresh{round + 1, MUTATE(kEqualBallots, group_->SelfId(), group_->nodes[0])};
  DECISION(CurrentObject(),
           "picks ballot {}: it has promised {}, and rounds up to {} may have been used earlier",
           fresh, actual_.promised,
           std::max(RoundsBefore(group_->incarnation), group_->rounds_before));
  return fresh;
}

void Instance::IssuePrepare(Ballot ballot) {
  CHECK(ballot > actual_.promised);
  actual_.promised = ballot;
}

bool Instance::MayIssueAccept(Ballot ballot) const {
  const bool is_current = RULE(actual_.promised == ballot, kIssueAcceptWithoutOwnPromise);
  if (!is_current) return false;
  const bool has_voted = TRIGGER(actual_.accepted == ballot, kIssueAcceptTwice);
  if (has_voted) return false;
  ReplicaSet promised = group_->Where([&](ReplicaIndex i) { return views_[i].promised == ballot; });
  promised[group_->self] =
      RULE(Slot(group_->self).promised == ballot, kIssueAcceptWithoutOwnPromise);
  if (!group_->IsQuorum(promised)) return false;
  DECISION(
      CurrentObject(),
      "has a quorum of promises for ballot {}: nodes {} of {} (its own promise is {}, its vote {})",
      ballot, group_->NodesIn(promised), group_->Nodes(), actual_.promised, actual_.accepted);
  return true;
}

bool Instance::MayIssueFastAccept() const {
  return RULE(actual_.promised.IsNone(), kFastOverPromise) && actual_.accepted.IsNone();
}

bool Instance::MayIssueUnanimousAccept() const {
  const auto is_empty = [](const AcceptorState& state) { return state.promised.IsNone(); };
  return group_->size == kUnanimousReplicas && is_empty(actual_) &&
         std::ranges::all_of(views_, is_empty);
}

ValuePtr Instance::Adopted() const {
  return ValueToAdopt(actual_, std::span(views_).first(group_->size),
                      [this](Ballot ballot) { return VotersAt(ballot).count(); });
}

void Instance::IssueAccept(Ballot ballot, ValuePtr value) {
  DECISION(CurrentObject(),
           "votes for value {} at its own ballot {} (promised before: {}, voted: {})", value,
           ballot, actual_.promised, actual_.accepted);
  CHECK(value != nullptr);
  CHECK_GE(ballot, actual_.promised);
  CHECK_GT(ballot, actual_.accepted);
  CheckCarriesNewest(ballot, value);
  actual_.promised = std::max(actual_.promised, ballot);
  actual_.accepted = ballot;
  actual_.value = std::move(value);
}

// --- The acceptor

bool Instance::MergeState(ReplicaIndex from, const SentState& state) {
  if (!MergeView(from, state)) return false;
  Adopt(views_[from]);
  return true;
}

bool Instance::MergeAcceptRequest(const SentState& request) {
  std::optional<AcceptorState> whole = Resolve(request);
  if (!whole.has_value()) return false;
  CheckInvariants(*whole);
  Adopt(*whole);
  return true;
}

// An acceptor promises every higher ballot that it sees. It then votes for the value in `state`,
// unless it has promised a higher ballot than that of the value.
void Instance::Adopt(const AcceptorState& state) {
  CheckSameBallotSameValue(actual_, state);
  const Ballot accepted_before = actual_.accepted;
  DECISION_IF(state.promised > std::max(actual_.promised, state.accepted), CurrentObject(),
              "promises ballot {} (before: {})", state.promised, actual_.promised);
  actual_.promised = std::max(actual_.promised, state.promised);
  const bool allowed = RULE(actual_.promised <= state.accepted, kAcceptIgnoresPromise);
  if (allowed && actual_.accepted < state.accepted && MayVoteAt(state.accepted, actual_, *group_)) {
    actual_.accepted = state.accepted;
    actual_.value = state.value;
  }
  DECISION_IF(
      accepted_before < state.accepted, CurrentObject(),
      "{} value {} at ballot {}: it has promised {} and had voted at {}, in configuration {}",
      actual_.accepted == state.accepted ? "accepts" : "rejects", state.value, state.accepted,
      actual_.promised, accepted_before, group_->configuration);
  if (actual_.accepted < state.accepted) SOMETIMES(kPromiseAlone);
  CHECK_MSG(actual_.accepted == accepted_before || actual_.accepted == actual_.promised,
            "accepted below the promise: " + ToString(actual_));
}

void Instance::MarkDurable(const AcceptorState& state) {
  const bool grows = state.promised >= durable_.promised && state.accepted >= durable_.accepted;
  CHECK_MSG(grows, ToString(durable_) + " after " + ToString(state));
  durable_ = state;
}

// --- The learner

std::optional<ChosenValue> Instance::Chosen() const {
  for (size_t i = 0; i < group_->size; ++i) {
    const AcceptorState& slot = Slot(i);
    if (slot.accepted.IsNone()) continue;
    const bool needs_all = TRIGGER(slot.accepted.IsUnanimous(), kUnanimousByMajority);
    const ReplicaSet voters = VotersAt(slot.accepted);
    const bool is_chosen =
        needs_all ? voters.count() >= kUnanimousReplicas : group_->IsQuorum(voters);
    if (!is_chosen) continue;
    DECISION(CurrentObject(),
             "counts value {} as chosen: nodes {} of {} have accepted ballot {} (majority: {}, its "
             "own durable vote: {})",
             slot.value, group_->NodesIn(voters), group_->Nodes(), slot.accepted,
             group_->Majority(), durable_.accepted);
    CheckAcceptedByQuorum(*this, *group_, slot.accepted);
    return ChosenValue{slot.accepted, slot.value};
  }
  return std::nullopt;
}

ReplicaSet Instance::VotersAt(Ballot ballot) const {
  ReplicaSet voters = group_->Where([&](ReplicaIndex i) {
    const Ballot accepted = Slot(i).accepted;
    return accepted == ballot || (accepted.IsNone() && PLANTED_BUG(kNoneAcceptedCounts));
  });
  if (PLANTED_BUG(kReplicaCountedTwice)) CountProposerTwice(*group_, ballot.replica, voters);
  return voters;
}

const AcceptorState& Instance::Slot(ReplicaIndex replica) const {
  if (replica != group_->self) return views_[replica];
  return MUTATE(kOwnVoteCountedEarly, durable_, actual_);
}

// --- The state, and the views of other replicas

Instance::Instance(const Group* group, AcceptorState recovered, const AcceptorState* durable)
    : group_(group), actual_(std::move(recovered)) {
  CheckInvariants(actual_);
  if (PLANTED_BUG(kBallotReusedAfterRestart)) actual_.promised = actual_.accepted;
  durable_ = durable != nullptr ? *durable : actual_;
  DECISION_IF(!actual_.promised.IsNone(), CurrentObject(),
              "restores its acceptor with promise {} and vote {} for value {}", actual_.promised,
              actual_.accepted, actual_.value);
}

void Instance::Regroup(const Group* group) {
  group_ = group;
  STEP(views_ = {}, kViewsKeptOverChange);
  DECISION(CurrentObject(), "counts votes among {} from now on, with the views {}", group->Nodes(),
           std::span(views_).first(group->size));
}

bool Instance::MergeView(ReplicaIndex from, const SentState& state) {
  CHECK(from != group_->self);
  std::optional<AcceptorState> whole = Resolve(state);
  if (!whole.has_value()) return false;
  CheckInvariants(*whole);
  for (size_t i = 0; i < group_->size; ++i) CheckSameBallotSameValue(views_[i], *whole);
  Raise(views_[from], *whole);
  return true;
}

std::optional<AcceptorState> Instance::Resolve(const SentState& state) const {
  AcceptorState whole{state.promised, state.accepted, state.value};
  if (whole.accepted.IsNone() || whole.value != nullptr) return whole;
  whole.value = ValueAt(whole.accepted);
  if (whole.value == nullptr) {
    SOMETIMES(kLeftOutValueMissing);
    DECISION(CurrentObject(), "ignores a vote at ballot {}, whose value it does not have",
             whole.accepted);
    return std::nullopt;
  }
  return whole;
}

ValuePtr Instance::ValueAt(Ballot ballot) const {
  if (ballot.IsNone()) return nullptr;
  if (actual_.accepted == ballot) return actual_.value;
  // Other replicas know only the durable state of this one, so they may omit its value.
  if (durable_.accepted == ballot) {
    SOMETIMES(kLeftOutValueOnlyDurable);
    return durable_.value;
  }
  for (size_t i = 0; i < group_->size; ++i) {
    if (views_[i].accepted != ballot) continue;
    SOMETIMES(kLeftOutValueOnlyInView);
    return views_[i].value;
  }
  return nullptr;
}

void Instance::AppendTo(StateWords* words) const {
  words->Add(actual_);
  words->Add(durable_);
  words->ForEach(*group_, [&](ReplicaIndex i) { words->Add(views_[i]); });
}

// --- Assertions and wrong code

namespace {

// Safety rests on equal ballots carrying equal values, so this is asserted wherever states meet.
void CheckSameBallotSameValue(const AcceptorState& a, const AcceptorState& b) {
  if (a.accepted.IsNone() || a.accepted != b.accepted) return;
  CHECK_MSG(SameValue(a.value, b.value),
            "two values at one ballot: " + ToString(a) + " and " + ToString(b));
}

// Recounts the votes without Group::IsQuorum. The two replicas of a handover have half a vote each.
void CheckAcceptedByQuorum(const Instance& instance, const Group& group, Ballot ballot) {
  size_t accepted = 0, all = 0;
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    const size_t halves = group.handover[i] ? 1 : 2;
    const AcceptorState& state = i == group.self ? instance.durable() : instance.view(i);
    accepted += state.accepted == ballot ? halves : 0;
    all += halves;
  }
  CHECK_MSG(!ballot.IsNone() && 2 * accepted > all, "chosen at " + ToString(ballot) + " by " +
                                                        std::to_string(accepted) + " of " +
                                                        std::to_string(all) + " half votes");
}

// Returns a view whose unanimous ballot has at least two votes, or null if there is none.
const AcceptorState* NearlyUnanimous(const Instance& instance) {
  for (size_t i = 0; i < kReplicasMax; ++i) {
    const AcceptorState& view = instance.view(i);
    if (view.accepted.IsUnanimous() && instance.VotersAt(view.accepted).count() >= 2) return &view;
  }
  return nullptr;
}

// This is the wrong code of a planted bug. If the proposer has voted, it adds one more voter.
void CountProposerTwice(const Group& group, NodeId proposer, ReplicaSet& voters) {
  if (group.Contains(proposer) && voters[group.IndexOf(proposer)])
    voters |= ReplicaSet(voters.to_ulong() + 1);
}

}  // namespace

// Only an accept at an ordinary ballot has to adopt a value. An accept without a prepare cannot
// displace a chosen value, so it may carry any value.
void Instance::CheckCarriesNewest(Ballot ballot, const ValuePtr& value) const {
  if (!ballot.IsOrdinary()) return;
  const AcceptorState* newest = &actual_;
  for (size_t i = 0; i < group_->size; ++i) {
    if (views_[i].accepted > newest->accepted) newest = &views_[i];
  }
  if (!newest->accepted.IsOrdinary()) {
    if (const AcceptorState* held_by_two = NearlyUnanimous(*this)) newest = held_by_two;
  }
  CHECK_MSG(newest->accepted.IsNone() || SameValue(value, newest->value),
            ToString(value->id) + " is proposed, but accepted was " + ToString(*newest));
}

void CheckInvariants(const AcceptorState& state) {
  CHECK_MSG(state.accepted <= state.promised, ToString(state));
  CHECK_MSG(state.accepted.IsNone() == (state.value == nullptr), ToString(state));
}

}  // namespace paxosstore
