// The rules by which a row (row.h) takes part in Paxos, as pure functions. They are the special
// case of ObjectLog in which an entry has only one proposer and one value. ObjectLog remains
// the definition, and tests/core/paxoslog/row_rules_test.cc compares the two.
#ifndef PAXOSSTORE_CORE_PAXOSLOG_ROW_RULES_H_
#define PAXOSSTORE_CORE_PAXOSLOG_ROW_RULES_H_

#include <array>
#include <cstdint>
#include <optional>

#include "core/paxos/group.h"
#include "core/paxoslog/row.h"

namespace paxosstore {

inline bool HasLearned(const StoredRow& row) {
  return row.memory != nullptr && row.memory->learned;
}

// Returns the newest entry that the row knows to be chosen.
inline EntryId VersionOf(const StoredRow& row) {
  return HasLearned(row) ? row.chosen.Next() : row.chosen;
}

// Returns whether the row has promised, accepted and forgotten nothing after its version, and has
// no elements. Only such a row begins a proposal or a read.
bool IsQuiet(const StoredRow& row);

// Returns the vote with which the row accepts a value at `ballot` for the entry after `chosen`, or
// nullopt if ObjectLog has to decide. `earlier_vote` is a ballot at which the same value was
// proposed before, or none.
std::optional<RowVote> VoteOfRow(const StoredRow& row, EntryId chosen, Ballot ballot,
                                 const Group& group, Ballot earlier_vote = {});

// Returns whether the row promises an ordinary ballot for the entry after `chosen`, and its last
// vote there is at `earlier_vote`, which may be none. Otherwise ObjectLog has to decide.
bool MayPromise(const StoredRow& row, EntryId chosen, Ballot earlier_vote);

// Returns whether the entry after `chosen` is pending at the row, with exactly these ballots.
bool IsPendingAt(const StoredRow& row, EntryId chosen, RowBallots ballots);

// Returns the ballot of a row's prepare. It is fresh, because such a row has promised no ordinary
// ballot at its pending entry.
Ballot FirstOrdinaryBallot(const Group& group);

// Returns the ballot at which a quiet row may propose without a prepare, or none. `previous` is the
// id of its chosen value. The fast ballot of a first entry is never returned, because that vote
// must be durable before it is sent.
Ballot BallotOfRow(const StoredRow& row, const ProposalId& previous, const Group& group);

// Returns whether the store's pending vote is at `ballot`, for the entry after `chosen`.
inline bool HoldsVote(const StoredRow& row, EntryId chosen, Ballot ballot) {
  return row.chosen == chosen && row.accepted == ballot;
}

// These update the flags of a row whose promise or vote is being written, and of one whose vote is
// chosen. `own` says whether this replica has proposed the value.
void NotePromise(RowMemory& memory, bool own);
void NoteVote(RowMemory& memory);
void NoteChosen(RowMemory& memory, bool own);

// Returns what the row knows beyond its LogState. `self` is this replica.
RowHistory HistoryOf(const StoredRow& row, NodeId self);

// For each replica of a group, one bit for each item of a bundle that it has answered.
using AnswerBits = std::array<uint64_t, kReplicasMax>;
// Returns those of the items `open` that a quorum has answered, or all three replicas if `ballot`
// is unanimous.
uint64_t ItemsWithQuorum(const AnswerBits& answers, uint64_t open, Ballot ballot,
                         const Group& group);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOSLOG_ROW_RULES_H_
