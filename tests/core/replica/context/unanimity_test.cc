#include "core/replica/context/unanimity.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

ValuePtr ValueOf(ProposalId id) {
  return std::make_shared<Value>(Value{id, 0, {}, {}, {}, {}, {}, {}});
}

class UnanimityTest : public testing::Test {
 protected:
  UnanimityTest() { replica_.HearHealthyOthers(); }

  Object& Propose(const std::string& name) {
    Turn turn(&replica_.core);
    Object& object = *replica_.objects.Get(name);
    replica_.objects.Propose(object, ValueOf({n1, replica_.group().incarnation, ++proposals_}));
    return object;
  }
  Object& ProposeNew() { return Propose("k" + std::to_string(proposals_)); }
  static Ballot BallotOf(const Object& object) { return object.log().pending().actual().promised; }
  bool TriesUnanimous() { return BallotOf(ProposeNew()).IsUnanimous(); }

  void Says(NodeId from, const Object& object, Ballot accepted, ValuePtr value = nullptr) {
    PaxosMessage message;
    message.object = object.name;
    message.entry = object.log().pending_entry();
    message.state = {accepted, accepted, std::move(value)};
    replica_.Hear(from, message);
  }
  // A new key gets these votes at once.
  Object& Write(std::initializer_list<NodeId> voters) {
    Object& object = ProposeNew();
    const Ballot ballot = BallotOf(object);
    EXPECT_TRUE(ballot.IsUnanimous());
    for (const NodeId voter : voters) Says(voter, object, ballot);
    replica_.Sync();
    return object;
  }
  // Node 2 has its own value chosen there.
  void Finish(const Object& object) {
    replica_.Learn(object.name, 1, ValueOf({n2, Incarnation(1), proposals_}));
  }
  // Node 3 is late once. How long is it left out, to 10 ms?
  int64_t PauseInMilliseconds() {
    const uint64_t late = replica_.core.stats.late_votes;
    Write({n2});
    while (replica_.core.stats.late_votes == late) replica_.Run(Microseconds(100));
    int64_t waited = 0;
    for (; !TriesUnanimous(); waited += 10) replica_.Run(Milliseconds(10));
    Finish(*replica_.objects.Find("k" + std::to_string(proposals_ - 1)));
    return (waited + 9) / 20 * 20;
  }

  LoneReplica replica_;
  uint64_t proposals_ = 0;
};

TEST_F(UnanimityTest, ANewKeyTakesOneRoundTripAndTheNextWriteOnlyAMajority) {
  Object& object = ProposeNew();
  const auto sent = replica_.network.Take<PaxosMessage>();
  ASSERT_EQ(sent.size(), 2u) << "before the own sync";
  EXPECT_TRUE(sent[0].second.accept_request.has_value());
  const Ballot ballot = BallotOf(object);
  for (const NodeId voter : {n2, n3}) Says(voter, object, ballot);
  replica_.Sync();
  EXPECT_EQ(object.log().chosen(), EntryId(1));
  EXPECT_EQ(BallotOf(Propose(object.name)), FastBallot(n1));
  EXPECT_EQ(replica_.core.stats.prepares, 0u);
}

TEST_F(UnanimityTest, AKeyThatAnotherWroteLastNeedsNoPrepare) {
  replica_.Learn("k", 4, ValueOf({n2, Incarnation(1), 1}));
  EXPECT_TRUE(BallotOf(Propose("k")).IsUnanimous());
}

TEST_F(UnanimityTest, ALateThirdVoteLeadsToAPrepare) {
  const Object& object = Write({n2});
  replica_.Run(Milliseconds(5));
  EXPECT_EQ(BallotOf(object), (Ballot{1, n1}));
  EXPECT_EQ(replica_.core.stats.late_votes, 1u);
}

TEST_F(UnanimityTest, WhoIsLateAgainIsLeftOutLongerUntilItIsInTime) {
  EXPECT_EQ(PauseInMilliseconds(), 20);
  EXPECT_EQ(PauseInMilliseconds(), 80);
  Write({n2, n3});
  EXPECT_EQ(PauseInMilliseconds(), 20);
}

TEST_F(UnanimityTest, SplitVotesLeadToAPrepareAtOnce) {
  replica_.Learn("k", 1, ValueOf({n2, Incarnation(1), 1}));
  const Object& object = Propose("k");
  const Ballot lower = UnanimousBallot(n2, ConfigurationId(), Incarnation());
  Says(n2, object, lower, ValueOf({n2, Incarnation(1), 2}));
  EXPECT_EQ(BallotOf(object), (Ballot{1, n1}));
  EXPECT_EQ(replica_.core.stats.prepares, 1u);
}

TEST_F(UnanimityTest, AChangeOfMembersLeadsToAPrepareAtOnce) {
  const Object& object = Write({});
  Configuration next = replica_.members.configuration;
  next.id = next.id.Next();
  replica_.members.Regroup(next);
  replica_.objects.Regroup();
  EXPECT_EQ(BallotOf(object), (Ballot{1, n1}));
}

TEST_F(UnanimityTest, IsNotTriedWhereWritersCompete) {
  replica_.objects.Get("k0")->requests.contention.emplace();
  replica_.Learn("k0", 1, ValueOf({n2, Incarnation(1), 1}));
  EXPECT_FALSE(TriesUnanimous());
}

TEST_F(UnanimityTest, IsNotTriedWhileAReplicaCannotVote) {
  replica_.network.unconnected = n3;
  EXPECT_FALSE(TriesUnanimous());
  replica_.network.unconnected = NodeId();
  for (bool Heartbeat::*flag : {&Heartbeat::hears, &Heartbeat::votes, &Heartbeat::has_room}) {
    Heartbeat beat = Healthy();
    beat.*flag = false;
    replica_.members.Receive(n3, Generation(), beat);
    EXPECT_FALSE(TriesUnanimous());
  }
  replica_.HearHealthyOthers();
  EXPECT_TRUE(TriesUnanimous());
}

TEST_F(UnanimityTest, IsNotTriedByAReplicaThatGetsNoAnswers) {
  const Object& object = ProposeNew();
  const Ballot ballot = BallotOf(object);
  replica_.Run(replica_.core.options.resend_after * 2);
  EXPECT_FALSE(TriesUnanimous());
  for (const NodeId voter : {n2, n3}) Says(voter, object, ballot);
  EXPECT_TRUE(TriesUnanimous());
}

TEST_F(UnanimityTest, IsNotForLargeValues) {
  const Unanimity unanimity(&replica_.core, &replica_.members.health);
  const ObjectLog& log = replica_.objects.Get("k")->log();
  Value value;
  value.payload.resize(Unanimity::kValueBytesMax);
  EXPECT_TRUE(unanimity.Suits(log, value));
  value.effects = "x";
  EXPECT_FALSE(unanimity.Suits(log, value));
}

TEST(Unanimity, CanBeSwitchedOff) {
  LoneReplica replica({.shard = {.unanimous_writes = false}});
  replica.HearHealthyOthers();
  EXPECT_FALSE(Unanimity(&replica.core, &replica.members.health)
                   .Suits(replica.objects.Get("k")->log(), Value()));
}

}  // namespace
}  // namespace paxosstore
