// The oracles for wasted, unbounded and endless background work.
#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "core/replica/context/shard_options.h"
#include "sim/store/oracles/idle.h"
#include "tests/sim/store/oracles/played_cluster.h"

namespace paxosstore::sim {
namespace {

class BackgroundWorkTest : public testing::Test {
 protected:
  static ValuePtr ValueOf(size_t bytes) {
    auto value = std::make_shared<Value>();
    value->payload.assign(bytes, 'v');
    return value;
  }
  static Instant At(int64_t ms) { return Instant() + Milliseconds(ms); }

  const Hop there_{NodeId(1), ShardId(0), NodeId(2)};
  const Ballot ballot_ = FastBallot(NodeId(1));
  const ValuePtr large_ = ValueOf(20'000);
  PlayedCluster cluster_{{"no needless transfers"}};
  Judge& judge_ = cluster_.judge();
};

class TrafficTest : public BackgroundWorkTest {
 protected:
  // Node 1 sends in an event of its own.
  void Send(const Message& message) {
    cluster_.ObserveEventEnd();
    Respond(message);
  }
  void Propose(const ValuePtr& value) {
    PaxosMessage message;
    message.object = "k";
    message.entry = EntryId(1);
    message.accept_request = SentState{ballot_, ballot_, value};
    Send(Message(message));
  }
  // Node 1 gets a message from node 2.
  void Deliver(Message message, uint64_t queued = 0) {
    cluster_.underway = queued;
    cluster_.ObserveDelivery(there_.Back(), std::make_shared<const Message>(std::move(message)));
  }
  void Respond(const Message& message) { cluster_[there_.from].OnSend(there_.to, message); }
  Message ReplyWith(std::optional<SentChosen> newer, bool writing = false) const {
    return Message(ReadReply{"k", 7, EntryId(), {}, false, std::move(newer), writing});
  }
  // It tells that `entry` is chosen, and may ask for a vote at the next one.
  Message Telling(uint64_t entry, Ballot promised = {}) const {
    PaxosMessage message;
    message.object = "k";
    message.entry = EntryId(entry + 1);
    message.state.promised = promised;
    message.chosen = SentChosen{EntryId(entry), ballot_, large_};
    return Message(message);
  }
};

TEST_F(TrafficTest, OnlySmallValuesAreRepeatedToASilentReplica) {
  for (int i = 0; i < 10; ++i) Propose(ValueOf(100));
  Propose(large_);
  Propose(large_);
  EXPECT_FALSE(judge_.failed());
  Deliver(Message(Heartbeat()));
  Propose(large_);
  EXPECT_TRUE(judge_.failed());
}

TEST_F(TrafficTest, AnAnswerAllowsAnotherCopyUnlessTheValueIsBeingWritten) {
  for (int i = 0; i < 10; ++i) {
    Deliver(ReplyWith(std::nullopt));
    Propose(large_);
  }
  EXPECT_FALSE(judge_.failed());
  for (int i = 0; i < 2; ++i) {
    Deliver(ReplyWith(std::nullopt, /*writing=*/true));
    Propose(large_);
  }
  EXPECT_TRUE(judge_.failed());
}

TEST_F(TrafficTest, APrepareMayShowAnEarlierVote) {
  PaxosMessage message;
  message.object = "k";
  message.entry = EntryId(2);
  message.chosen = SentChosen{EntryId(1), ballot_, nullptr};
  message.state = {ballot_, ballot_, large_};
  for (int i = 0; i < 3; ++i) {
    ++message.state.promised.round;
    Send(Message(message));
  }
  EXPECT_FALSE(judge_.failed());
  message.state.promised = ballot_;
  for (int i = 0; i < 3; ++i) Send(Message(message));
  EXPECT_TRUE(judge_.failed());
}

TEST_F(TrafficTest, AValueIsNotReturnedToItsHolder) {
  Deliver(Message(ReadQuery{"k", 7, EntryId()}));
  Respond(ReplyWith(SentChosen{EntryId(1), ballot_, large_}));
  Deliver(Message(ReadQuery{"k", 7, EntryId(), ballot_}));
  Respond(ReplyWith(SentChosen{EntryId(1), ballot_, nullptr}));
  EXPECT_FALSE(judge_.failed());
  Respond(ReplyWith(SentChosen{EntryId(1), ballot_, large_}));
  EXPECT_TRUE(judge_.failed());
}

TEST_F(TrafficTest, OnlyAProposerIsToldThatItsNewsIsOld) {
  Deliver(Telling(3, FastBallot(NodeId(2))));
  Respond(Telling(5));
  EXPECT_FALSE(judge_.failed());
  Deliver(Telling(3));
  Respond(Telling(5));
  EXPECT_TRUE(judge_.failed());
}

TEST_F(TrafficTest, RepairAddsNothingToAFullConnection) {
  Deliver(Message(VersionDigest()), 1 << 20);
  Respond(Telling(1));
  Deliver(Message(VersionDigest()), 5 << 20);
  Respond(Message(VersionDigestReply()));
  EXPECT_FALSE(judge_.failed());
  Respond(Telling(1));
  EXPECT_TRUE(judge_.failed());
}

TEST_F(BackgroundWorkTest, OnlyPeriodicMessagesAtTheirRateLeaveAClusterQuiet) {
  Idle idle(ShardOptions(), At(0));
  EXPECT_FALSE(idle.IsQuiet(At(900)));
  for (int64_t ms = 0; ms < 5000; ms += 1000) idle.OnSend(there_, Message(Heartbeat()), At(ms));
  EXPECT_TRUE(idle.IsQuiet(At(5000)));
  idle.OnSend(there_, Message(ElementsQuery()), At(5000));
  EXPECT_FALSE(idle.IsQuiet(At(5900)));
  for (int64_t ms = 5000; ms < 9000; ms += 100)
    idle.OnSend(there_, Message(VersionDigest()), At(ms));
  EXPECT_FALSE(idle.IsQuiet(At(9000)));
}

TEST_F(BackgroundWorkTest, AStalledReplicaStopsAcceptingAtItsLimit) {
  PlayedCluster cluster({"budgets kept"},
                        [](WorldOptions& o) { o.shard->backlog_bytes_max = 30'000; });
  uint64_t entry = 0;
  const auto accept = [&](Instant stalled_until) {
    cluster[NodeId(1)].disk().StallUntil(stalled_until);
    cluster[NodeId(1)].OnState("k", EntryId(++entry), {ballot_, ballot_, large_});
  };
  for (int i = 0; i < 4; ++i) accept(At(1000));
  for (int i = 0; i < 4; ++i) accept(At(2000));
  EXPECT_FALSE(cluster.judge().failed());
  accept(At(2000));
  EXPECT_TRUE(cluster.judge().failed());
}

TEST_F(BackgroundWorkTest, WritesAreRefusedWhileTooManyProposalsHaveTimedOut) {
  PlayedCluster cluster({"budgets kept"},
                        [](WorldOptions& o) { o.shard->backlog_bytes_max = 4096; });
  const auto write = [&](const std::string& key, Outcome outcome) {
    const Request request{
        key, {std::get<model::Command>(model::ParseCommand({"SET", key, "v"}))}, {}};
    const ServedCall call = cluster.Begin(request, cluster.time);
    cluster.End(call, {outcome, {}, EntryId(), "timed out"}, call.at + Seconds(4));
  };
  write("a", Outcome::kUnknown);
  write("b", Outcome::kUnknown);
  write("c", Outcome::kRefused);
  cluster[NodeId(1)].OnChosen("a", EntryId(1), Value());
  write("c", Outcome::kUnknown);
  EXPECT_FALSE(cluster.judge().failed());
  write("d", Outcome::kUnknown);
  EXPECT_TRUE(cluster.judge().failed());
}

}  // namespace
}  // namespace paxosstore::sim
