#include "core/peers/failure_detector.h"

#include <gtest/gtest.h>

namespace paxosstore {
namespace {

class FailureDetectorTest : public testing::Test {
 protected:
  static constexpr NodeId kPeer{2}, kOther{3};
  static constexpr auto kWrites = FailureDetector::Service::kWrites;
  static constexpr FailureDetector::Options kOptions{
      .timeout_min = Milliseconds(1),
      .timeout_max = Milliseconds(200),
      .ignores_stalls = true,
      .pauses = {Milliseconds(50), Milliseconds(150)}};

  void TearDown() override { detector_.CheckInvariants(); }
  void Pass(Duration time) { now_ = now_ + time; }
  void Exchange(Duration round_trip) {
    detector_.ExpectAnswer(kPeer, now_);
    detector_.OnQuery(kPeer, ++id_, now_);
    Pass(round_trip);
    detector_.OnMessage(kPeer, now_);
    detector_.OnAnswer(kPeer, id_, now_);
  }
  NodeId AskedFirst() {
    Placement::Nodes order = {kPeer, kOther};
    detector_.Arrange(order, kWrites, /*may_try=*/true, now_);
    return order.front();
  }

  FailureDetector detector_{kOptions};
  Instant now_ = Instant() + Seconds(1);
  uint64_t id_ = 0;
};

TEST_F(FailureDetectorTest, TheTimeoutRunsFromTheFirstQueryUntilAnyMessage) {
  EXPECT_EQ(detector_.Deadline(kPeer), std::nullopt);
  const Instant asked_at = now_;
  detector_.ExpectAnswer(kPeer, now_);
  Pass(Milliseconds(5));
  detector_.ExpectAnswer(kPeer, now_);
  EXPECT_EQ(detector_.Deadline(kPeer), asked_at + kOptions.timeout_max);
  detector_.OnMessage(kPeer, now_);
  EXPECT_EQ(detector_.Deadline(kPeer), std::nullopt);
  EXPECT_TRUE(detector_.IsUnansweredSince(kPeer, now_)) << "the message was no answer";
}

TEST_F(FailureDetectorTest, OneStallChangesNeitherTheTimeoutNorTheDistance) {
  for (int i = 0; i < 50; ++i) Exchange(Milliseconds(2));
  const Duration before = detector_.Timeout(kPeer);
  Exchange(Milliseconds(150));
  EXPECT_LE(detector_.Timeout(kPeer), before);
  EXPECT_EQ(detector_.RoundTrip(kPeer, Instant()), Milliseconds(2));
}

TEST_F(FailureDetectorTest, MeasuringResumesAfterALostQuery) {
  detector_.OnQuery(kPeer, ++id_, now_);
  for (int i = 0; i < 3; ++i) Exchange(Milliseconds(2));
  EXPECT_EQ(detector_.RoundTrip(kPeer, now_), Milliseconds(2));
}

TEST_F(FailureDetectorTest, ALatePeerGetsOneTrialAfterEachGrowingPause) {
  detector_.OnFailure(kPeer, kWrites, /*asked_at=*/now_, now_);
  EXPECT_FALSE(detector_.IsAvoided(kPeer, FailureDetector::Service::kReads, now_));
  for (const int64_t pause_ms : {50, 100, 150, 150}) {
    Pass(Milliseconds(pause_ms - 1));
    EXPECT_EQ(AskedFirst(), kOther);
    Pass(Milliseconds(1));
    EXPECT_EQ(AskedFirst(), kPeer);
    EXPECT_EQ(AskedFirst(), kOther);
  }
  detector_.OnServed(kPeer, kWrites, now_);
  EXPECT_EQ(AskedFirst(), kPeer);
}

TEST_F(FailureDetectorTest, OneSlowRequestAmongServedOnesIsNotHeldAgainstThePeer) {
  const Instant asked_at = now_;
  Pass(Milliseconds(1));
  detector_.OnServed(kPeer, kWrites, now_);
  detector_.OnFailure(kPeer, kWrites, asked_at, now_);
  EXPECT_EQ(AskedFirst(), kPeer);
}

TEST_F(FailureDetectorTest, OneStallExtendsThePauseOnlyOnce) {
  for (int i = 0; i < 10; ++i) detector_.OnLate(kPeer, kWrites, now_);
  EXPECT_FALSE(detector_.IsAvoided(kPeer, kWrites, now_ + kOptions.pauses.first));
}

}  // namespace
}  // namespace paxosstore
