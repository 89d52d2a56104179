// Assigns the seeds of a campaign to its scenarios. The scenario of a seed depends only on the seed
// and on the list of scenarios, so campaigns with different first seeds agree on it.
//
// The seeds form blocks. In each block, a scenario with a `campaign_weight` gets that many seeds,
// and one seed goes to the next of the other scenarios. Each block starts at a pseudo-random
// position, and a round through the other scenarios may start one scenario earlier than the
// previous round. Otherwise short campaigns whose first seeds are multiples of a round number would
// always skip the same scenarios.
#ifndef PAXOSSTORE_SIM_LIB_CAMPAIGN_ROTATION_H_
#define PAXOSSTORE_SIM_LIB_CAMPAIGN_ROTATION_H_

#include <paxsim/case.h>

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

namespace paxsim {

// Returns a position in [0, length) for `index`: index % length, rotated by a pseudo-random amount
// that depends on index / length and on `purpose`. So each aligned block of `length` indices gets
// every position once.
uint64_t RotatedPosition(uint64_t index, uint64_t length, std::string_view purpose);

// The scenario that a campaign assigns to one seed.
struct Turn {
  size_t scenario = 0;   // the index of the seed's scenario in the campaign's list
  uint64_t ordinal = 0;  // the seed's number among the seeds of that scenario, from 0, without gaps
};

// Returns which of `scenarios` a campaign runs with `seed`. REQUIRES: `scenarios` is not empty.
Turn TurnOfSeed(std::span<const NamedCase> scenarios, uint64_t seed);

// Returns a number of consecutive seeds that gives each of `scenarios` a run, from any first seed.
uint64_t SeedsForAllScenarios(std::span<const NamedCase> scenarios);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CAMPAIGN_ROTATION_H_
