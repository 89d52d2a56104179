#include <gtest/gtest.h>

#include "core/runtime/console.h"

namespace paxosstore {
namespace {

struct Given {
  uint64_t seed = 7;
  std::optional<uint32_t> node;
  std::vector<uint16_t> ports = {7001};
  double seconds = 2;
  bool fill = true;
};

// The exit code, nothing if the program goes on.
std::optional<int> Parse(std::vector<const char*> words, Given* given) {
  CommandLine line("about", "program");
  line.Number("--seed", &given->seed, "help");
  line.Number("--node", &given->node, "help", 1, 5);
  line.Numbers("--ports", &given->ports, "help");
  line.Real("--seconds", &given->seconds, "help", 0.5, 10);
  line.FlagOff("--no-fill", &given->fill, "help");
  words.insert(words.begin(), "program");
  return line.Parse(static_cast<int>(words.size()), words.data());
}

TEST(CommandLine, WhatIsNotGivenKeepsItsValue) {
  Given given;
  EXPECT_EQ(Parse({}, &given), std::nullopt);
  EXPECT_EQ(given.seed, 7u);
  EXPECT_FALSE(given.node.has_value());
  EXPECT_EQ(given.ports, std::vector<uint16_t>{7001});
  EXPECT_TRUE(given.fill);
}

TEST(CommandLine, NumbersAreDecimal) {
  Given given;
  EXPECT_EQ(Parse({"--seed", "010", "--node=5", "--ports", "1,2", "--seconds", "0.5", "--no-fill"},
                  &given),
            std::nullopt);
  EXPECT_EQ(given.seed, 10u);
  EXPECT_EQ(given.node, 5u);
  EXPECT_EQ(given.ports, (std::vector<uint16_t>{1, 2}));
  EXPECT_EQ(given.seconds, 0.5);
  EXPECT_FALSE(given.fill);
}

TEST(CommandLine, WhatIsNoNumberOrOutOfBoundsIsRefused) {
  for (const char* word :
       {"--seed=", "--seed=-1", "--seed=0x10", "--seed= 1", "--seed=1 ", "--seed=+1", "--seed=1e3",
        "--seed=18446744073709551616", "--node=0", "--node=6", "--ports=65536", "--ports=1,x",
        "--seconds=0.4", "--seconds=nan", "--seconds=1s", "--other=1"}) {
    Given given;
    testing::internal::CaptureStderr();
    EXPECT_EQ(Parse({word}, &given), CommandLine::kBadUsage) << word;
    const std::string said = testing::internal::GetCapturedStderr();
    EXPECT_NE(said.find(std::string(word).substr(0, 6)), std::string::npos) << said;
    EXPECT_EQ(given.seed, 7u);
  }
}

TEST(CommandLine, DoesWhatTheCommandThatWasGivenDoes) {
  CommandLine line("about", "program");
  const CliCommand log = line.Add("log", "about");
  log.Add("dump", "about").Runs([] { return 3; });
  log.Add("verify", "about").Runs([] { return 4; });
  const char* verify[] = {"program", "log", "verify"};
  EXPECT_EQ(line.Run(3, verify), 4);
  testing::internal::CaptureStderr();
  EXPECT_EQ(line.Run(2, verify), CommandLine::kBadUsage) << "the command lacks";
  testing::internal::GetCapturedStderr();
}

}  // namespace
}  // namespace paxosstore
