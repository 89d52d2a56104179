// The rule that chooses the value of an accept request. Replicas and offline recovery both use it.
#ifndef PAXOSSTORE_CORE_PAXOS_ADOPTION_H_
#define PAXOSSTORE_CORE_PAXOS_ADOPTION_H_

#include <cstddef>
#include <span>

#include "absl/functional/function_ref.h"
#include "core/paxos/acceptor_state.h"

namespace paxosstore {

// Returns the value that may have been chosen, and so must be proposed, or null if no state has
// one. This is the value with the highest accepted ballot in `own` and `others`, except that a
// unanimous ballot with two votes outranks all but ordinary ballots. `count_votes` returns the
// number of different replicas that have accepted at a ballot.
ValuePtr ValueToAdopt(const AcceptorState& own, std::span<const AcceptorState> others,
                      absl::FunctionRef<size_t(Ballot)> count_votes);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOS_ADOPTION_H_
