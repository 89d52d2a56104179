#include "core/paxos/adoption.h"

#include <algorithm>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore {

ValuePtr ValueToAdopt(const AcceptorState& own, std::span<const AcceptorState> others,
                      absl::FunctionRef<size_t(Ballot)> count_votes) {
  const AcceptorState* best = &own;
  for (const AcceptorState& other : others) {
    if (other.accepted.IsNone()) continue;
    const bool better = MUTATE(kAdoptsLowestBallot, other.accepted > best->accepted,
                               best->accepted.IsNone() || other.accepted < best->accepted);
    if (better) best = &other;
  }
  // Three replicas may have chosen a value at a unanimous ballot before a fourth one joined, which
  // holds another value at a higher ballot.
  const bool was_prepared = RULE(best->accepted.IsOrdinary(), kOwnerOutranksTwo);
  if (!was_prepared) {
    const auto held_by_two = std::ranges::find_if(others, [&](const AcceptorState& other) {
      return other.accepted.IsUnanimous() && count_votes(other.accepted) >= 2;
    });
    if (held_by_two != others.end()) best = &*held_by_two;
  }
  ValuePtr value = MUTATE(kAdoptsNothing, best->value, nullptr);
  DECISION(CurrentObject(),
           "adopts value {} after the prepare, from its own state ({}) and its views {}", value,
           own, others);
  return value;
}

}  // namespace paxosstore
