#include <gmock/gmock.h>
#include <paxsim/test.h>

#include "sim/lib/shrink/shrink.h"
#include "tests/sim/test/support.h"

namespace paxsim {
namespace {

using testing::HasSubstr;

constexpr FaultKind kPoke("poke");

// The node dies when a read follows a poke. No other fault or operation matters.
const TestCase& kFragile = RegisterTest(
    "Shrinking.Fragile",
    [](Sim& sim) {
      sim.Nodes(1, [](Node& node) {
        node.Serve<int>([&node](int number) {
          if (node.Find<bool>() != nullptr && number == 0) throw std::runtime_error("poked");
          return number;
        });
      });
      sim.Clients(2, [](Client& client) {
        client.Record("ask",
                      [&] { return client.Call<int>(n1, static_cast<int>(client.Below(50))); });
      });
      sim.OnFault(kPoke, [&sim](const Fault&) {
        if (sim.running(n1)) sim.node(n1).Make<bool>();
      });
      sim.Faults({FaultsOfKind(kPoke), BadLinks(), Pauses(), CrashLoops({milestones::kSends})});
      sim.Run();
    },
    {});

FailureCase FirstFailure(const TestCase& test) {
  for (uint64_t seed = 1;; ++seed) {
    if (std::optional<FailureCase> failing = Capture(test, seed)) return *failing;
  }
}

TEST(Shrinking, LeavesOnlyWhatTheFailureNeeds) {
  const ShrinkResult result = Shrink(FirstFailure(kFragile));
  const auto& smallest = static_cast<const TestCase&>(*result.smallest.scenario);
  EXPECT_TRUE(result.finished);
  EXPECT_THAT(*smallest.plan.faults, testing::ElementsAre(testing::Field(&Fault::kind, kPoke)));
  EXPECT_EQ(smallest.plan.operations->size(), 1u);
  EXPECT_TRUE(smallest.options.ordered_links);
}

TEST(Shrinking, AStoredFailureReplaysBitForBit) {
  const RegisteredTests tests;
  const FailureCase failing = FirstFailure(kFragile);
  const std::string text = tests.WriteFailure(failing, {"a remark"});
  const absl::StatusOr<FailureCase> read = tests.ParseFailure(text, "file");
  ASSERT_TRUE(read.ok()) << read.status();
  EXPECT_EQ(Rerun(*read).trace_hash, failing.trace_hash);
  EXPECT_EQ(tests.WriteFailure(*read, {"a remark"}), text);
}

TEST(Shrinking, ABadFileIsRefusedWithThePlace) {
  const RegisteredTests tests;
  const std::string good = tests.WriteFailure(FirstFailure(kFragile), {});
  const auto error_after = [&](const std::string& from, const std::string& to) {
    return std::string(
        tests.ParseFailure(std::string(good).replace(good.find(from), from.size(), to), "file")
            .status()
            .message());
  };
  EXPECT_THAT(error_after("\"client\":", "\"client\":-"),
              HasSubstr("file: operations[0].client: -"));
  EXPECT_THAT(error_after("\"kind\":", "\"colour\":1,\"kind\":"),
              HasSubstr("faults[0].colour: no such field"));
  EXPECT_THAT(error_after("\"seed\":", "\"weed\":"), HasSubstr("seed: is missing"));
  EXPECT_THAT(error_after("Fragile", "Sturdy"), HasSubstr("no test is called Shrinking.Sturdy"));
  EXPECT_THAT(error_after("{", "["), HasSubstr("line 2"));
}

// Returns the story of a node that relies on two files being created in their order, or on data
// that it has never synced.
std::string StoryOfPowerCut(bool relies_on_order) {
  const TestCase test("test", [relies_on_order](Sim& sim) {
    sim.Nodes(1, [relies_on_order](Node& node) {
      const auto has = [&node](const char* name) { return node.ReadFile(name).has_value(); };
      if (node.starts() > 1)
        return PAXSIM_ASSERT(relies_on_order ? has("first") || !has("second") : has("second"));
      for (const char* name : {"first", "second"})
        node.disk().Open(name, OpenMode::kCreate).IgnoreError();
    });
    sim.Faults({Crashes()});
    sim.Run();
  });
  return testing::PrintToString(TellStory(Shrink(FirstFailure(test)).smallest));
}

TEST(Shrinking, AFailureNamesTheDiskProfileThatItNeeds) {
  EXPECT_THAT(StoryOfPowerCut(/*relies_on_order=*/true),
              testing::AllOf(HasSubstr("strict is needed"), HasSubstr("loses the file first")));
  EXPECT_THAT(StoryOfPowerCut(/*relies_on_order=*/false), HasSubstr("Disk profile: ext4"));
}

TEST(Shrinking, AFailingTestPrintsItsStoryAndItsReplayCommand) {
  EXPECT_THAT(SearchSeeds(kFragile),
              testing::AllOf(HasSubstr("fault: poke n1"), HasSubstr("PAXSIM_SEEDS=1 "),
                             HasSubstr("--gtest_filter=Shrinking.Fragile")));
  TestCase expecting = kFragile;
  expecting.options.seeds = 5;
  expecting.options.expect_failure = "another bug";
  EXPECT_THAT(SearchSeeds(expecting), HasSubstr("none of 5 seeds fails"));
}

}  // namespace
}  // namespace paxsim
