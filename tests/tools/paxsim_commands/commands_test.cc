// Shrinking, campaigns and the commands, on a program that is not the store.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <paxsim/commands.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/lib/shrink/shrink.h"
#include "tests/tools/paxsim_commands/toy_subject.h"

namespace paxosstore::sim {
namespace {

using testing::AllOf;
using testing::AnyOf;
using testing::HasSubstr;
using testing::Not;

std::string ShrunkSize(const ToyCase& toy, uint64_t seed) {
  const sim::ShrinkResult result = sim::Shrink(sim::Capture(toy, seed).value());
  EXPECT_TRUE(result.finished);
  return sim::DescribeSize(*result.smallest.scenario);
}

TEST(ShrinkAnyCase, KeepsOnlyWhatTheFailureNeeds) {
  EXPECT_EQ(ShrunkSize(ToyCase({1, 2, 3, 4}, {1, 3, 5, 7}), 3),
            "1 fault events, 1 operations of clients, 0 random choices");
}

TEST(ShrinkAnyCase, NeedsNeitherOperationsNorFaults) {
  EXPECT_THAT(ShrunkSize(ToyCase({2, 3}, {}), 3), HasSubstr("1 fault events, 0 operations"));
  EXPECT_THAT(ShrunkSize(ToyCase({}, {1, 2}), 2), HasSubstr("0 fault events, 1 operations"));
  EXPECT_THAT(ShrunkSize(ToyCase({}, {}), 2), HasSubstr("0 fault events, 0 operations"));
}

class CommandsTest : public testing::Test {
 protected:
  CommandsTest() { EXPECT_NE(::mkdtemp(folder_.data()), nullptr); }
  ~CommandsTest() override { std::filesystem::remove_all(folder_); }

  // Runs a command, checks its exit code, and returns all that it has printed.
  std::string Output(int code, std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), "toy");
    std::vector<char*> argv;
    for (std::string& argument : arguments) argv.push_back(argument.data());
    testing::internal::CaptureStdout();
    testing::internal::CaptureStderr();
    const int actual = RunCommands(static_cast<int>(argv.size()), argv.data(), subject_, "A toy.");
    const std::string output =
        testing::internal::GetCapturedStdout() + testing::internal::GetCapturedStderr();
    EXPECT_EQ(actual, code) << output;
    return output;
  }
  std::string Contents(const std::string& name) const {
    std::ostringstream text;
    text << std::ifstream(folder_ + "/" + name).rdbuf();
    return text.str();
  }

  std::string folder_ = (std::filesystem::temp_directory_path() / "toy-XXXXXX").string();
  ToySubject subject_;
};

TEST_F(CommandsTest, RunPrintsTheResultAndTheReplayCommand) {
  EXPECT_THAT(Output(0, {"run"}), AllOf(HasSubstr("4 flood"), HasSubstr("passed")));
  EXPECT_THAT(Output(1, {"run", "Toy.Floods", "--seed", "6"}), HasSubstr("FAILED: frequent"));
  EXPECT_THAT(Output(1, {"run", "--continue-past", "one, two", "Toy.Floods", "--seed", "6"}),
              AllOf(HasSubstr("FAILED: rare"),
                    HasSubstr("toy run Toy.Floods --seed 6 --continue-past 'one, two'")));
}

TEST_F(CommandsTest, BadArgumentsAreRefused) {
  EXPECT_THAT(Output(2, {"run", "Other"}), HasSubstr("there is only Toy.Floods"));
  EXPECT_THAT(Output(2, {"run", "--continue-past", ""}), HasSubstr("--continue-past"));
  EXPECT_THAT(Output(2, {"replay", folder_}), HasSubstr("cannot be read"));
}

TEST_F(CommandsTest, AShrunkFailureKeepsTheKnownFailures) {
  const std::string file = folder_ + "/rare.failure.json";
  EXPECT_THAT(Output(0, {"shrink", "Toy.Floods", "--seed", "6", "--continue-past", "frequent",
                         "--out", file}),
              HasSubstr("after:  1 fault events, 1 operations"));
  EXPECT_THAT(Output(1, {"replay", file, "--story"}),
              AllOf(HasSubstr("it rains"), HasSubstr("FAILED: rare"), HasSubstr("bit for bit")));
}

TEST_F(CommandsTest, ACampaignContinuesPastKnownFailuresAndCountsThem) {
  const std::string output =
      Output(1, {"campaign", "--seeds", "12", "--rerun", "0", "--out", folder_, "--continue-past",
                 "frequent", "--continue-past", "absent"});
  EXPECT_THAT(output, AllOf(HasSubstr("4 x rare: a flood"), HasSubstr("1 of 2 rare branches"),
                            HasSubstr("6 runs met the known failure \"frequent\"."),
                            HasSubstr("No run met the known failure \"absent\".")));
  EXPECT_THAT(Contents("Toy.Floods-3.failure.json"), HasSubstr("1 fault events, 1 operations"));
  EXPECT_THAT(Contents("summary.json"),
              AllOf(HasSubstr("\"flood\": 48"), HasSubstr("\"buckets\": 24")));
  EXPECT_THAT(
      Contents("report.html"),
      AllOf(HasSubstr(">flood<"), HasSubstr("buckets"),
            Not(AnyOf(HasSubstr("no canaries"), HasSubstr("Entries"), HasSubstr("Paxos")))));
  EXPECT_THAT(
      Output(2, {"campaign", "--seeds", "12", "--rerun", "0", "--out", folder_, "--resume"}),
      HasSubstr("another campaign: --continue-past"));
}

TEST_F(CommandsTest, MergeNeedsOnlyTheResultsOfTheShards) {
  for (const char* shard : {"1/2", "2/2"}) {
    Output(0, {"campaign", "--seeds", "12", "--rerun", "0", "--shard", shard, "--out", folder_,
               "--continue-past", "frequent", "--continue-past", "rare"});
  }
  EXPECT_THAT(Output(0, {"merge", folder_}),
              AllOf(HasSubstr("All 12 runs passed."), HasSubstr("never: Dry"),
                    HasSubstr("2 runs met the known failure \"rare\".")));
}

}  // namespace
}  // namespace paxosstore::sim
