#include "core/forward/probes.h"

#include "tests/core/forward/forwarder_fixture.h"
#include "tests/core/replica/planted_bug_cases.h"

namespace paxosstore {
namespace {

// The preferred replica has answered probes in 0.1 ms, and writes in 10 ms.
class ProbesTest : public ForwarderTest {
 protected:
  ProbesTest() {
    Writer();
    Run(Milliseconds(1));
    const Question first = Write();
    Live(Milliseconds(10));
    network_.Answer(first, Done(1));
    Live(Milliseconds(1));
  }

  Question Write() { return Ask({"INCR", "k"}), Next(); }
  // Runs for so long, and answers the probes.
  void Live(Duration time, Duration round_trip = Microseconds(100)) {
    for (Duration lived; lived < time; lived = lived + round_trip) {
      const auto probes = std::exchange(network_.probed, {});
      Run(round_trip);
      for (const Question& probe : probes)
        network_.Answer(probe, {}, /*at_work=*/false,
                        ForwardReply::Piece{probe.second.fetch->answer});
    }
  }
  // Who is asked for a write, which it does at once.
  NodeId Writer() {
    const Question question = Write();
    network_.Answer(question, Done(2));
    return question.first;
  }
  void ExpectFailover() {
    EXPECT_EQ(Write().first, order_[0]);
    Run(kForwarderDetection.timeout_min);
    ASSERT_EQ(network_.asked.size(), 1u);
    network_.Answer(Next(), Done(2));
  }

  const Placement::Nodes order_ = placement_.OrderOf("k", route_.members);
};

TEST_F(ProbesTest, AWriteWaitsForASlowDiskUntilItsMachineDies) {
  Write();
  Live(Milliseconds(15));
  EXPECT_TRUE(network_.asked.empty());
  Run(kForwarderDetection.timeout_min * 2);
  EXPECT_EQ(network_.asked.size(), 1u);
}

TEST_F(ProbesTest, WhoAnswersOthersIsAliveAndNeedsNoProbe) {
  Write();
  for (int i = 0; i < 50; ++i) {
    Run(Microseconds(200));
    ASSERT_EQ(Writer(), order_[0]);
  }
  EXPECT_EQ(network_.probed.size(), 1u);
}

TEST_F(ProbesTest, NoRequestTriesASilentReplicaUntilItIsHeard) {
  ExpectFailover();
  for (int i = 0; i < 50; ++i) {
    network_.probed.clear();
    Run(FailureDetector::kProbeAgainAfter);
    ASSERT_EQ(Writer(), order_[1]);
  }
  Live(Milliseconds(1));
  EXPECT_EQ(Writer(), order_[0]);
}

TEST_F(ProbesTest, NoRequestTriesAPausedReplicaThatWasNeverMeasured) {
  Start();
  network_.unconnected = {order_[0]};
  ASSERT_EQ(Writer(), order_[1]);  // The answer has a version, so later writes can be repeated.
  network_.unconnected.clear();
  ASSERT_EQ(Write().first, order_[0]);
  while (network_.asked.empty() && !answer_.has_value()) Run(Milliseconds(1));
  ASSERT_EQ(network_.asked.size(), 1u);
  network_.Answer(Next(), Done(2));
  for (int i = 0; i < 10; ++i) {
    Run(Milliseconds(500));
    ASSERT_EQ(Writer(), order_[1]);
  }
  Live(Milliseconds(1));
  Run(Seconds(1));
  EXPECT_EQ(Writer(), order_[0]);
}

TEST_F(ProbesTest, APauseDoesNotPutOffTheNextFailover) {
  ExpectFailover();
  Run(Milliseconds(100));
  Live(Milliseconds(1));
  ExpectFailover();
}

TEST_F(ProbesTest, ALinkThatHasBecomeSlowIsLearnt) {
  size_t asked = 0;
  for (int i = 0; i < 5; ++i) {
    const Question question = Write();
    Live(Milliseconds(8), /*round_trip=*/Milliseconds(8));
    network_.Answer(question, Done(2));
    asked = 1 + std::exchange(network_.asked, {}).size();
    Live(Milliseconds(1));
  }
  EXPECT_EQ(asked, 1u);
}

TEST_F(ProbesTest, ToOlderBuildsAProbeIsARead) {
  Write();
  const Request& request = network_.probed.at(0).second.request;
  EXPECT_FALSE(request.commands.empty());
  EXPECT_EQ(request.object, "k") << "another one might not belong to the shard";
  EXPECT_FALSE(MayWrite(request));
}

INSTANTIATE_TEST_SUITE_P(
    Probes, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kBusyTakenForDead", "ProbesTest.WhoAnswersOthersIsAliveAndNeedsNoProbe"},
        {"kProbedOnce", "ProbesTest.NoRequestTriesASilentReplicaUntilItIsHeard"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore
