#include "sim/lib/shrink/shrink.h"

#include <paxsim/minimise.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "sim/lib/shrink/neighbours.h"
#include "sim/lib/shrink/premises.h"

namespace paxsim {
namespace {

// A list of choices longer than this explains nothing, so all choices of that purpose then stay
// random.
constexpr size_t kKeptMax = 40;
constexpr size_t kRoundsMax = 4;
// Pairs of operations are removed only from scripts up to this length; longer ones would take too
// many runs.
constexpr size_t kPairsMax = 12;
// Robustness is measured in this many runs, with latencies changed by up to 2 %.
constexpr uint32_t kTimings = 8;
constexpr int16_t kTimingStretchMax = 20;
// The search for a more robust case tries no further candidate after this many runs.
constexpr uint64_t kRobustRunsMax = 60;

class Shrinker {
 public:
  Shrinker(FailureCase failing, ShrinkOptions options)
      : best_(std::move(failing)), options_(std::move(options)) {}

  ShrinkResult Run();

 private:
  // Runs the candidate. If the same oracle fails, makes it the best case and returns true.
  bool Try(const FailureCase& candidate);
  // Tries the best case with `change` applied to a copy of its scenario.
  bool TryWith(const Case::Simplification& change);
  void TryEach(const std::string& step, const std::vector<Case::Simplification>& changes);
  void Shorten();
  void DropWhatComesAfter();
  void DropEvents();
  void Retime();
  void DropOperations(size_t pairs_max = 0);
  void Calm(Purpose purpose);
  void DropUntilMinimal();
  // Sets the robustness of the best case, unless it is known or the search is stopped.
  void Measure();
  void PreferRobust();
  // Counts a run that is about to begin. Returns false if the search has to stop instead.
  bool MayRun();
  void ShowProgress();
  size_t Size() const;

