// Guided search replaces every third seed of each scenario by a variation (paxsim/swarm_seed.h) of
// a run that has reached something rare.
//
// Each choice depends on a fixed prefix of the shard's runs, which ends some way before the run
// that is chosen. So the choices depend neither on the number of processes nor on interruptions.
#ifndef PAXOSSTORE_SIM_LIB_CAMPAIGN_GUIDED_SEARCH_H_
#define PAXOSSTORE_SIM_LIB_CAMPAIGN_GUIDED_SEARCH_H_

#include <paxsim/campaign.h>

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "sim/lib/campaign/corpus.h"

namespace paxsim {

// The key of CampaignHeader::settings that only a guided campaign has.
inline constexpr char kGuidedFlag[] = "--guided";

class GuidedSearch {
 public:
  // `inherited` has the seeds of an earlier corpus. The shard runs its share of them before any
  // variation, to learn what they reach in this build. `plan` must outlive this object.
  GuidedSearch(const CampaignPlan& plan, bool cases_differ, const std::vector<uint64_t>& inherited);

  // Returns the seed to run in the place of the shard's seed `planned`, or nullopt until more of
  // the earlier runs have been added. REQUIRES: the run of `planned` has not been added.
  std::optional<uint64_t> Choose(uint64_t planned) const;
  // Takes the result of a run. Results may come in any order.
  void Add(const RunRecord& run);
  const Corpus& corpus() const { return corpus_; }

 private:
  // Makes all choices that depend only on the runs that the corpus has seen.
  void ChooseAhead();
  uint64_t Replacement(uint64_t planned);

  const CampaignPlan& plan_;
  Corpus corpus_;
  std::deque<uint64_t> inherited_;
  uint64_t next_task_ = 0;
  uint64_t seen_ = 0;  // the number of runs that the corpus has seen
  Counts turns_;       // the number of planned seeds of each scenario
  // The seeds and the results of the runs that the corpus has not seen yet, by their tasks.
  std::map<uint64_t, uint64_t> chosen_;
  std::map<uint64_t, RunRecord> ended_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CAMPAIGN_GUIDED_SEARCH_H_
