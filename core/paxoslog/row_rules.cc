#include "core/paxoslog/row_rules.h"

#include <algorithm>

#include "core/base/planted_bug.h"

namespace paxosstore {

bool IsQuiet(const StoredRow& row) {
  const bool pending = !MUTATE(kRowIgnoresPromise, row.promised, row.accepted).IsNone();
  return !row.recovering && !row.has_elements && (!pending || HasLearned(row));
}

std::optional<RowVote> VoteOfRow(const StoredRow& row, EntryId chosen, Ballot ballot,
                                 const Group& group, Ballot earlier_vote) {
  const bool fits = IsQuiet(row)
                        ? VersionOf(row) == chosen
                        : ballot.IsOrdinary() && IsPendingAt(row, chosen, {ballot, earlier_vote});
  if (!fits) return std::nullopt;
  if (ballot.IsUnanimous() && ConfigurationOf(ballot) != group.configuration) return std::nullopt;
  return RowVote{chosen.Next(), /*previous_is_chosen=*/HasLearned(row), ballot};
}

bool MayPromise(const StoredRow& row, EntryId chosen, Ballot earlier_vote) {
  if (earlier_vote.IsNone()) return IsQuiet(row) && VersionOf(row) == chosen;
  return IsPendingAt(row, chosen, {earlier_vote, earlier_vote});
}

// An object without a record shows the state of its default object, which may not be durable.
bool IsPendingAt(const StoredRow& row, EntryId chosen, RowBallots ballots) {
  return row.memory != nullptr && !row.memory->learned && !row.recovering && !row.has_elements &&
         row.chosen == chosen && RowBallots{row.promised, row.accepted} == ballots;
}

Ballot FirstOrdinaryBallot(const Group& group) {
  uint64_t round = 0;
  STEP(round = RoundsBefore(group.incarnation), kBallotReusedAfterReturn);
  STEP(round = std::max(round, group.rounds_before), kBallotReusedAfterRemoval);
  return {round + 1, group.SelfId()};
}

Ballot BallotOfRow(const StoredRow& row, const ProposalId& previous, const Group& group) {
  const bool owned =
      row.memory != nullptr && row.memory->owned && previous.incarnation == group.incarnation;
  if (MUTATE(kRowOwnedAfterRestart, owned, previous.proposer == group.SelfId()))
    return FastBallot(group.SelfId());
  if (group.size != kUnanimousReplicas) return Ballot();
  return UnanimousBallot(group.SelfId(), group.configuration, group.incarnation);
}

void NotePromise(RowMemory& memory, bool own) {
  memory.learned = memory.owned = false;
  memory.unsynced = true;
  memory.bundled |= own;
}

void NoteVote(RowMemory& memory) {
  memory.learned = false;
  STEP(memory.owned = false, kRowRightNotUsedUp);
  memory.unsynced = memory.bundled = true;
}

void NoteChosen(RowMemory& memory, bool own) {
  memory.learned = true;
  memory.owned |= own;
  memory.unsynced = memory.bundled = false;
}

RowHistory HistoryOf(const StoredRow& row, NodeId self) {
  if (row.memory == nullptr) return {};
  const RowMemory& memory = *row.memory;
  return {.chosen_at = memory.learned ? row.accepted : Ballot(),
          .needs_mark = memory.learned,
          .owned = memory.owned,
          .unsynced = TRIGGER(memory.unsynced, kRowTakenForDurable),
          .proposed = memory.bundled && row.promised.replica == self};
}

// Each pass judges all items that have the same voters as the first one. Usually these are all.
uint64_t ItemsWithQuorum(const AnswerBits& answers, uint64_t open, Ballot ballot,
                         const Group& group) {
  const bool needs_all = TRIGGER(ballot.IsUnanimous(), kUnanimousBundleByMajority) ||
                         (!ballot.IsNone() && PLANTED_BUG(kBundleAwaitsAll));
  uint64_t decided = 0;
  while (open != 0) {
    const uint64_t first = open & -open;
    const ReplicaSet voters =
        group.Where([&](ReplicaIndex i) { return (answers[i] & first) != 0; });
    uint64_t alike = open;
    for (ReplicaIndex i = 0; i < group.size; ++i) alike &= voters[i] ? answers[i] : ~answers[i];
    if (needs_all ? voters.count() == group.size : group.IsQuorum(voters)) decided |= alike;
    open &= ~alike;
  }
  return decided;
}

}  // namespace paxosstore