  FailureCase best_;
  ShrinkOptions options_;
  std::string step_;
  uint64_t runs_ = 0;
  bool stopped_ = false;
};

bool Shrinker::MayRun() {
  stopped_ |= runs_ >= options_.runs_max;
  if (!stopped_) ++runs_;
  return !stopped_;
}

void Shrinker::ShowProgress() {
  if (options_.progress && !options_.progress(step_, runs_, best_)) stopped_ = true;
}

bool Shrinker::Try(const FailureCase& candidate) {
  if (!KeepsPremises(best_, candidate) || !MayRun()) return false;
  const RunResult report = Rerun(candidate);
  const bool same = report.failure.has_value() && IsSameViolation(best_.failure, *report.failure);
  if (same) {
    best_ = candidate;
    best_.failure = *report.failure;
    best_.trace_hash = report.trace_hash;
    best_.robustness = {};
  }
  ShowProgress();
  return same;
}

bool Shrinker::TryWith(const Case::Simplification& change) {
  return !stopped_ && Try(Changed(best_, change));
}

void Shrinker::TryEach(const std::string& step, const std::vector<Case::Simplification>& changes) {
  step_ = step;
  for (const Case::Simplification& change : changes) TryWith(change);
}

// Searches for the earliest end time at which the run still fails, in steps of 1/32 of the run.
void Shrinker::Shorten() {
  step_ = "duration";
  const Instant whole = best_.failure.moment.time;
  int64_t low = 0, high = 32;
  while (high - low > 1) {
    const int64_t middle = (low + high) / 2;
    FailureCase candidate = best_;
    candidate.until = Instant{} + (whole - Instant{}) * middle / 32;
    (Try(candidate) ? high : low) = middle;
  }
}

void Shrinker::DropWhatComesAfter() {
  step_ = "what comes after";
  const Instant end = best_.failure.moment.time;
  TryWith([end](Case& c) {
    std::erase_if(c.faults(), [end](const Fault& f) { return f.at > end; });
    const std::vector<Instant> times = c.OperationTimes();
    std::vector<size_t> kept;
    for (size_t i = 0; i < times.size(); ++i) {
      if (times[i] <= end) kept.push_back(i);
    }
    if (!kept.empty()) c.KeepOperations(kept);
  });
}

void Shrinker::DropEvents() {
  step_ = "faults";
  const FaultPlan all = best_.scenario->Clone()->faults();
  Minimise(all.size(), [&](const std::vector<size_t>& kept) {
    return TryWith([&](Case& c) { c.faults() = Pick(all, kept); });
  });
}

// Sets the start time of each client operation to the time at which it began in the failing run.
// An operation waits for its client's previous one, so it could otherwise begin earlier when the
// shrinker removes that one.
void Shrinker::Retime() {
  step_ = "operations";
  if (stopped_) return;
  FailureCase candidate = best_;
  candidate.scenario = best_.scenario->WrittenOut(best_.seed, SettingsOf(best_));
  if (!candidate.scenario->OperationTimes().empty()) Try(candidate);
}

void Shrinker::DropOperations(size_t pairs_max) {
  Retime();
  const FailureCase all = best_;
  const auto fails = [&](const std::vector<size_t>& kept) {
    if (stopped_) return false;
    if (kept.empty()) return false;  // Case::KeepOperations needs at least one operation.
    std::unique_ptr<Case> fewer = all.scenario->Clone();
    fewer->KeepOperations(kept);
    FailureCase candidate = best_;
    candidate.scenario = std::move(fewer);
    return Try(candidate);
  };
  Minimise(all.scenario->OperationTimes().size(), fails, pairs_max);
}

void Shrinker::Calm(Purpose purpose) {
  step_ = std::string(purpose.name());
  if (stopped_) return;
  const auto concerns = [&](const Restriction& only) { return only.purpose == purpose.name(); };
  const std::vector<Restriction> restrictions = best_.scenario->Clone()->restrictions();
  for (const Restriction& only : restrictions) {
    if (concerns(only) && only.kept.empty()) return;
  }
  RunSettings settings;
  settings.choices = true;
  const std::vector<Restriction> choices = Rerun(best_, std::move(settings)).choices;
  const auto made = std::ranges::find_if(choices, concerns);
  const FailureCase before = best_;
  const auto restricted = [&](const std::vector<Occasion>& kept) {
    return TryWith([&](Case& c) {
      std::erase_if(c.restrictions(), concerns);
      c.restrictions().push_back({std::string(purpose.name()), kept});
    });
  };
  if (made == choices.end() || made->kept.empty()) {
    restricted({});
    return;
  }
  const auto fails = [&](const std::vector<size_t>& places) {
    return restricted(Pick(made->kept, places));
  };
  if (Minimise(made->kept.size(), fails).size() > kKeptMax) best_ = before;
}

// Repeats until neither pass removes anything. Only then is every remaining event and operation
// necessary.
void Shrinker::DropUntilMinimal() {
  for (size_t before = Size() + 1; Size() < before && !stopped_;) {
    before = Size();
    DropOperations(kPairsMax);
    DropEvents();
  }
}

void Shrinker::Measure() {
  step_ = "robustness";
  if (best_.robustness.runs > 0) return;
  Robustness measured;
  while (measured.runs < kTimings) {
    if (!MayRun()) return;
    RunSettings settings;
    settings.variation = {.number = ++measured.runs, .stretch_max = kTimingStretchMax};
    measured.failed += FailsAlike(best_, Rerun(best_, std::move(settings))) ? 1 : 0;
    ShowProgress();
  }
  best_.robustness = measured;
}

// Among cases with the same faults and operations, takes the one that survives most changes of
// timing. A case is fragile if it ends just after its failure, if it lists random choices by their
// exact times, or if a fault is at the edge of the interval in which it does harm.
void Shrinker::PreferRobust() {
  Measure();
  const uint32_t at_first = best_.robustness.failed;
  const uint64_t last_run = runs_ + kRobustRunsMax;
  const auto consider = [&](const std::optional<FailureCase>& candidate) {
    const FailureCase before = best_;
    if (!candidate.has_value() || before.robustness.failed == kTimings || runs_ >= last_run) return;
    if (Try(*candidate)) Measure();
    // One more failing run may be luck.
    if (best_.robustness.failed <= before.robustness.failed + 1) best_ = before;
  };
  if (best_.until.has_value()) consider(WithLaterEnd(best_));
  const std::unique_ptr<Case> given = best_.scenario->Clone();
  for (const Restriction& listed : given->restrictions()) {
    if (listed.kept.empty()) continue;
    consider(Changed(best_, [&](Case& c) {
      std::erase_if(c.restrictions(),
                    [&](const auto& one) { return one.purpose == listed.purpose; });
    }));
  }
  for (size_t i = given->faults().size(); i-- > 0 && !stopped_;) {
    for (const int us : {-100, 100, -1000, 1000})
      consider(WithMovedFault(best_, i, Microseconds(us)));
  }
  if (best_.robustness.failed == at_first) return;
  DropUntilMinimal();
  Measure();
}

size_t Shrinker::Size() const {
  const CaseSize size = SizeOf(*best_.scenario);
  return size.faults + size.operations + size.choices;
}

ShrinkResult Shrinker::Run() {
  // Removing operations would keep this failure and lose its cause.
  if (best_.failure.oracle == kSomethingAcknowledged) return {std::move(best_), runs_, true};
  const std::shared_ptr<const Case> given = best_.scenario;
  TryEach("preparations", given->Preparations(best_.failure));
  const bool at_the_end = given->IsCheckedAtTheEnd(best_.failure);
  for (size_t round = 0; round < kRoundsMax && !stopped_; ++round) {
    const size_t before = Size();
    if (!at_the_end) {
      Shorten();
      DropWhatComesAfter();
    }
    DropOperations();
    DropEvents();
    for (const Purpose& purpose : given->RemovableChoices()) Calm(purpose);
    if (round == 0) {
      const std::shared_ptr<const Case> scenario = best_.scenario;
      TryEach("settings", scenario->Simplifications(best_.failure));
    }
    DropOperations();
    DropEvents();
    if (round > 0 && Size() == before) break;
  }
  DropUntilMinimal();
  PreferRobust();
  return {std::move(best_), runs_, !stopped_};
}

}  // namespace

ShrinkResult Shrink(FailureCase failing, ShrinkOptions options) {
  return Shrinker(std::move(failing), std::move(options)).Run();
}

}  // namespace paxsim
