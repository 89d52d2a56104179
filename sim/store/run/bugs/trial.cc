#include "sim/store/run/bugs/trial.h"

#include <paxsim/campaign.h>
#include <paxsim/os.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <fstream>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/check.h"
#include "sim/store/run/planted.h"

namespace paxosstore::sim {
namespace {

constexpr rlim_t kTrialMemoryBytes = rlim_t{2} << 30;

void LimitThisProcess(std::chrono::microseconds cpu) {
  itimerval timer{};
  timer.it_value.tv_sec = cpu.count() / 1'000'000;
  timer.it_value.tv_usec = cpu.count() % 1'000'000;
  ::setitimer(ITIMER_PROF, &timer, nullptr);
  const rlimit no_core{0, 0};
  ::setrlimit(RLIMIT_CORE, &no_core);
  // The limit is relative, because sanitizers reserve terabytes of address space at the start.
  rlim_t pages = 0;
  if (rlimit memory{}; std::ifstream("/proc/self/statm") >> pages) {
    ::getrlimit(RLIMIT_AS, &memory);
    memory.rlim_cur = pages * static_cast<rlim_t>(::getpagesize()) + kTrialMemoryBytes;
    ::setrlimit(RLIMIT_AS, &memory);
  }
}

// The function is noexcept so that an exception ends the forked process instead of unwinding into
// the code of its parent.
std::string RunTrialInThisProcess(CampaignPlan plan, const Trial& trial) noexcept {
  std::ignore = std::freopen("/dev/null", "w", stderr);
  LimitThisProcess(trial.cpu_limit);
  plan.rerun_one_in = trial.rerun ? 1 : 0;
  if (trial.bugs.size() == 1) {
    sim::ActivatePlantedBug(trial.bugs.front());
    plan.run_flags = {"--bug", std::string(sim::InfoOf(trial.bugs.front()).name)};
  } else {
    sim::ActivatePlantedBug(PlantedBug::kNone);
    sim::ActivatePlantedBugGroup(trial.bugs);
  }
  if (trial.rerun) {
    // A worker of a campaign has done other runs before, whose state may leak into this one.
    ScenarioOfSeed(plan, trial.seed).scenario->Run(trial.seed, {});
  }
  sim::TakeReachedPlantedBugs();
  const sim::RunRecord run = RunOne(plan, trial.seed);
  return nlohmann::json::array({run.failure.has_value() ? run.failure->oracle : "", run.trace_hash,
                                run.cpu_us, sim::TakeReachedPlantedBugs()})
      .dump();
}

TrialResult TrialResultOf(const WorkerPool::Outcome& outcome) {
  TrialResult result;
  if (!outcome.result.has_value()) {
    result.oracle = outcome.signal == SIGPROF ? kRunHung : kProcessDied;
    return result;
  }
  const nlohmann::json json = nlohmann::json::parse(*outcome.result);
  json[0].get_to(result.oracle);
  json[1].get_to(result.trace_hash);
  result.cpu = std::chrono::microseconds(json[2].get<int64_t>());
  json[3].get_to(result.reached);
  return result;
}

}  // namespace

TrialResult RunTrial(const CampaignPlan& plan, const Trial& trial) {
  WorkerPool pool(1, [&](uint64_t) { return RunTrialInThisProcess(plan, trial); });
  std::optional<uint64_t> task = 0;
  TrialResult result;
  const bool ran = pool.Run(
      [&] { return std::exchange(task, std::nullopt); },
      [&](uint64_t, const WorkerPool::Outcome& outcome) { result = TrialResultOf(outcome); },
      [] {});
  CHECK(ran);
  return result;
}

}  // namespace paxosstore::sim
