#include <paxsim/detail/registry.h>
#include <paxsim/os.h>
#include <paxsim/runtime/command_line.h>
#include <paxsim/search.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <map>
#include <set>
#include <utility>

#include "absl/strings/escaping.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "core/base/status_macros.h"
#include "sim/lib/shrink/shrink.h"

// The linker defines the bounds of the section in which PAXSIM_SOMETIMES lists its names.
extern "C" __attribute__((weak)) const char __start_paxsim_branches[], __stop_paxsim_branches[];

namespace paxsim {
namespace {

std::map<std::string, std::shared_ptr<const TestCase>>& Tests() {
  static auto* const tests = new std::map<std::string, std::shared_ptr<const TestCase>>;
  return *tests;
}

}  // namespace

const TestCase& RegisterTest(std::string name, SimBody body, Options options) {
  return *(Tests()[name] = std::make_shared<TestCase>(name, std::move(body), std::move(options)));
}

absl::StatusOr<std::vector<NamedCase>> RegisteredTests::Find(
    const std::vector<std::string>& names) const {
  std::vector<NamedCase> found;
  std::string all;
  for (const auto& [name, test] : Tests()) {
    if (names.empty()) found.push_back({name, test});
    all += "\n  " + name;
  }
  if (all.empty()) return absl::NotFoundError("this program has no PAXSIM_TEST");
  for (const std::string& wanted : names) {
    const size_t before = found.size();
    for (const auto& [name, test] : Tests()) {
      if (name == wanted || name.starts_with(wanted + ".")) found.push_back({name, test});
    }
    if (found.size() == before)
      return absl::NotFoundError("no test is called " + wanted + "; the tests are:" + all);
  }
  return found;
}

StoredCase RegisteredTests::Store(const Case& scenario) const {
  const auto& test = static_cast<const TestCase&>(scenario);
  return {test.name(), test.plan, test.options.disk == DiskProfile::kExt4,
          test.options.ordered_links};
}

absl::StatusOr<std::shared_ptr<const Case>> RegisteredTests::Restore(
    const StoredCase& stored, const std::string& file) const {
  const absl::StatusOr<std::vector<NamedCase>> found = Find({stored.name});
  if (!found.ok())
    return absl::InvalidArgumentError(file + ": test: " + std::string(found.status().message()));
  auto test = std::make_shared<TestCase>(static_cast<const TestCase&>(*found->front().scenario));
  test->plan = stored.plan;
  test->options.disk = stored.ext4 ? DiskProfile::kExt4 : DiskProfile::kStrict;
  test->options.ordered_links = stored.ordered_links;
  return test;
}

std::vector<PointInfo> RegisteredTests::RareBranches() const {
  const absl::string_view section(
      __start_paxsim_branches,
      static_cast<size_t>(__stop_paxsim_branches - __start_paxsim_branches));
  const std::set<absl::string_view> names = absl::StrSplit(section, '\0', absl::SkipEmpty());
  std::vector<PointInfo> branches;
  for (const absl::string_view name : names) branches.push_back({{name.data(), name.size()}, ""});
  return branches;
}

namespace {

constexpr uint64_t kShrinkRunsMax = 500;
constexpr uint64_t kRunsToJudgeMilestone = 10;
constexpr uint64_t kRerunOneIn = 50;
// If this environment variable holds a seed, the process runs only that seed, and prints
// kRerunLabel followed by the fingerprint of the run.
constexpr char kRerunVariable[] = "PAXSIM_RERUN_SEED";
constexpr std::string_view kRerunLabel = "paxsim rerun: ";

std::string command_program;

// Returns false if the environment variable is set but is not a number.
bool ReadVariable(const char* name, uint64_t* number) {
  const char* const text = std::getenv(name);
  return text == nullptr || absl::SimpleAtoi(text, number);
}

std::string TextOf(const Failure& failure) { return failure.oracle + ": " + failure.what; }

std::string ReplayCommands(const TestCase& test, uint64_t seed) {
  if (command_program.empty()) {
    return absl::StrFormat("replay: PAXSIM_FIRST_SEED=%d PAXSIM_SEEDS=1 %s --gtest_filter=%s\n",
                           seed, ShellQuoted(program_invocation_name), test.name());
  }
  return absl::StrFormat(
      "replay: %1$s run %2$s --seed %3$d --trace run.html\nshrink: %1$s shrink %2$s --seed %3$d\n",
      ShellQuoted(command_program), test.name(), seed);
}

std::string Report(const TestCase& test, uint64_t seed, const Failure& failure) {
  std::string report = absl::StrFormat("seed %d fails at %s\n%s\n\n", seed,
                                       ToString(failure.moment.time), TextOf(failure));
  if (std::optional<FailureCase> failing = Capture(test, seed)) {
    ShrinkOptions options;
    options.runs_max = kShrinkRunsMax;
    const FailureCase small = Shrink(*std::move(failing), std::move(options)).smallest;
    absl::StrAppendFormat(&report, "Shrunk to %s:\n  %s\n%s\n\n", DescribeSize(*small.scenario),
                          absl::StrJoin(TellStory(small), "\n  "), TextOf(small.failure));
  }
  return report + ReplayCommands(test, seed);
}

// Returns one line that is equal for equal runs.
std::string FingerprintOf(const RunResult& result) {
  std::string text = absl::StrFormat("the trace hash %016x", result.trace_hash);
  if (result.failure.has_value())
    text += " and the failure " + absl::CEscape(SignatureOf(*result.failure));
  return text;
}

// Starts this program again for one seed of a PAXSIM_TEST, and returns the fingerprint of that run.
// Forked runs share their addresses, and with them the order of Abseil's hashed containers.
absl::StatusOr<std::string> RerunInNewProcess(const TestCase& test, uint64_t seed) {
  std::vector<std::string> words = {
      "-uGTEST_TOTAL_SHARDS", "-uGTEST_SHARD_INDEX", "-uTEST_PREMATURE_EXIT_FILE",
      absl::StrFormat("%s=%d", kRerunVariable, seed), absl::StrFormat("/proc/%d/exe", getpid())};
  std::ifstream arguments("/proc/self/cmdline");  // The user's main may need the arguments.
  std::string word;
  for (std::getline(arguments, word, '\0'); std::getline(arguments, word, '\0');)
    words.push_back(word);
  words.insert(words.end(), {"--gtest_filter=" + test.name(), "--gtest_also_run_disabled_tests"});
  ASSIGN_OR_RETURN(const auto outcome, RunProgram("/usr/bin/env", words));
  const size_t label = outcome.output.rfind(kRerunLabel);
  if (label == std::string::npos) return absl::UnknownError(outcome.output);
  return outcome.output.substr(label + kRerunLabel.size());
}

// Returns "" if `first`, which is the result of `seed`, comes out again in a second run.
std::string CheckRepeats(const TestCase& test, uint64_t seed, const RunResult& first) {
  const auto found = RegisteredTests().Find({test.name()});
  const bool is_registered = found.ok() && found->front().scenario.get() == &test;
  const absl::StatusOr<std::string> second = test.options.thorough == true && is_registered
                                                 ? RerunInNewProcess(test, seed)
                                                 : FingerprintOf(test.Run(seed, {}));
  if (!second.ok())
    return absl::StrFormat("seed %d could not be repeated in a new process:\n%s\n", seed,
                           second.status().message());
  if (*second == FingerprintOf(first)) return "";
  return absl::StrFormat(
      "seed %d is not deterministic: one run has %s, and another has %s. Does the code use real "
      "time, real randomness, addresses, the order of a hashed container, or uninitialized "
      "memory?\n%s",
      seed, FingerprintOf(first), *second, ReplayCommands(test, seed));
}

}  // namespace

void SetCommandProgram(std::string program) { command_program = std::move(program); }

std::string SearchSeeds(const TestCase& test) {
  if (uint64_t seed = 0;
      std::getenv(kRerunVariable) != nullptr && ReadVariable(kRerunVariable, &seed)) {
    const std::string fingerprint = FingerprintOf(test.Run(seed, {}));
    absl::PrintF("%s%s", std::string(kRerunLabel), fingerprint);
    std::fflush(stdout);
    _exit(0);  // GoogleTest must not write its reports.
  }
  const bool thorough = test.options.thorough == true;
  uint64_t first = test.options.first_seed, count = test.options.seeds;
  if (!ReadVariable("PAXSIM_FIRST_SEED", &first)) return "PAXSIM_FIRST_SEED is not a number";
  if (!ReadVariable("PAXSIM_SEEDS", &count)) return "PAXSIM_SEEDS is not a number";
  Counts armed,
      fired;  // the runs that have had each kind of aimed fault, and those in which it happened
  const std::string& expected = test.options.expect_failure;
  std::string other;  // the first failure that is not the expected one
  for (uint64_t seed = first; seed - first < count; ++seed) {
    const RunResult result = test.Run(seed, {});
    for (const auto& [text, happened] : result.conditions) ++armed[text], fired[text] += happened;
    if (!result.failure.has_value()) {
      if (thorough ? (seed - first) % kRerunOneIn != 0 : seed != first) continue;
      if (std::string difference = CheckRepeats(test, seed, result); !difference.empty())
        return difference;
    } else if (result.failure->oracle == kRunHung ||
               (result.failure->oracle == kHistoryUndecided && expected.empty())) {
      // Each further run of this seed would take the whole time limit or budget again.
      return absl::StrFormat("seed %d fails with %s\n%s", seed, TextOf(*result.failure),
                             ReplayCommands(test, seed));
    } else if (expected.empty()) {
      return CheckRepeats(test, seed, result) + Report(test, seed, *result.failure);
    } else if (TextOf(*result.failure).find(expected) != std::string::npos) {
      absl::PrintF("seed %d fails as expected: %s\n%s", seed, TextOf(*result.failure),
                   ReplayCommands(test, seed));
      return CheckRepeats(test, seed, result);
    } else if (other.empty()) {
      other = absl::StrFormat("; seed %d fails with %s", seed, TextOf(*result.failure));
    }
  }
  for (const auto& [text, runs] : armed) {
    const bool has_all_seeds = thorough && runs >= test.options.seeds;
    if ((runs >= kRunsToJudgeMilestone || has_all_seeds) && fired[text] == 0)
      return absl::StrFormat(
          "%s has not happened in any of %d runs; is there enough time for it, are there enough "
          "nodes, and do they call Reach for a milestone?",
          text, runs);
  }
  return expected.empty()
             ? ""
             : absl::StrFormat("none of %d seeds fails with \"%s\"%s", count, expected, other);
}

}  // namespace paxsim
