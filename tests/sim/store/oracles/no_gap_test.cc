
#include <gtest/gtest.h>

#include "tests/sim/store/oracles/played_cluster.h"

namespace paxosstore::sim {
namespace {

Result Ended(Outcome outcome) { return {outcome, {}, EntryId(), "why"}; }
const Result kDone = Ended(Outcome::kOk), kUnknown = Ended(Outcome::kUnknown);

struct NoGapTest : testing::Test {
  NoGapTest() {
    cluster.SetFaultsKnown();
    Answer(0, 900);  // a new cluster may need time
  }

  static Instant At(int64_t ms) { return Instant() + Milliseconds(ms); }
  // A read at node 1.
  void Answer(int64_t from_ms, int64_t to_ms) {
    cluster.End(cluster.Begin({}, At(from_ms)), kDone, At(to_ms));
  }
  const Latencies& While(NodeFault node_fault) {
    return cluster.latencies()[static_cast<size_t>(node_fault)];
  }

  PlayedCluster cluster{{"no gap"},
                        nullptr,
                        GapBounds{.healthy_for = Milliseconds(500),
                                  .silence = Milliseconds(100),
                                  .request = Milliseconds(200),
                                  .full_pace = true,
                                  .timing = {Milliseconds(2), Milliseconds(1)}}};
  Judge& judge = cluster.judge();
  Health& health = cluster.health();
};

TEST_F(NoGapTest, WhoIsWellWithAMajorityMayNotBeSilent) {
  health.BeginFault(NodeId(3), NodeFault::kDown);
  Answer(1000, 1100);
  EXPECT_FALSE(judge.failed());
  Answer(2000, 2101);
  EXPECT_TRUE(judge.failed());
}

TEST_F(NoGapTest, WhoAilsMayBeSilent) {
  health.BeginFault(NodeId(1), NodeFault::kSlowDisk);
  Answer(1000, 5000);
  EXPECT_FALSE(judge.failed());
}

TEST_F(NoGapTest, AMajorityCountsAgainWhenItHasBeenWellForAWhile) {
  health.BeginFault(NodeId(3), NodeFault::kDown);
  health.BeginFault(NodeId(2), NodeFault::kPaused);
  cluster.Begin({}, At(1000));
  cluster.Tick(At(3000));
  health.EndFault(NodeId(3), NodeFault::kDown, At(3000));
  cluster.Tick(At(3600));
  EXPECT_FALSE(judge.failed());
  cluster.Tick(At(3601));
  EXPECT_TRUE(judge.failed());
}

TEST_F(NoGapTest, ANodeIsWellWhenItsLastAilmentHasEnded) {
  health.BeginFault(NodeId(1), NodeFault::kCutOff, Health::kForEver, /*cause=*/1);
  health.BeginFault(NodeId(1), NodeFault::kCutOff, Health::kForEver, /*cause=*/2);
  health.EndFault(NodeId(1), NodeFault::kCutOff, At(10), /*cause=*/1);
  EXPECT_EQ(health.HealthyFrom(NodeId(1)), Health::kForEver);
  health.EndFault(NodeId(1), NodeFault::kCutOff, At(20));
  health.EndFault(NodeId(1), NodeFault::kCutOff, At(30));
  EXPECT_EQ(health.HealthyFrom(NodeId(1)), At(20));
}

TEST_F(NoGapTest, SilenceIsTheTimeBetweenTwoAnswersWhileSomebodyWaits) {
  const ServedCall first = cluster.Begin({}, At(1000)), second = cluster.Begin({}, At(1005));
  cluster.End(first, kDone, At(1010));
  cluster.End(second, kUnknown, At(1020));
  cluster.Begin({}, At(1030));
  cluster.Tick(At(1060));
  EXPECT_EQ(While(NodeFault::kNone).longest_gap, Milliseconds(30))
      << "between 1020 and 1030 nobody waited";
  EXPECT_FALSE(judge.failed());
  cluster.Tick(At(1200));
  EXPECT_TRUE(judge.failed());
}

TEST_F(NoGapTest, OneRequestMayNotStarveWhileOthersAreAnswered) {
  const ServedCall first = cluster.Begin({}, At(1000)), second = cluster.Begin({}, At(1000));
  for (int ms = 1000; ms < 1200; ms += 50) Answer(ms, ms + 1);
  cluster.End(first, kDone, At(1200));
  EXPECT_FALSE(judge.failed());
  cluster.End(second, kUnknown, At(1201));
  EXPECT_TRUE(judge.failed());
}

TEST_F(NoGapTest, HalfOfTheAnswersMayBeSlowAndNoMore) {
  for (int i = 0; i < 100; ++i) Answer(1000 + 10 * i, 1002 + 10 * i + i % 2);
  EXPECT_FALSE(judge.failed());
  Answer(3000, 3003);
  EXPECT_TRUE(judge.failed());
}

TEST_F(NoGapTest, LatenciesAreKeptByWhatAilsTheOthers) {
  health.BeginFault(NodeId(3), NodeFault::kPaused, At(2000));
  Answer(1000, 1002);
  Answer(1010, 1014);
  health.BeginFault(NodeId(3), NodeFault::kSlowDisk, At(2000));
  Answer(1020, 1021);
  Answer(3000, 3001);
  EXPECT_EQ(While(NodeFault::kPaused),
            (Latencies{2, Milliseconds(6), Milliseconds(4), Milliseconds(4)}));
  EXPECT_EQ(While(NodeFault::kSeveral).answers, 1u);
  EXPECT_EQ(While(NodeFault::kNone).answers, 1u);
}

// The settings are those of a real node, so a request may be idle for 42 ms.
struct IdleTest : testing::Test {
  IdleTest() {
    cluster.SetFaultsKnown();
    cluster.End(cluster.Begin(Get(), At(0)), kDone, At(10));
  }

