// A program under test that needs no simulation: the result of a run follows from its lists.
#ifndef PAXOSSTORE_TESTS_TOOLS_PAXSIM_COMMANDS_TOY_SUBJECT_H_
#define PAXOSSTORE_TESTS_TOOLS_PAXSIM_COMMANDS_TOY_SUBJECT_H_

#include <paxsim/case.h>
#include <paxsim/minimise.h>

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/library.h"

namespace paxosstore::sim {

inline constexpr sim::FaultKind kFlood("flood");

// Every even seed violates the oracle "frequent". Every third seed then violates "rare" if the case
// has the fault at 3 s, and the operation at 5 s or no operations at all.
class ToyCase final : public sim::Case {
 public:
  // The arguments are the times of the faults and of the operations, in seconds.
  ToyCase(const std::vector<int>& fault_times, std::vector<int> operations)
      : operations_(std::move(operations)) {
    for (const int at : fault_times) faults_.push_back({.at = At(at), .kind = kFlood});
  }
  static Instant At(int seconds) { return Instant{} + Seconds(seconds); }

  std::unique_ptr<Case> Clone() const override { return std::make_unique<ToyCase>(*this); }
  std::string name() const override { return "Toy.Floods"; }
  sim::RunResult Run(uint64_t seed, const sim::RunSettings& settings) const override {
    sim::Judge judge([] { return sim::Moment{At(6), 1}; });
    judge.ContinuePast(settings.continue_past);
    if (seed % 2 == 0) judge.Fail("frequent", "one, two");
    const bool flooded = std::ranges::count(faults_, At(3), &sim::Fault::at) > 0;
    const bool asked = operations_.empty() || std::ranges::count(operations_, 5) > 0;
    if (seed % 3 == 0 && flooded && asked) judge.Fail("rare", "a flood");
    sim::RunResult result;
    result.failure = judge.failure();
    result.allowed_failure = judge.known_failure();
    result.trace_hash = seed * 100 + faults_.size() * 10 + operations_.size();
    result.faults = {{"flood", faults_.size()}};
    result.counters = {{"buckets", 2}};
    result.sometimes = {{"Wet", 1}};
    return result;
  }
  std::unique_ptr<Case> WrittenOut(uint64_t, const sim::RunSettings&) const override {
    return Clone();
  }
  sim::FaultPlan& faults() override { return faults_; }
  std::vector<sim::Restriction>& restrictions() override { return restrictions_; }
  std::vector<Instant> OperationTimes() const override {
    std::vector<Instant> times;
    for (const int at : operations_) times.push_back(At(at));
    return times;
  }
  void KeepOperations(const std::vector<size_t>& kept) override {
    operations_ = sim::Pick(operations_, kept);
  }
  std::span<const sim::Purpose> RemovableChoices() const override { return {}; }
  std::vector<Simplification> Simplifications(const sim::Failure&) const override { return {}; }
  bool IsCheckedAtTheEnd(const sim::Failure&) const override { return true; }
  std::vector<std::string> TellStory(uint64_t, const sim::RunSettings&, size_t) const override {
    return {"it rains"};
  }

 private:
  sim::FaultPlan faults_;
  std::vector<int> operations_;
  std::vector<sim::Restriction> restrictions_;
};

class ToySubject final : public sim::Subject {
 public:
  absl::StatusOr<std::vector<sim::NamedCase>> Find(
      const std::vector<std::string>& names) const override {
    const ToyCase toy({1, 2, 3, 4}, {1, 3, 5, 7});
    if (names.empty() || names[0] == toy.name()) {
      return std::vector<sim::NamedCase>{{toy.name(), toy.Clone()}};
    }
    return absl::NotFoundError("there is only " + toy.name());
  }
  std::vector<sim::PointInfo> RareBranches() const override { return {{"Dry", "no rain"}}; }
  StoredCase Store(const Case& toy) const override {
    StoredCase stored{toy.name(), {toy.Clone()->faults(), std::vector<ListedOperation>()}};
    for (const Instant at : toy.OperationTimes()) stored.plan.operations->push_back({.at = at});
    return stored;
  }
  absl::StatusOr<std::shared_ptr<const Case>> Restore(const StoredCase& stored,
                                                      const std::string&) const override {
    const auto seconds = [](const auto& list) {
      std::vector<int> times;
      for (const auto& one : *list) times.push_back(static_cast<int>(one.at.ns / Seconds(1).ns));
      return times;
    };
    return std::make_shared<ToyCase>(seconds(stored.plan.faults), seconds(stored.plan.operations));
  }
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TESTS_TOOLS_PAXSIM_COMMANDS_TOY_SUBJECT_H_
