#include "sim/store/real/waits.h"

#include <gtest/gtest.h>

#include "sim/store/real/testbed_facts.h"
#include "sim/store/real/wait_recorder.h"

namespace paxosstore::sim::real {
namespace {

Instant At(int64_t ms) { return Instant{} + Milliseconds(ms); }

TEST(AppliedFaults, EndWhereThePlanEndsThem) {
  const sim::FaultPlan done = {
      {.at = At(100), .kind = sim::faults::kKillProcess, .node = NodeId(1)},
      {.at = At(150), .kind = sim::faults::kRestart, .node = NodeId(2)},
      {.at = At(200), .kind = sim::faults::kRestart, .node = NodeId(1)},
      {.at = At(300), .kind = sim::faults::kPartition, .nodes = 0b011},
  };
  const std::vector<AppliedFault> faults = AppliedFaultsOf(done, 3, At(1000));
  ASSERT_EQ(faults.size(), 2u);
  EXPECT_EQ(faults[0].end, At(200));
  EXPECT_EQ(faults[0].nodes, 0b001u);
  EXPECT_EQ(faults[1].end, At(1000));
  EXPECT_EQ(faults[1].nodes, 0b100u);  // the smaller side
}

TEST(Waits, LastUntilTheNextSuccessfulReply) {
  const Stopwatch clock;
  const TestbedFacts facts(&clock, {}, {});
  WaitRecorder recorder(&facts);
  Result refused, ok;
  refused.outcome = Outcome::kRefused;
  ok.outcome = Outcome::kOk;
  recorder.OnAttempt({1, 0}, NodeId(3));
  recorder.OnReply({1, 0}, refused);
  const Instant retried = clock.now();
  // The next two attempts form a pipeline.
  recorder.OnAttempt({1, 1}, NodeId(2));
  recorder.OnAttempt({1, 2}, NodeId(2));
  recorder.OnAttempt({2, 0}, NodeId(1));
  EXPECT_TRUE(recorder.waits().empty());
  recorder.OnReply({1, 1}, ok);
  recorder.OnReply({1, 2}, ok);
  ASSERT_EQ(recorder.waits().size(), 1u);
  EXPECT_EQ(recorder.waits()[0].node, NodeId(3));
  EXPECT_LE(recorder.waits()[0].from, retried);
  EXPECT_GE(recorder.waits()[0].to, retried);
}

TEST(Waits, TellTheStruckNodesClientsFromOthers) {
  const std::vector<AppliedFault> faults = {{sim::faults::kPause, 0b001, At(100), At(200)},
                                            {sim::faults::kPause, 0b001, At(500), At(700)},
                                            {sim::faults::kIsolate, 0b010, At(600), At(800)}};
  const std::vector<Wait> waits = {{At(110), At(190), NodeId(1)},
                                   {At(120), At(125), NodeId(2)},
                                   {At(610), At(650), NodeId(2)},
                                   {At(900), At(903), NodeId(1)}};
  const std::vector<WaitRow> rows = LongestWaits(faults, waits);
  ASSERT_EQ(rows.size(), 4u);
  EXPECT_EQ(rows[0].others, Milliseconds(3));  // no fault
  EXPECT_EQ(rows[1].fault, "pause");
  EXPECT_EQ(rows[1].times, 2u);
  EXPECT_EQ(rows[1].faulty, Milliseconds(80));
  EXPECT_EQ(rows[1].others, Milliseconds(5));
  EXPECT_EQ(rows[2].fault, "isolate");
  EXPECT_EQ(rows[2].faulty, Duration{});
  EXPECT_EQ(rows[3].others, Milliseconds(40));  // several at once
}

}  // namespace
}  // namespace paxosstore::sim::real
