#include "sim/lib/campaign/guided_search.h"

#include <paxsim/sim_random.h>
#include <paxsim/swarm_seed.h>

namespace paxsim {
namespace {

constexpr uint64_t kGuidedOneIn = 3;
// This limit keeps seeds below 2^53, which any reader of JSON holds exactly. It is a prime, so that
// campaigns with round first seeds try different variations.
constexpr uint64_t kVariationsOfSeed = 8999;

// Returns how many runs are chosen beyond the `seen` ones, so that one slow run stops no other
// worker.
uint64_t RunsAhead(uint64_t seen) { return 48 + seen / 8; }

}  // namespace

GuidedSearch::GuidedSearch(const CampaignPlan& plan, bool cases_differ,
                           const std::vector<uint64_t>& inherited)
    : plan_(plan), corpus_(cases_differ) {
  for (size_t i = 0; i < inherited.size(); ++i) {
    if (plan_.shard.Holds(i)) inherited_.push_back(inherited[i]);
  }
  ChooseAhead();
}

std::optional<uint64_t> GuidedSearch::Choose(uint64_t planned) const {
  const auto found = chosen_.find(planned - plan_.first_seed);
  return found == chosen_.end() ? std::nullopt : std::optional(found->second);
}

void GuidedSearch::Add(const RunRecord& run) {
  ended_.emplace(run.planned_seed() - plan_.first_seed, run);
  while (const auto next = ended_.extract(chosen_.begin()->first)) {
    corpus_.Add(next.mapped());
    ++seen_;
    chosen_.erase(chosen_.begin());
    ChooseAhead();
  }
}

void GuidedSearch::ChooseAhead() {
  for (; chosen_.size() < RunsAhead(seen_); ++next_task_) {
    if (plan_.shard.Holds(next_task_))
      chosen_[next_task_] = Replacement(plan_.first_seed + next_task_);
  }
}

uint64_t GuidedSearch::Replacement(uint64_t planned) {
  if (plan_.canary_of && plan_.canary_of(SwarmSeed(planned)).has_value()) return planned;
  if (++turns_[ScenarioOfSeed(plan_, planned).path] % kGuidedOneIn != 0) return planned;
  if (!inherited_.empty()) {
    const uint64_t seed = inherited_.front();
    inherited_.pop_front();
    return seed;
  }
  const std::optional<uint64_t> kept = corpus_.Pick(SubSeed(planned, "guided search"));
  if (!kept.has_value()) return planned;
  return SwarmSeed(*kept) + (1 + planned % kVariationsOfSeed) * kSwarmSeeds;
}

}  // namespace paxsim
