#include "core/forward/retry_budget.h"

#include <gtest/gtest.h>

namespace paxosstore {
namespace {

class RetryBudgetTest : public testing::Test {
 protected:
  static constexpr NodeId kAsked{1}, kOther{2};

  ForwardedRequest SentAgo(Duration time) {
    ForwardedRequest forwarded;
    forwarded.query.request.forward_id = ++last_id_;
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
  bool RetriesAfter(Duration time) {
    ForwardedRequest forwarded = SentAgo(time);
    return budget_.TakeRetry(forwarded, now_);
  }

  RetryBudget budget_{Seconds(3)};
  uint64_t last_id_ = 0;
  Instant now_ = Instant() + Seconds(10);
};

TEST_F(RetryBudgetTest, ARequestWaitsForASlowReplicaUnlessAnotherIsFaster) {
  Serve(kAsked, 2, Milliseconds(400));
  EXPECT_FALSE(RetriesAfter(Milliseconds(700)));
  EXPECT_TRUE(RetriesAfter(Milliseconds(800)));
  now_ = now_ + Seconds(60);
  EXPECT_FALSE(RetriesAfter(Milliseconds(700))) << "the distance is remembered";
  Serve(kOther, 2, Milliseconds(1));
  EXPECT_TRUE(RetriesAfter(Milliseconds(200)));
}

TEST_F(RetryBudgetTest, NeedlessRetriesUseUpTheBudget) {
  Serve(kAsked, 2, Milliseconds(1));
  for (int i = 0; i < 6; ++i) {
    ForwardedRequest late = SentAgo(Milliseconds(20));
    EXPECT_TRUE(budget_.TakeRetry(late, now_));
    budget_.OnServed(kAsked, late, /*attempt=*/0, now_);
    budget_.OnEnd(late);
  }
  EXPECT_FALSE(RetriesAfter(Milliseconds(20)));
  Serve(kAsked, 32, Milliseconds(1));
  EXPECT_TRUE(RetriesAfter(Milliseconds(20)));
  EXPECT_FALSE(RetriesAfter(Milliseconds(20)));
  EXPECT_TRUE(RetriesAfter(Milliseconds(1200))) << "the request is running out of time";
  now_ = now_ + Milliseconds(10);
  EXPECT_TRUE(RetriesAfter(Milliseconds(20))) << "the replica has stopped serving";
}

TEST_F(RetryBudgetTest, AnExtendedRequestDoesNotKeepWaitingForAFastReplica) {
  Serve(kAsked, 2, Milliseconds(20));
  for (int i = 0; i < 6; ++i) EXPECT_TRUE(RetriesAfter(Milliseconds(30)));
  ForwardedRequest lost = SentAgo(Milliseconds(1300));
  ASSERT_TRUE(lost.Extend(now_, Seconds(3)));
  EXPECT_TRUE(budget_.TakeRetry(lost, now_));
}

TEST_F(RetryBudgetTest, AllRequestsLeaveASilentReplicaOnceARetryHasSucceeded) {
  ForwardedRequest first = SentAgo(Milliseconds(20));
  EXPECT_TRUE(budget_.TakeRetry(first, now_));
  for (int i = 1; i < 6; ++i) EXPECT_TRUE(RetriesAfter(Milliseconds(20)));
  EXPECT_FALSE(RetriesAfter(Milliseconds(20)));
  budget_.OnServed(kOther, first, /*attempt=*/1, now_);
  for (int i = 0; i < 100; ++i) EXPECT_TRUE(RetriesAfter(Milliseconds(20)));
}

}  // namespace
}  // namespace paxosstore
