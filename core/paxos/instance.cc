#include "core/paxos/instance.h"

#include <algorithm>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/paxos/adoption.h"

namespace paxosstore {
namespace {

// Equal ballots carry equal values: the heart of the protocol, so it is asserted wherever two
// states meet.
void CheckSameBallotSameValue(const AcceptorState& a, const AcceptorState& b) {
  if (a.accepted.IsNone() || a.accepted != b.accepted) return;
  CHECK_MSG(SameValue(a.value, b.value),
            "two values at one ballot: " + ToString(a) + " and " + ToString(b));
}

// The larger promise, the larger accepted pair.
void Raise(AcceptorState& target, const AcceptorState& state) {
  CheckSameBallotSameValue(target, state);
  target.promised = std::max(target.promised, state.promised);
  if (state.accepted > target.accepted) {
    target.accepted = state.accepted;
    target.value = state.value;
  }
}

// No prepare has told the proposer of our unanimous vote, which may have chosen a value (Lamport,
// "Fast Paxos", 2006: one vote in a fast round). And only the three for whom it was made vote at a
// unanimous ballot.
bool MayVoteAt(Ballot ballot, const AcceptorState& own, const Group& group) {
  if (ballot.IsOrdinary()) return true;
  if (own.accepted.IsUnanimous() && !PLANTED_BUG(kUnanimousVoteGivenUp)) return false;
  return !ballot.IsUnanimous() || ConfigurationOf(ballot) == group.configuration ||
         PLANTED_BUG(kUnanimousAfterChange);
}

// A state with a unanimous ballot that has two votes or more; null if there is none.
const AcceptorState* NearlyUnanimous(const Instance& instance) {
  for (size_t i = 0; i < kReplicasMax; ++i) {
    const AcceptorState& view = instance.view(i);
    if (view.accepted.IsUnanimous() && instance.VotersAt(view.accepted).count() >= 2) return &view;
  }
  return nullptr;
}

// Counts by another way than Chosen: the two replicas of a handover have half a vote each.
void CheckAcceptedByQuorum(const Instance& instance, const Group& group, Ballot ballot) {
  if (PLANTED_BUG(kEitherMajoritySuffices)) return;  // The oracles have to find this one.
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

}  // namespace

void Instance::AppendTo(StateWords* words) const {
  words->Add(actual_);
  words->Add(durable_);
  words->ForEach(*group_, [&](ReplicaIndex i) { words->Add(views_[i]); });
}

void CheckInvariants(const AcceptorState& state) {
  CHECK_MSG(state.accepted <= state.promised, ToString(state));
  CHECK_MSG(state.accepted.IsNone() == (state.value == nullptr), ToString(state));
}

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
  if (!PLANTED_BUG(kViewsKeptOverChange)) views_ = {};
  DECISION(CurrentObject(), "counts votes among {} from now on, with the views {}", group->Nodes(),
           std::span(views_).first(group->size));
}

const AcceptorState& Instance::Slot(ReplicaIndex replica) const {
  if (replica != group_->self) return views_[replica];
  return MUTATE(kOwnVoteCountedEarly, durable_, actual_);
}

Ballot Instance::FreshBallot() const {
  const auto round_of = [](Ballot ballot) { return ballot.IsOrdinary() ? ballot.round : 0; };
  uint64_t round = round_of(actual_.promised);
  if (!PLANTED_BUG(kBallotReusedAfterReturn))
    round = std::max(round, RoundsBefore(group_->incarnation));
  if (!PLANTED_BUG(kBallotReusedAfterRemoval)) round = std::max(round, group_->rounds_before);
  for (size_t i = 0; i < group_->size; ++i) round = std::max(round, round_of(views_[i].promised));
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
  if (actual_.promised != ballot && !PLANTED_BUG(kIssueAcceptWithoutOwnPromise)) return false;
  if (actual_.accepted == ballot && !PLANTED_BUG(kIssueAcceptTwice)) return false;
  ReplicaSet promised = group_->Where([&](ReplicaIndex i) { return Slot(i).promised == ballot; });
  if (PLANTED_BUG(kIssueAcceptWithoutOwnPromise)) promised.set(group_->self);
  if (!group_->IsQuorum(promised)) return false;
  DECISION(
      CurrentObject(),
      "has a quorum of promises for ballot {}: nodes {} of {} (its own promise is {}, its vote {})",
      ballot, group_->NodesIn(promised), group_->Nodes(), actual_.promised, actual_.accepted);
  return true;
}

bool Instance::MayIssueFastAccept() const {
  const bool promised = !actual_.promised.IsNone() && !PLANTED_BUG(kFastOverPromise);
  return !promised && actual_.accepted.IsNone();
}

bool Instance::MayIssueUnanimousAccept() const {
  const auto is_empty = [](const AcceptorState& state) { return state.promised.IsNone(); };
  return group_->size == kUnanimousReplicas && is_empty(actual_) &&
         std::ranges::all_of(views_, is_empty);
}

ValuePtr Instance::Adopted() const {
  const AcceptorState none;
  const bool ignores_own = PLANTED_BUG(kIssueAcceptTwice) && actual_.accepted == actual_.promised;
  return ValueToAdopt(ignores_own ? none : actual_, std::span(views_).first(group_->size),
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

// Without a prepare an accept carries its own value: if anything was accepted anywhere, it comes
// too late, and does no harm.
void Instance::CheckCarriesNewest(Ballot ballot, const ValuePtr& value) const {
  if (!ballot.IsOrdinary()) return;
  const AcceptorState* newest = &actual_;
  for (size_t i = 0; i < group_->size; ++i) {
    if (views_[i].accepted > newest->accepted) newest = &views_[i];
  }
  if (!newest->accepted.IsOrdinary() && !PLANTED_BUG(kOwnerOutranksTwo)) {
    if (const AcceptorState* held_by_two = NearlyUnanimous(*this)) newest = held_by_two;
  }
  CHECK_MSG(newest->accepted.IsNone() || SameValue(value, newest->value),
            ToString(value->id) + " is proposed, but accepted was " + ToString(*newest));
}

ValuePtr Instance::ValueAt(Ballot ballot) const {
  if (ballot.IsNone()) return nullptr;
  if (actual_.accepted == ballot) return actual_.value;
  // What we say of ourselves is the durable state, so what is left out towards us may be that.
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

// Promise first, then accept: a state that is accepted below the own promise changes the promise
// alone.
void Instance::Adopt(const AcceptorState& state) {
  CheckSameBallotSameValue(actual_, state);
  const Ballot accepted_before = actual_.accepted;
  DECISION_IF(state.promised > std::max(actual_.promised, state.accepted), CurrentObject(),
              "promises ballot {} (before: {})", state.promised, actual_.promised);
  actual_.promised = std::max(actual_.promised, state.promised);
  const bool allowed = actual_.promised <= state.accepted || PLANTED_BUG(kAcceptIgnoresPromise);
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

bool Instance::MergeView(ReplicaIndex from, const SentState& state) {
  CHECK(from != group_->self);
  std::optional<AcceptorState> whole = Resolve(state);
  if (!whole.has_value()) return false;
  CheckInvariants(*whole);
  for (size_t i = 0; i < group_->size; ++i) CheckSameBallotSameValue(views_[i], *whole);
  Raise(views_[from], *whole);
  return true;
}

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

void Instance::MarkDurable(const AcceptorState& state) {
  const bool grows = state.promised >= durable_.promised && state.accepted >= durable_.accepted;
  if (!grows && (PLANTED_BUG(kPromiseNotSynced) || PLANTED_BUG(kAcceptNotSynced))) return;
  CHECK_MSG(grows, ToString(durable_) + " after " + ToString(state));
  durable_ = state;
}

ReplicaSet Instance::VotersAt(Ballot ballot) const {
  ReplicaSet voters = group_->Where([&](ReplicaIndex i) {
    const Ballot accepted = Slot(i).accepted;
    return accepted == ballot || (PLANTED_BUG(kNoneAcceptedCounts) && accepted.IsNone());
  });
  if (PLANTED_BUG(kReplicaCountedTwice) && group_->Contains(ballot.replica) &&
      voters[group_->IndexOf(ballot.replica)]) {
    voters |= ReplicaSet(voters.to_ulong() + 1);  // This adds the first one that has not voted.
  }
  return voters;
}

std::optional<ChosenValue> Instance::Chosen() const {
  for (size_t i = 0; i < group_->size; ++i) {
    const AcceptorState& slot = Slot(i);
    if (slot.accepted.IsNone()) continue;
    const bool needs_all = slot.accepted.IsUnanimous() && !PLANTED_BUG(kUnanimousByMajority);
    const ReplicaSet voters = VotersAt(slot.accepted);
    if (needs_all ? voters.count() < kUnanimousReplicas : !group_->IsQuorum(voters)) continue;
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

}  // namespace paxosstore
