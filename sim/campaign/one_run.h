// One run of a campaign, in a worker process.
#ifndef PAXOSSTORE_SIM_CAMPAIGN_ONE_RUN_H_
#define PAXOSSTORE_SIM_CAMPAIGN_ONE_RUN_H_

#include <cstdint>
#include <string>

#include "sim/campaign/campaign.h"
#include "sim/campaign/run_record.h"
#include "sim/run/run_report.h"
#include "sim/store/replica/native_replica.h"

namespace paxosstore::paxsim {

// Runs the seed, as a canary if it is one. Runs it a second time in another process if the plan
// says so. `guests` may be null.
sim::RunRecord RunOne(const CampaignPlan& plan, uint64_t seed, sim::ReplicaMaker* guests);

// Returns the record that a campaign report keeps for a run of the scenario at `path`.
sim::RunRecord RecordOf(const sim::RunReport& report, const std::string& path);

// Returns the record for a run whose process was killed by `signal`.
sim::RunRecord DeadRun(const CampaignPlan& plan, uint64_t seed, int signal);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_CAMPAIGN_ONE_RUN_H_
