// One run of a campaign, in a worker process.
#ifndef PAXOSSTORE_SIM_LIB_CAMPAIGN_ONE_RUN_H_
#define PAXOSSTORE_SIM_LIB_CAMPAIGN_ONE_RUN_H_

#include <cstdint>
#include <string>

#include "sim/lib/campaign/campaign.h"
#include "sim/lib/campaign/run_record.h"
#include "sim/lib/run/run_result.h"

namespace paxosstore::paxsim {

// Runs one seed of the campaign and returns its record. A canary seed runs with its deliberate bug,
// and a seed chosen for the determinism check runs again in another process.
sim::RunRecord RunOne(const CampaignPlan& plan, uint64_t seed);

// Returns the record that a campaign report keeps for a run of the scenario at `path`.
sim::RunRecord RecordOf(const sim::RunResult& result, uint64_t seed, const std::string& path);

// Returns the record for a run whose process was killed by `signal`.
sim::RunRecord DeadRun(const CampaignPlan& plan, uint64_t seed, int signal);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_LIB_CAMPAIGN_ONE_RUN_H_
