#include "core/peers/cluster_time.h"

#include <gtest/gtest.h>

namespace paxosstore {
namespace {

constexpr NodeId n2(2), n3(3), kOthers[] = {n2, n3};

constexpr WallTime At(int64_t seconds) { return {1'000'000'000'000 + seconds * 1000}; }
constexpr Instant After(int64_t seconds) { return Instant() + Seconds(seconds); }

TEST(ClusterTime, IsThatOfTheMiddleClock) {
  ClusterTime time;
  time.Receive(n2, At(3), After(0));
  time.Receive(n3, At(-90'000), After(0));
  EXPECT_EQ(time.Now(kOthers, At(0), After(0)), At(0));
  EXPECT_EQ(time.Now(kOthers, At(3600), After(0)), At(3)) << "the own one is wrong";
}

TEST(ClusterTime, AClockThatIsAwayGoesOn) {
  ClusterTime time;
  time.Receive(n2, At(0), After(0));
  time.Receive(n3, At(0), After(0));
  EXPECT_EQ(time.Now(kOthers, At(3600), After(50)), At(50));
}

// A frame that waited while this replica stood still tells an old time.
TEST(ClusterTime, ADelayedMessageSetsNoClockBack) {
  ClusterTime time;
  for (const NodeId replica : kOthers) time.Receive(replica, At(0), After(0));
  for (const NodeId replica : kOthers) time.Receive(replica, At(1), After(4));
  EXPECT_EQ(time.Now(kOthers, At(5), After(5)), At(5));
  // A clock that was set back is believed after a while.
  for (int64_t second = 5; second < 15; ++second) {
    for (const NodeId replica : kOthers) time.Receive(replica, At(second - 3), After(second));
  }
  EXPECT_EQ(time.Now(kOthers, At(15), After(15)), At(12));
}

TEST(ClusterTime, TwoClocksDecideOnlyIfTheyAgree) {
  ClusterTime time;
  EXPECT_EQ(time.Now(kOthers, At(0), After(0)), std::nullopt) << "nobody was heard yet";
  time.Receive(n2, At(10), After(0));
  EXPECT_EQ(time.Now(kOthers, At(0), After(0)), At(0));
  time.Receive(n2, At(11), After(0));
  EXPECT_EQ(time.Now(kOthers, At(0), After(0)), std::nullopt);
}

TEST(ClusterTime, SlowMessagesDoNotLowerTheUpperBound) {
  ClusterTime time;
  for (const NodeId replica : kOthers) time.Receive(replica, At(0), After(3));
  EXPECT_EQ(time.Now(kOthers, At(3), After(3)), At(0));
  EXPECT_EQ(time.Latest(kOthers, At(3), After(3)), At(3)) << "just after a start";
  for (const NodeId replica : kOthers)
    time.ReceiveEcho(replica, {At(1), At(-5)}, At(61), After(61));
  EXPECT_EQ(time.Latest(kOthers, At(61), After(61)), At(61));
}

TEST(ClusterTime, AnEchoShowsThatTheOwnClockIsAhead) {
  ClusterTime time;
  for (const NodeId replica : kOthers) time.Receive(replica, At(0), After(0));
  EXPECT_EQ(time.Latest(kOthers, At(3600), After(0)), At(10)) << "without an echo";
  for (const NodeId replica : kOthers) time.ReceiveEcho(replica, {At(0), At(5)}, At(5), After(0));
  EXPECT_EQ(time.Latest(kOthers, At(6), After(1)).ms, At(1).ms + 2);
  // The own clock jumps, and the next echo is still that of the time before.
  for (const NodeId replica : kOthers) time.ReceiveEcho(replica, {At(1), At(6)}, At(900), After(1));
  EXPECT_EQ(time.Latest(kOthers, At(900), After(1)).ms, At(1).ms + 2);
}

TEST(ClusterTime, OneReplicaHasNobodyToAsk) {
  EXPECT_EQ(ClusterTime().Now({}, At(7), After(3)), At(7));
}

}  // namespace
}  // namespace paxosstore
