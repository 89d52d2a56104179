// A scenario of the store as a Case, which campaigns, shrinking and replay can run.
#ifndef PAXOSSTORE_SIM_STORE_RUN_SUBJECT_STORE_CASE_H_
#define PAXOSSTORE_SIM_STORE_RUN_SUBJECT_STORE_CASE_H_

#include <paxsim/case.h>
#include <paxsim/catalogue.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/library.h"
#include "sim/store/run/run.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

class StoreCase final : public Case {
 public:
  // Returns the guests of this process: simulated nodes that run another binary. It may start them.
  using GuestSource = std::function<ReplicaMaker*()>;

  // `bug` names a planted bug that is active during each run; if it is empty, the bugs of the
  // thread stay as they are. `guests` may be empty. The results of WrittenOut and Drawn have no
  // guests, because a stored failure must not depend on other binaries.
  explicit StoreCase(Scenario scenario, std::string bug = "", GuestSource guests = {})
      : scenario_(std::move(scenario)), bug_(std::move(bug)), guests_(std::move(guests)) {}

  // REQUIRES: `scenario` is a StoreCase.
  static const StoreCase& Of(const Case& scenario) {
    return static_cast<const StoreCase&>(scenario);
  }
  const Scenario& scenario() const { return scenario_; }
  const std::string& bug() const { return bug_; }
  // Like Run, but returns the full report. `options` supplies what RunSettings cannot express.
  // REQUIRES: bug() is empty, or this binary contains that planted bug.
  RunReport RunWith(uint64_t seed, const RunSettings& settings, RunOptions options) const;

  std::unique_ptr<Case> Clone() const override { return std::make_unique<StoreCase>(*this); }
  std::string name() const override { return scenario_.name; }
  RunResult Run(uint64_t seed, const RunSettings& settings) const override;
  uint32_t node_count() const override { return scenario_.world.nodes; }
  uint32_t campaign_weight() const override { return scenario_.campaign_weight; }
  std::string NameOfActor(uint64_t seed, ActorId actor) const override;
  std::unique_ptr<Case> Drawn(uint64_t seed) const override;
  std::unique_ptr<Case> WrittenOut(uint64_t seed, const RunSettings& settings) const override;
  FaultPlan& faults() override { return scenario_.events; }
  std::vector<Restriction>& restrictions() override { return scenario_.only; }
  std::vector<Instant> OperationTimes() const override;
  void KeepOperations(const std::vector<size_t>& kept) override;
  std::span<const Purpose> RemovableChoices() const override;
  std::vector<Simplification> Simplifications(const Failure& failure) const override;
  std::vector<Simplification> Preparations(const Failure& failure) const override;
  bool IsCheckedAtTheEnd(const Failure& failure) const override;
  std::vector<std::string> TellStory(uint64_t seed, const RunSettings& settings,
                                     size_t lines_max) const override;

 private:
  // Returns the simplification that applies `change` to the scenario of a StoreCase.
  static Simplification Changing(std::function<void(Scenario&)> change);

  Scenario scenario_;
  std::string bug_;
  GuestSource guests_;
};

// Returns the case for a scenario, without a planted bug and without guests.
inline NamedCase CaseOf(const sim::NamedScenario& named) {
  return {named.path, std::make_shared<StoreCase>(named.scenario)};
}

// Returns the store's catalogue without its canaries, which sim/store/run/bugs/canary.h adds.
Catalogue StoreCatalogue();

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_SUBJECT_STORE_CASE_H_
