// A simulated test as a Case, so that campaigns, shrinking and replay can run it.
#ifndef PAXSIM_TEST_CASE_H_
#define PAXSIM_TEST_CASE_H_

#include <paxsim/case.h>
#include <paxsim/sim.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace paxsim {

// Describes a system to `sim` and calls Sim::Run. It is called once for each run.
using SimBody = std::function<void(Sim& sim)>;

// Everything that one run of a test yields.
struct TestOutcome {
  RunResult result;
  Plan written_out;
  // Whether the run has both used a disk and cut the power, so that the disk profile may have
  // mattered.
  bool depends_on_disk = false;
  std::vector<std::string> log;  // the lines for RunSettings::trace
  Trace trace;                   // the contents for RunSettings::recording
};

class TestCase final : public Case {
 public:
  TestCase(std::string name, SimBody body, Options options_of_test = {}, Plan plan_of_test = {})
      : options(std::move(options_of_test)),
        plan(std::move(plan_of_test)),
        name_(std::move(name)),
        body_(std::move(body)) {}

  std::unique_ptr<Case> Clone() const override { return std::make_unique<TestCase>(*this); }
  std::string name() const override { return name_; }
  // Runs the body, in a forked process if Options::fork is set and PAXSIM_FORK is not 0.
  RunResult Run(uint64_t seed, const RunSettings& settings) const override {
    return Execute(seed, settings).result;
  }
  std::unique_ptr<Case> WrittenOut(uint64_t seed, const RunSettings& settings) const override;
  FaultPlan& faults() override { return plan.faults.has_value() ? *plan.faults : no_faults_; }
  std::vector<Restriction>& restrictions() override { return plan.restrictions; }
  std::vector<Instant> OperationTimes() const override;
  void KeepOperations(const std::vector<size_t>& kept) override;
  std::span<const Purpose> RemovableChoices() const override;
  std::vector<Simplification> Simplifications(const Failure& failure) const override;
  bool IsCheckedAtTheEnd(const Failure& failure) const override {
    return failure.oracle == kProgressAfterHealing || failure.oracle == kNodesRecover;
  }
  std::vector<std::string> TellStory(uint64_t seed, const RunSettings& settings,
                                     size_t lines_max) const override;

  Options options;
  Plan plan;

 private:
  TestOutcome Execute(uint64_t seed, const RunSettings& settings) const;
  TestOutcome ExecuteHere(uint64_t seed, RunSettings settings) const;
  // Says which disk profile `failure` needs, after trying variations of this case with both.
  std::string NameDiskProfile(uint64_t seed, RunSettings settings, const Failure& failure) const;

  std::string name_;
  SimBody body_;
  FaultPlan no_faults_;
};

}  // namespace paxsim

#endif  // PAXSIM_TEST_CASE_H_
