// The stored failures of scenarios.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/store/run/subject/store_case.h"
#include "tools/paxsim/store_subject.h"

namespace paxosstore::sim {
namespace {

TEST(FailureFile, IsReadAsItWasWritten) {
  Scenario scenario;
  scenario.name = "lossy";
  scenario.world.nodes = 5;
  scenario.events.push_back({.at = Instant{5'000}, .kind = faults::kCrash, .node = NodeId(3)});
  scenario.workload.lua.program = "function step() end\n-- \"both\" 'quotes' \xff \\";
  const FailureCase failing{std::make_shared<StoreCase>(scenario, "PromiseNotSynced"),
                            ~uint64_t{0},
                            Instant{1'500'000},
                            {"one, two", "a \"known\" text"},
                            {"an oracle", "several\n\"words\"", {Instant{77}, 12}},
                            0xf123456789abcdefu,
                            "5821e22+",
                            {7, 8}};
  const StoreSubject subject;
  const std::string text = subject.WriteFailure(failing, {"a remark"});
  EXPECT_THAT(text, testing::HasSubstr("\n    \"event { at: '5us' crash: 3 }\""));
  const absl::StatusOr<FailureCase> read = subject.ParseFailure(text, "file");
  ASSERT_TRUE(read.ok()) << read.status().message();
  EXPECT_EQ(read->scenario->name(), "lossy");
  EXPECT_EQ(subject.DefinitionOf(*read->scenario), subject.DefinitionOf(*failing.scenario));
  EXPECT_EQ(StoreCase::Of(*read->scenario).bug(), "PromiseNotSynced");
  EXPECT_EQ(read->seed, failing.seed);
  EXPECT_EQ(read->continue_past, failing.continue_past);
  EXPECT_EQ(read->until, failing.until);
  EXPECT_EQ(read->failure.oracle, failing.failure.oracle);
  EXPECT_EQ(read->failure.what, failing.failure.what);
  EXPECT_EQ(read->failure.moment.event, 12u);
  EXPECT_EQ(read->commit, "5821e22+");
  EXPECT_EQ(read->robustness.failed, 7u);
  EXPECT_EQ(read->trace_hash, failing.trace_hash);
  EXPECT_EQ(subject.WriteFailure(*read, {"a remark"}), text);
}

TEST(FailureFile, ErrorsNameFileLineAndField) {
  const auto error = [](const std::string& fields) {
    const std::string text = R"({"test": "t", "seed": 1)" + fields + "}";
    return std::string(StoreSubject().ParseFailure(text, "dir/f").status().message());
  };
  EXPECT_EQ(error(""), "dir/f: oracle: is missing");
  EXPECT_EQ(error(R"(, "oracle": "x")"), "");
  EXPECT_THAT(error(R"(, "oracle": "x", "faults": [])"),
              testing::HasSubstr("failure of the test t"));
  EXPECT_THAT(error(", \"oracle\": \"x\",\n  \"scenario\": [\n    \"cluster { nodes: 4 }\"]"),
              testing::HasSubstr("dir/f:3:16: cluster.nodes"));
}

}  // namespace
}  // namespace paxosstore::sim
