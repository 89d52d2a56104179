// The two ends of the exchange of subscriber counts, without a network and with a clock that the
// test moves.

#include <gtest/gtest.h>

#include "net/server/count_sync.h"

namespace paxosstore::net {
namespace {

class CountFeedTest : public testing::Test {
 protected:
  static constexpr NodeId kPeer{2};

  CountFeedTest() {
    remote_.AddPeer(kPeer);
    feed_.StartCopy(kPeer);
    DeliverAll();
  }

  void Change(const std::string& name, int delta) {
    feed_.Change(SubscriptionKind::kChannel, name, delta);
    feed_.Await(now_, [this] { ++confirmed_; });
  }
  void ChangeMany(int delta) {
    for (int i = 0; i < 30'000; ++i) Change(std::to_string(i), delta);
  }
  void Flush(Duration after = {}) {
    now_ = now_ + after;
    for (Work& done : feed_.Advance(now_)) std::move(done)();
    for (const auto& [node, update] : feed_.TakeUpdates(now_)) on_the_way_.push_back(update);
  }
  bool DeliverOne() {
    Flush();
    if (on_the_way_.empty()) return false;
    if (remote_.Apply(kPeer, on_the_way_.front()))
      feed_.OnAck(kPeer, {on_the_way_.front().id}, now_);
    on_the_way_.pop_front();
    Flush();
    return true;
  }
  void DeliverAll() {
    while (DeliverOne()) continue;
  }
  int64_t Count(std::string_view name) const {
    return remote_.Subscribers(SubscriptionKind::kChannel, name);
  }

  Instant now_;
  CountFeed feed_{7};
  RemoteCounts remote_;
  std::deque<CountUpdate> on_the_way_;
  int confirmed_ = 0;
};

TEST_F(CountFeedTest, AChangeIsConfirmedOnlyWhenThePeerCountsItEvenIfTheCountChangesAgain) {
  Change("a", 1);
  ChangeMany(1);
  Change("a", 1);
  while (confirmed_ == 0) ASSERT_TRUE(DeliverOne());
  EXPECT_EQ(Count("a"), 2);
}

TEST_F(CountFeedTest, ALatePeerIsAwaitedOnceAndAgainWhenItHasRecovered) {
  Change("a", 1);
  Flush();
  EXPECT_EQ(confirmed_, 0);
  Flush(CountFeed::kWaitMax);
  EXPECT_EQ(confirmed_, 1);
  DeliverOne();  // A late acknowledgement does not show that the peer has recovered.
  Change("a", 1);
  Flush();
  EXPECT_EQ(confirmed_, 2);
  Flush(CountFeed::kWaitMax);
  DeliverAll();
  Change("a", 1);
  Flush();
  EXPECT_EQ(confirmed_, 2);
  feed_.RemovePeer(kPeer);
  Flush();
  EXPECT_EQ(confirmed_, 3);
}

TEST_F(CountFeedTest, AStalledPeerTakesBoundedMemoryAndGetsTheRightCountsLater) {
  Change("stays", 1);
  ChangeMany(1);
  DeliverAll();
  ChangeMany(-1);
  Flush();
  Flush(CountFeed::kWaitMax);
  EXPECT_EQ(feed_.size(), 1u);
  EXPECT_LE(on_the_way_.size(), CountFeed::kWindowBytes / CountFeed::kUpdateBytes);
  DeliverAll();
  std::set<std::string> names;
  remote_.CollectNames(SubscriptionKind::kChannel, names);
  EXPECT_EQ(names, std::set<std::string>{"stays"});
}

TEST_F(CountFeedTest, NoCountDropsWhileANewCopyArrives) {
  ChangeMany(1);
  Change("last", 1);
  DeliverAll();
  feed_.StartCopy(kPeer);
  ASSERT_TRUE(DeliverOne());
  while (DeliverOne()) EXPECT_EQ(Count("last"), 1);
}

TEST_F(CountFeedTest, APeerThatHasDroppedItsCopyAcknowledgesNothingUntilItGetsANewOne) {
  Change("a", 1);
  DeliverAll();
  remote_.AddPeer(kPeer);
  Change("b", 1);
  DeliverAll();
  EXPECT_EQ(confirmed_, 1);
  EXPECT_FALSE(remote_.HasAllCopies());
  feed_.OnAck(kPeer, {CountAck::kNoCopy}, now_);
  DeliverAll();
  EXPECT_EQ(confirmed_, 2);
  EXPECT_EQ(Count("a") + Count("b"), 2);
}

}  // namespace
}  // namespace paxosstore::net
