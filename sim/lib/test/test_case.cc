#include <paxsim/minimise.h>
#include <paxsim/story_text.h>
#include <paxsim/test_case.h>

#include <algorithm>
#include <cstdlib>

#include "sim/lib/test/forked_run.h"

namespace paxsim {
namespace {

// The number of variations (Plan::variation) in which a failure is tried on another disk profile.
constexpr uint32_t kVariations = 24;

}  // namespace

TestOutcome TestCase::ExecuteHere(uint64_t seed, RunSettings settings) const {
  TestOutcome outcome;
  if (settings.trace)
    settings.trace = [&outcome](const std::string& line) { outcome.log.push_back(line); };
  if (settings.recording != nullptr) settings.recording = &outcome.trace;
  Sim sim(seed, options, plan, settings);
  sim.Execute([&] { body_(sim); });
  outcome.result = sim.Result();
  outcome.written_out = sim.WrittenOut();
  const DiskCounters disks = sim.disk_counters();
  outcome.depends_on_disk =
      disks.crashes > 0 && disks.writes + disks.names_kept + disks.names_lost > 0;
  outcome.trace.scenario = name_;
  return outcome;
}

TestOutcome TestCase::Execute(uint64_t seed, const RunSettings& settings) const {
  WarnUnlessThoroughIsSet(options, name_);
  const char* const wanted = std::getenv("PAXSIM_FORK");
  const bool forks = options.fork && (wanted == nullptr || std::string_view(wanted) != "0");
  const auto run = [&] { return ExecuteHere(seed, settings); };
  TestOutcome outcome = forks ? RunForked(run, options.real_time_limit) : run();
  for (const std::string& line : outcome.log) settings.trace(line);
  if (settings.recording != nullptr) *settings.recording = std::move(outcome.trace);
  return outcome;
}

std::unique_ptr<Case> TestCase::WrittenOut(uint64_t seed, const RunSettings& settings) const {
  return std::make_unique<TestCase>(name_, body_, options, Execute(seed, settings).written_out);
}

std::vector<Instant> TestCase::OperationTimes() const {
  std::vector<Instant> times;
  if (!plan.operations.has_value()) return times;
  for (const ListedOperation& operation : *plan.operations) times.push_back(operation.at);
  return times;
}

void TestCase::KeepOperations(const std::vector<size_t>& kept) {
  if (plan.operations.has_value()) plan.operations = Pick(*plan.operations, kept);
}

std::span<const Purpose> TestCase::RemovableChoices() const {
  // Latencies stay random. Removing them one by one takes thousands of runs and explains little.
  static constexpr Purpose kRemovable[] = {
      purposes::kReorder,  purposes::kDuplicate, purposes::kLoss,      purposes::kFailedSync,
      purposes::kDiskRead, purposes::kBuggify,   Purpose(kFiberSwitch)};
  return {kRemovable, std::size(kRemovable) - (options.thorough == true ? 0 : 1)};
}

// The smallest case should also make the weakest assumptions about its environment.
std::vector<Case::Simplification> TestCase::Simplifications(const Failure&) const {
  std::vector<Simplification> changes;
  const auto add = [&changes](auto change) {
    changes.push_back([change](Case& copy) { change(static_cast<TestCase&>(copy)); });
  };
  if (!options.ordered_links) add([](TestCase& test) { test.options.ordered_links = true; });
  for (uint32_t i = 0; options.disk == DiskProfile::kStrict && i < kVariations; ++i) {
    add([i](TestCase& test) {
      if (std::exchange(test.options.disk, DiskProfile::kExt4) == DiskProfile::kStrict)
        test.plan.variation += i;
    });
  }
  return changes;
}

std::string TestCase::NameDiskProfile(uint64_t seed, RunSettings settings,
                                      const Failure& failure) const {
  if (options.disk == DiskProfile::kExt4)
    return "Disk profile: ext4. The failure needs nothing that ext4 does not do.";
  settings.trace = nullptr;
  const auto count_failures = [&](DiskProfile profile) {
    TestCase varied = *this;
    varied.options.disk = profile;
    uint32_t count = 0;
    for (uint32_t i = 0; i < kVariations; ++i, ++varied.plan.variation) {
      count +=
          varied.Run(seed, settings).failure.value_or(Failure()).oracle == failure.oracle ? 1 : 0;
    }
    return count;
  };
  const uint32_t on_ext4 = count_failures(DiskProfile::kExt4);
  return std::string("Disk profile: ") + (on_ext4 > 0 ? "ext4 is enough" : "strict is needed") +
         ". Of " + std::to_string(kVariations) + " variations of this run, " +
         std::to_string(count_failures(DiskProfile::kStrict)) + " fail with strict and " +
         std::to_string(on_ext4) + " with ext4.";
}

std::vector<std::string> TestCase::TellStory(uint64_t seed, const RunSettings& settings,
                                             size_t lines_max) const {
  Trace trace;
  RunSettings recorded = settings;
  recorded.recording = &trace;
  const TestOutcome outcome = Execute(seed, recorded);
  std::vector<std::string> story = StoryText(trace, lines_max);
  if (!outcome.result.failure.has_value()) return story;
  if (outcome.result.failure->oracle == kProcessDied)
    story.push_back("There is no story, because " + outcome.result.failure->what + ".");
  if (outcome.result.failure->oracle == kProgressAfterHealing)
    story.push_back(
        "The operations of the clients are not listed or shrunk, because progress needs them.");
  if (outcome.depends_on_disk)
    story.push_back(NameDiskProfile(seed, settings, *outcome.result.failure));
  if (std::ranges::count(trace.events, EventKind::kFrame, &EventRecord::kind) > 0) {
    story.push_back(options.ordered_links
                        ? "Links: ordered. The failure needs no duplicated or reordered message."
                        : "Links: datagrams, which may be duplicated and reordered.");
  }
  return story;
}

}  // namespace paxsim