  static Instant At(int64_t ms) { return Instant() + Milliseconds(ms); }
  static Request Of(std::vector<std::string> argv) {
    return {"k", {std::get<model::Command>(model::ParseCommand(std::move(argv)))}, {}};
  }
  static Request Get() { return Of({"get", "k"}); }
  static Request Set() { return Of({"set", "k", "v"}); }
  void Propose(uint32_t node, uint64_t entry, uint64_t round, int64_t ms) {
    PaxosMessage message;
    message.object = "k";
    message.entry = EntryId(entry);
    message.state.promised = {round, NodeId(node)};
    cluster.time = At(ms);
    cluster[NodeId(node)].OnSend(NodeId(3), Message(message));
  }

  PlayedCluster cluster{{"no gap"}, nullptr, BoundsOf({Microseconds(400), Microseconds(200)})};
  Judge& judge = cluster.judge();
  Health& health = cluster.health();
};

TEST_F(IdleTest, ARequestMayNotWaitForATimeOut) {
  cluster.End(cluster.Begin(Set(), At(1000)), kDone, At(1035));
  EXPECT_FALSE(judge.failed());
  const ServedCall asked = cluster.Begin(Set(), At(2000));
  Propose(1, 1, 1, 2000);
  Propose(1, 1, 1, 2060);  // The same ballot is sent again.
  cluster.End(asked, kDone, At(2061));
  EXPECT_TRUE(judge.failed());
}

TEST_F(IdleTest, APipelinedRequestMayWaitOnlyForTheEarlierOnes) {
  Request request = Get();
  request.connection = 1;
  std::vector<ServedCall> calls;
  for (int i = 0; i < 4; ++i) calls.push_back(cluster.Begin(request, At(1000)));
  for (int i = 0; i < 3; ++i) cluster.End(calls[i], kDone, At(1030 + 30 * i));
  EXPECT_FALSE(judge.failed());
  cluster.End(calls[3], kDone, At(1150));
  EXPECT_TRUE(judge.failed());
}

TEST_F(IdleTest, EachRequestIsCountedAsJudgedOrExempt) {
  cluster.End(cluster.Begin(Get(), At(1000)), kDone, At(1001));
  Request blocking = Of({"blpop", "k", "0"});
  blocking.waiter = 1;
  cluster.End(cluster.Begin(blocking, At(2000)), kDone, At(3000));
  EXPECT_EQ(judge.tally("no gap: tight bound").judged, 1u);
  EXPECT_EQ(judge.tally("no gap: tight bound").cases(), 3u);
}

TEST_F(IdleTest, AFailedReplicaMayCostTwoTimeOuts) {
  health.BeginFault(NodeId(3), NodeFault::kDown);
  cluster.End(cluster.Begin(Get(), At(1000)), kDone, At(1150));
  EXPECT_FALSE(judge.failed());
  cluster.End(cluster.Begin(Get(), At(2000)), kDone, At(2170));
  EXPECT_TRUE(judge.failed());
}

TEST_F(IdleTest, CompetingBallotsAreAReasonToWait) {
  const ServedCall asked = cluster.Begin(Set(), At(1000));
  for (uint32_t i = 0; i < 3; ++i) Propose(1 + i % 2, 1, 1 + i, 1000 + 20 * i);
  cluster.End(asked, kDone, At(1500));
  EXPECT_FALSE(judge.failed());
}

TEST_F(IdleTest, AnotherNodeMayNotOvertakeARequestForEver) {
  const ServedCall first = cluster.Begin(Get(), At(1000));
  for (uint32_t i = 0; i < 10; ++i) Propose(2, 1 + i, 0, 1000 + 10 * i);
  cluster.End(first, kDone, At(1100));
  EXPECT_FALSE(judge.failed());
  const ServedCall second = cluster.Begin(Get(), At(2000));
  for (uint32_t i = 0; i < 30; ++i) Propose(2, 11 + i, 0, 2000 + 10 * i);
  cluster.End(second, kDone, At(2300));
  EXPECT_TRUE(judge.failed());
}

TEST_F(IdleTest, ANodeMayRefuseOnlyWithoutAMajority) {
  health.BeginFault(NodeId(3), NodeFault::kDown);
  health.BeginFault(NodeId(2), NodeFault::kPaused, At(1000));
  cluster.End(cluster.Begin(Set(), At(1500)), Ended(Outcome::kRefused), At(1500));
  EXPECT_FALSE(judge.failed());
  cluster.End(cluster.Begin(Set(), At(2500)), Ended(Outcome::kRefused), At(2500));
  EXPECT_TRUE(judge.failed());
}

TEST_F(IdleTest, ANodeMustRefuseDataOnceItHasHeardThatMostDisksAreFull) {
  for (const NodeId node : {NodeId(2), NodeId(3)}) {
    health.BeginFault(node, NodeFault::kFullDisk);
    health.NoteFull(node, At(1000));
  }
  cluster.End(cluster.Begin(Set(), At(1500)), kDone, At(1505));
  cluster.End(cluster.Begin(Get(), At(3000)), kDone, At(3001));
  cluster.End(cluster.Begin(Set(), At(3100)), Ended(Outcome::kRefused), At(3100));
  EXPECT_FALSE(judge.failed());
  cluster.End(cluster.Begin(Set(), At(3200)), kDone, At(3205));
  EXPECT_TRUE(judge.failed());
}

}  // namespace
}  // namespace paxosstore::sim
