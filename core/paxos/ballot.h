// Ballot numbers. DESIGN section "Paxos": (round, replica), ordered by round, then replica.
#ifndef PAXOSSTORE_CORE_PAXOS_BALLOT_H_
#define PAXOSSTORE_CORE_PAXOS_BALLOT_H_

#include <compare>
#include <cstdint>
#include <string>

#include "core/base/ids.h"

namespace paxosstore {

// From the lowest to the highest:
//
//   none          the default; replicas count from 1
//   unanimous     any replica may use one without a prepare; all three have to accept
//   round 0       the fast path of the entry's owner
//   ordinary      rounds from 1
//
// A unanimous ballot has the top bit of `round` set. The other bits make it unique.
struct Ballot {
  static constexpr uint64_t kUnanimous = uint64_t{1} << 63;

  uint64_t round = 0;
  NodeId replica;

  friend constexpr bool operator==(Ballot, Ballot) = default;
  friend constexpr std::strong_ordering operator<=>(Ballot a, Ballot b) {
    if (a.IsNone() || b.IsNone()) return b.IsNone() <=> a.IsNone();
    if (a.round != b.round) return (a.round ^ kUnanimous) <=> (b.round ^ kUnanimous);
    return a.replica <=> b.replica;
  }
  constexpr bool IsNone() const { return *this == Ballot{}; }
  constexpr bool IsUnanimous() const { return round >= kUnanimous; }
  constexpr bool IsOrdinary() const { return round != 0 && !IsUnanimous(); }
};

constexpr Ballot FastBallot(NodeId owner) { return {0, owner}; }

// Its value is sent before the disk has it. So the ballot names all that lets a replica forget it:
// the start, the generation, and the configuration, after which the object may be removed.
constexpr Ballot UnanimousBallot(NodeId proposer, ConfigurationId configuration,
                                 Incarnation incarnation) {
  const uint64_t generation = incarnation.value() >> 32 & 0xFFFF;  // the rest is a configuration
  const uint64_t opening = incarnation.value() & 0x7FFF'FFFF;
  return {Ballot::kUnanimous | uint64_t{configuration.value()} << 47 | generation << 31 | opening,
          proposer};
}
// REQUIRES: it is unanimous.
constexpr ConfigurationId ConfigurationOf(Ballot ballot) {
  return ConfigurationId(static_cast<uint32_t>(ballot.round >> 47 & 0xFFFF));
}

// "3.2" is round 3 of replica 2; "-" is none. "u4/0/5.2" is the unanimous ballot of replica 2 in
// configuration 4 and generation 0, after its fifth start.
inline std::string ToString(Ballot b) {
  if (b.IsNone()) return "-";
  const std::string replica = "." + std::to_string(b.replica.value());
  if (!b.IsUnanimous()) return std::to_string(b.round) + replica;
  return "u" + std::to_string(ConfigurationOf(b).value()) + "/" +
         std::to_string(b.round >> 31 & 0xFFFF) + "/" + std::to_string(b.round & 0x7FFF'FFFF) +
         replica;
}

template <typename H>
H AbslHashValue(H h, Ballot b) {
  return H::combine(std::move(h), b.round, b.replica);
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOS_BALLOT_H_
