#include "sim/lib/test/seed_search.h"

#include <cerrno>
#include <cstdlib>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "core/base/shell_quoted.h"
#include "sim/lib/shrink/shrink.h"

namespace paxsim {
namespace {

constexpr uint64_t kShrinkRunsMax = 500;
constexpr uint64_t kRunsToJudgeMilestone = 10;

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
                           seed, paxosstore::ShellQuoted(program_invocation_name), test.name());
  }
  return absl::StrFormat(
      "replay: %1$s run %2$s --seed %3$d --trace run.html\nshrink: %1$s shrink %2$s --seed %3$d\n",
      paxosstore::ShellQuoted(command_program), test.name(), seed);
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

// Returns "" if `first`, which is the result of `seed`, comes out again in a second run.
std::string CheckRepeats(const TestCase& test, uint64_t seed, const RunResult& first) {
  const RunResult second = test.Run(seed, {});
  if (second.trace_hash == first.trace_hash && SignatureOf(second.failure.value_or(Failure())) ==
                                                   SignatureOf(first.failure.value_or(Failure())))
    return "";
  return absl::StrFormat(
      "seed %d is not deterministic: two runs differ, with the trace hashes %016x and %016x. Does "
      "the code use real time, "
      "real randomness, addresses or uninitialized memory?\n%s",
      seed, first.trace_hash, second.trace_hash, ReplayCommands(test, seed));
}

}  // namespace

void SetCommandProgram(std::string program) { command_program = std::move(program); }

std::string SearchSeeds(const TestCase& test) {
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
      if (seed != first) continue;
      if (std::string difference = CheckRepeats(test, seed, result); !difference.empty())
        return difference;
    } else if (result.failure->oracle == kRunHung) {
      // Each further run of this seed would take the whole time limit again.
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
    if (runs >= kRunsToJudgeMilestone && fired[text] == 0)
      return absl::StrFormat("%s has not happened in any of %d runs; does the node call Reach?",
                             text, runs);
  }
  return expected.empty()
             ? ""
             : absl::StrFormat("none of %d seeds fails with \"%s\"%s", count, expected, other);
}

}  // namespace paxsim
