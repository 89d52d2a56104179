#include "core/forward/retry_budget.h"

#include <gtest/gtest.h>

namespace paxosstore {
namespace {

class RetryBudgetTest : public testing::Test {
 protected:
  static constexpr NodeId kAsked{1}, kOther{2};

  ForwardedRequest SentAgo(Duration time) const {
    ForwardedRequest forwarded;
    forwarded.order = {kAsked, kOther};
    forwarded.asked = kAsked;
    forwarded.attempts = 1;
    forwarded.begun = forwarded.asked_at = now_ - time;
    return forwarded;
  }
  void Serve(NodeId replica, int requests, Duration each) {
    for (int i = 0; i < requests; ++i) {
      now_ = now_ + each;
      budget_.OnServed(replica, SentAgo(each), /*attempt=*/0, now_);
    }
  }
  bool RetriesAfter(Duration time) { return budget_.TakeRetry(SentAgo(time), now_); }

  RetryBudget budget_{Seconds(3)};
  Instant now_ = Instant() + Seconds(10);
};

TEST_F(RetryBudgetTest, ARequestWaitsForASlowReplicaUnlessAnotherIsFaster) {
  Serve(kAsked, 2, Milliseconds(600));
  EXPECT_FALSE(RetriesAfter(Milliseconds(1100)));
  EXPECT_TRUE(RetriesAfter(Milliseconds(1200)));
  Serve(kOther, 2, Milliseconds(1));
  EXPECT_TRUE(RetriesAfter(Milliseconds(200)));
}

TEST_F(RetryBudgetTest, OnlyRequestsAtAServingReplicaAreCharged) {
  Serve(kAsked, 2, Milliseconds(1));
  for (int i = 0; i < 32; ++i) EXPECT_TRUE(RetriesAfter(Milliseconds(20)));
  EXPECT_FALSE(RetriesAfter(Milliseconds(20)));
  Serve(kAsked, 10, Milliseconds(1));
  EXPECT_TRUE(RetriesAfter(Milliseconds(20)));
  EXPECT_FALSE(RetriesAfter(Milliseconds(20)));
  EXPECT_TRUE(RetriesAfter(Milliseconds(1500))) << "half of the request's time is over";
  now_ = now_ + Milliseconds(10);
  EXPECT_TRUE(RetriesAfter(Milliseconds(20))) << "the replica has stopped serving";
}

}  // namespace
}  // namespace paxosstore
