// The part of ObjectLog that proposes: it starts an attempt, issues its accept, and gives it up.
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/paxoslog/object_log.h"

namespace paxosstore {

void ObjectLog::Propose(ValuePtr value, Effects& fx) {
  CHECK(value != nullptr);
  CHECK(!recovering_);
  if (attempt_.has_value()) {
    CHECK(MayPropose());
    SOMETIMES(kTrialTookUpValue);
    attempt_->value = std::move(value);
    Continue(fx);
    return;
  }
  const bool fast = MayGoFast() && !BUGGIFY(kPrepareAnyway);
  const bool first = IsUnwritten();
  attempt_ = Attempt{.ballot = {}, .value = value};
  if (!fast) return BeginPrepare(pending_.FreshBallot(), fx);
  DECISION(CurrentObject(),
           "skips the prepare for entry {}: the previous value is {}, and the first entry belongs "
           "to node {}",
           pending_entry(), chosen_value_, fixed_owner_);
  fast_right_ = false;
  CheckOwnsPending(*value);
  if (first) SOMETIMES(kFastPathAtFirstEntry);
  if (!first) SOMETIMES(kFastPathAsOwner);
  attempt_->ballot = FastBallot(group_->SelfId());
  // At entry 1 the right needs no memory of an earlier entry, so nothing else would keep a
  // restarted replica from using it a second time: the disk must show the first use before anybody
  // else can.
  attempt_->durable_first = first && !PLANTED_BUG(kFirstEntryAtOnce);
  DECISION_IF(first, CurrentObject(),
              "sends the value of its first entry {} its own vote is durable",
              attempt_->durable_first ? "after" : "before");
  IssueAccept(attempt_->ballot, std::move(value), fx);
}

void ObjectLog::ProposeUnanimous(ValuePtr value, Effects& fx) {
  CHECK(value != nullptr && !recovering_ && MayGoUnanimous());
  fast_right_ = false;
  const Incarnation life = MUTATE(kUnanimousBallotReused, group_->incarnation, Incarnation());
  attempt_ = Attempt{UnanimousBallot(group_->SelfId(), group_->configuration, life), value};
  DECISION(CurrentObject(),
           "proposes entry {} without a prepare at the unanimous ballot {}, in incarnation {}",
           pending_entry(), attempt_->ballot, group_->incarnation);
  IssueAccept(attempt_->ballot, std::move(value), fx);
}

// The fast path is for whoever wrote the entry before, in this life.
void ObjectLog::CheckOwnsPending(const Value& value) const {
  if (IsUnwritten()) {
    CHECK_EQ(fixed_owner_, group_->SelfId());
  } else if (!value.skips()) {  // A skip value may be the copy of another replica's proposal.
    const ProposalId& before = chosen_value_->id;
    CHECK_MSG(before.proposer == value.id.proposer &&
                  OpeningOf(before.incarnation) == OpeningOf(value.id.incarnation),
              ToString(value.id) + " goes fast after " + ToString(before));
  }
}

void ObjectLog::StartTrial(Effects& fx) {
  CHECK(!attempt_.has_value());
  CHECK(!recovering_);
  attempt_ = Attempt{};
  BeginPrepare(pending_.FreshBallot(), fx);
}

void ObjectLog::Retry(Effects& fx) {
  CHECK(attempt_.has_value());
  SOMETIMES(kRetriedHigher);
  *attempt_ = Attempt{.ballot = {}, .value = attempt_->value};
  BeginPrepare(pending_.FreshBallot(), fx);
}

void ObjectLog::BeginPrepare(Ballot ballot, Effects& fx) {
  DECISION(CurrentObject(), "prepares entry {} at ballot {} for value {}", pending_entry(), ballot,
           attempt_->value);
  CHECK_EQ(ballot.replica, group_->SelfId());
  fast_right_ = false;
  attempt_->ballot = ballot;
  pending_.IssuePrepare(ballot);
  PersistPending(EntryRecord::Kind::kPromise, fx);
  // The prepare leaves in MarkDurable: a restarted replica must not issue this ballot a second
  // time.
}

void ObjectLog::IssueAccept(Ballot ballot, ValuePtr value, Effects& fx) {
  attempt_->voted = true;
  pending_.IssueAccept(ballot, std::move(value));
  PersistPending(EntryRecord::Kind::kAccept, fx);
  if (attempt_->durable_first) return;
  attempt_->sent = true;
  Broadcast(fx);  // an accept request: our own vote is not given until the disk holds it
}

void ObjectLog::TryAccept(Effects& fx) {
  if (!attempt_.has_value() || !attempt_->ballot.IsOrdinary()) return;
  if (!pending_.MayIssueAccept(attempt_->ballot)) return;
  ValuePtr value = pending_.Adopted();
  if (value != nullptr && attempt_->value == nullptr) SOMETIMES(kTrialAdopted);
  if (value != nullptr && attempt_->value != nullptr && !SameValue(value, attempt_->value)) {
    SOMETIMES(kAdoptedForeignValue);
  }
  if (value == nullptr) value = attempt_->value;
  if (value != nullptr) return IssueAccept(attempt_->ballot, std::move(value), fx);
  SOMETIMES(kTrialFoundNothing);
  DECISION(CurrentObject(), "ends its trial of entry {}: there is no value to adopt",
           pending_entry());
  attempt_.reset();
  fx.trial_clear = true;
}

void ObjectLog::CheckPreempted(Effects& fx) {
  if (!attempt_.has_value() || attempt_->preempted) return;
  const ReplicaSet may_vote = group_->Where([this](ReplicaIndex i) {
    return (i == group_->self ? pending_.actual() : pending_.view(i)).promised <= attempt_->ballot;
  });
  const bool are_enough = attempt_->ballot.IsUnanimous() ? may_vote.count() == group_->size
                                                         : group_->IsQuorum(may_vote);
  if (may_vote[group_->self] && are_enough) return;
  DECISION(CurrentObject(),
           "is preempted at ballot {}: only nodes {} can still vote for it (majority: {})",
           attempt_->ballot, group_->NodesIn(may_vote), group_->Majority());
  SOMETIMES(kPreempted);
  if (attempt_->ballot.round == 0) SOMETIMES(kFastPathOvertaken);
  attempt_->preempted = true;
  fx.preempted = true;
}

// Who has voted at another unanimous ballot never votes for this attempt, whatever it promises. Of
// two such proposers the lower one is preempted, so the higher one need not back off.
void ObjectLog::CheckVotesSplit(Effects& fx) {
  if (!attempt_.has_value() || attempt_->preempted || attempt_->ballot.IsOrdinary()) return;
  const Ballot ballot = attempt_->ballot;
  for (ReplicaIndex i = 0; i < group_->size; ++i) {
    const Ballot accepted = pending_.view(i).accepted;
    if (!accepted.IsUnanimous() || accepted == ballot) continue;
    SOMETIMES(kVotesSplit);
    DECISION(CurrentObject(), "gives up ballot {}: node {} has voted at {}", ballot,
             group_->nodes[i], accepted);
    return FallBack(fx);
  }
  const bool lacks_third = ballot.IsUnanimous() && pending_.durable().accepted == ballot &&
                           pending_.VotersAt(ballot).count() + 1 == kUnanimousReplicas;
  if (lacks_third && !std::exchange(attempt_->lacks_third, true)) fx.lacks_third = true;
}

void ObjectLog::FallBack(Effects& fx) {
  Retry(fx);
  fx.fell_back = true;
}

}  // namespace paxosstore
