// The two ends of the pub/sub relay, without a network and with a clock that the test moves. Real
// nodes: tests/integration/pubsub_test.py.
#include <gmock/gmock.h>

#include <string>
#include <vector>

#include "net/server/inbox.h"
#include "net/server/outbox.h"

namespace paxosstore::net {
namespace {

using testing::ElementsAre;

class RelayTest : public testing::Test {
 protected:
  static constexpr NodeId kPeer{2};

  RelayTest() { outbox_.OnConnected(kPeer, now_); }

  // The test knows a message by its channel.
  void Publish(const std::string& name, size_t bytes = 1) {
    outbox_.Append(name, std::string(bytes, 'x'), now_);
    outbox_.Trim(now_);
  }
  // What the outbox sends without hearing an acknowledgement.
  std::vector<RelaySegment> TakeSegments() {
    std::vector<RelaySegment> segments;
    while (auto segment = outbox_.Next(kPeer)) segments.push_back(*segment);
    return segments;
  }
  RelayAck Receive(const RelaySegment& segment) {
    const Inbox::Received received = inbox_.Receive(segment);
    if (received.gap) seen_.push_back("gap");
    for (const auto& publication : received.publications) seen_.push_back(publication.channel);
    return received.ack;
  }
  void Exchange() {
    while (auto segment = outbox_.Next(kPeer)) outbox_.OnAck(kPeer, Receive(*segment), now_);
    outbox_.Trim(now_);
  }
  void Wait(Duration duration) {
    now_ = now_ + duration + Milliseconds(1);
    outbox_.Trim(now_);
  }

  Instant now_;
  Outbox outbox_{7};
  Inbox inbox_;
  std::vector<std::string> seen_;
};

TEST_F(RelayTest, AHealthyPeerMissesNothingHoweverFarItLags) {
  for (const char* name : {"a", "b", "c"}) Publish(name, Outbox::kKeptBytesMax / 2);
  EXPECT_GT(outbox_.Lag(now_), Outbox::kKeptBytesMax.value());
  Exchange();
  EXPECT_THAT(seen_, ElementsAre("a", "b", "c"));
  EXPECT_EQ(outbox_.Lag(now_), 0u);
  EXPECT_TRUE(outbox_.empty());
}

TEST_F(RelayTest, AStalledPeerHoldsNobodyBackAndSeesTheGap) {
  Publish("a", 2 * Outbox::kWindowBytes);
  const std::vector<RelaySegment> on_the_way = TakeSegments();
  EXPECT_EQ(on_the_way.size(), Outbox::kWindowBytes / Outbox::kSegmentBytesMax);
  Wait(Outbox::kStalledAfter);
  EXPECT_EQ(outbox_.Lag(now_), 0u);
  for (const char* name : {"b", "c"}) Publish(name, Outbox::kKeptBytesMax / 2);
  EXPECT_TRUE(TakeSegments().empty());
  for (const RelaySegment& segment : on_the_way) outbox_.OnAck(kPeer, Receive(segment), now_);
  Exchange();
  EXPECT_THAT(seen_, ElementsAre("gap", "c"));
}

TEST_F(RelayTest, AStalledPeerSeesTheGapIfTheSenderEndsBehindAFullWindow) {
  // With the channel and the two lengths, this fills the window exactly.
  Publish("a", Outbox::kWindowBytes - 5);
  for (const RelaySegment& segment : TakeSegments()) Receive(segment);
  Publish("b");
  for (const RelaySegment& segment : TakeSegments()) Receive(segment);
  Outbox restarted(8);
  restarted.OnConnected(kPeer, now_);
  Receive(restarted.Next(kPeer).value());
  EXPECT_THAT(seen_, ElementsAre("a", "gap"));
}

TEST_F(RelayTest, ABrokenConnectionNeitherLosesNorRepeatsMessages) {
  Publish("a");
  Publish("b", 3 * Outbox::kSegmentBytesMax);
  const std::vector<RelaySegment> sent = TakeSegments();
  Receive(sent.at(0));
  Receive(sent.at(1));
  outbox_.OnDisconnected(kPeer);
  EXPECT_EQ(outbox_.Lag(now_), 0u);
  Publish("c");
  outbox_.OnConnected(kPeer, now_);
  Exchange();
  EXPECT_THAT(seen_, ElementsAre("a", "b", "c"));
}

TEST_F(RelayTest, AShardMessageKeepsItsKindAcrossSegmentsAndRetransmissions) {
  using enum SubscriptionKind;
  const std::vector kinds = {kShardChannel, kChannel, kShardChannel, kShardChannel, kChannel};
  for (const SubscriptionKind kind : kinds)
    outbox_.Append("c", std::string(40'000, 'x'), now_, kind);
  std::vector<SubscriptionKind> received;
  const auto take = [&](const RelaySegment& segment) {
    for (const auto& each : inbox_.Receive(segment).publications) received.push_back(each.kind);
  };
  take(TakeSegments().at(0));
  outbox_.OnConnected(kPeer, now_);
  for (const RelaySegment& segment : TakeSegments()) take(segment);
  EXPECT_EQ(received, kinds);
}

TEST_F(RelayTest, AGapIsSeenEvenIfNothingIsPublishedAfterIt) {
  Exchange();
  outbox_.OnDisconnected(kPeer);
  Publish("a");
  Wait(Outbox::kKeptFor);
  EXPECT_TRUE(outbox_.empty());
  outbox_.OnConnected(kPeer, now_);
  Exchange();
  EXPECT_THAT(seen_, ElementsAre("gap"));
}

TEST_F(RelayTest, AGapIsSeenAtTheFirstContact) {
  outbox_.OnDisconnected(kPeer);
  Publish("a");
  Wait(Outbox::kKeptFor);
  Publish("b");
  outbox_.OnConnected(kPeer, now_);
  Exchange();
  EXPECT_THAT(seen_, ElementsAre("gap", "b"));
}

TEST_F(RelayTest, ARestartedPeerResumesAtTheStartOfARecord) {
  Publish("a");
  Publish("b", 3 * Outbox::kSegmentBytesMax);
  outbox_.OnAck(kPeer, Receive(TakeSegments().at(0)), now_);
  inbox_ = Inbox();
  seen_.clear();
  outbox_.OnConnected(kPeer, now_);
  outbox_.OnAck(kPeer, Receive(outbox_.Next(kPeer).value()), now_);
  EXPECT_FALSE(inbox_.caught_up());
  Exchange();
  EXPECT_TRUE(inbox_.caught_up());
  EXPECT_THAT(seen_, ElementsAre("b"));
}

TEST_F(RelayTest, ARestartedSenderIsAGapOnlyIfSomethingIsKnownToBeMissing) {
  Publish("a", 3 * Outbox::kSegmentBytesMax);
  Receive(TakeSegments().at(0));
  for (const uint64_t stream : {8, 9}) {
    Outbox restarted(stream);
    restarted.OnConnected(kPeer, now_);
    restarted.Append(std::to_string(stream), "x", now_);
    Receive(restarted.Next(kPeer).value());
  }
  EXPECT_THAT(seen_, ElementsAre("gap", "8", "9"));
}

}  // namespace
}  // namespace paxosstore::net
