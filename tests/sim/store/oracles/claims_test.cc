// Each test tells the oracles a true claim, and then the same claim when it is false.

#include <gtest/gtest.h>

#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tests/sim/store/oracles/played_cluster.h"

namespace paxosstore::sim {
namespace {

// Nodes 1 to 3 are the initial members, and nodes 4 and 5 may be added.
class ClaimsTest : public testing::Test {
 protected:
  static constexpr NodeId n1{1}, n2{2}, n3{3}, n4{4}, n5{5};

  ClaimsTest() {
    // These tests report no durable records, so failures about log entries are ignored.
    judge_.ContinuePast({"durable before visible: k entry"});
    for (const NodeId node : {n1, n2, n3, n4, n5}) cluster_[node].RecordOpened({});
    ledger_.Of("k");
  }

  template <typename Body>
  void Send(NodeId from, NodeId to, Body body) {
    Message message(std::move(body));
    message.configuration = newest_.id;
    cluster_[from].OnSend(to, message);
  }
  void Answer(NodeId from, NodeId to, uint64_t version, SentState pending = {}) {
    Send(from, to, ReadReply{"k", 0, EntryId(version), std::move(pending), false, std::nullopt});
  }
  void EndList(NodeId from, NodeId to) {
    RangeQuery query;
    query.round = 1;
    query.ranges = {{Places(), 0}};
    query.confirms = true;
    Send(to, from, query);
    Send(from, to, RangeReply{1, kObjectPlaces, {}, {}, {}, /*knows_all=*/true});
  }
  void ReadAlone(const char* object) {
    cluster_[n1].OnReadBegun(object, ++reads_);
    cluster_[n1].OnReadEnded(object, EntryId());
  }
  void Learn(uint64_t entry) { cluster_[n2].OnChosen("k", EntryId(entry), Value()); }

  // Node 1 starts without its votes. Returns what its store then holds.
  Generations LoseDisk() {
    Generations lost;
    lost.announced = lost.knows_all = false;
    cluster_[n1].RecordOpened(lost);
    LogState state;
    state.recovering = true;
    cluster_[n1].RecordLoaded(ledger_.Of("k"), state, EntryId());
    return lost;
  }
  void Confirm(NodeId from, Generation generation,
               std::vector<RejoinReply::Remembered> others = {}) {
    cluster_[from].stored.Begin(n1, generation);
    RejoinReply reply;
    reply.known = generation;
    reply.others = std::move(others);
    Send(from, n1, reply);
  }
  Generations LoseDiskAndRejoin() {
    Generations now = LoseDisk();
    now.own = generation_ = generation_.Next();
    for (const NodeId node : {n2, n3}) Confirm(node, now.own);
    cluster_[n1].OnGenerations(now);
    return now;
  }

  Configuration Next(const std::vector<NodeId>& nodes) const {
    Configuration next = Configuration::OfFounders(nodes);
    next.id = newest_.id.Next();
    return next;
  }
  void Change(const std::vector<NodeId>& nodes) {
    newest_ = Next(nodes);
    for (const NodeId node : {n1, n2, n3, n4, n5}) {
      cluster_[node].stored.configuration = newest_;
      cluster_[node].OnMembers(newest_);
    }
  }
  void TellTakenOver(NodeId node) {
    cluster_[node].stored.taken_over = newest_.id;
    Send(node, n1, MembersNotice{newest_, /*taken_over=*/true});
  }
  void ClaimTakeover(NodeId node) {
    cluster_[node].RecordOpened(cluster_[node].stored);
    cluster_[node].OnMembers(newest_);
    for (const NodeId other : {n1, n2}) EndList(other, node);
    Generations now;
    now.taken_over = newest_.id;
    cluster_[node].OnGenerations(now);
  }
  void AllTellNode1ThatTheyVote() {
    Heartbeat beat;
    beat.votes = true;
    for (const NodeId node : {n2, n3, n4}) Send(node, n1, beat);
  }

  void ExpectFine() { EXPECT_FALSE(judge_.failed()) << judge_.failure()->what; }
  void ExpectFailure(const std::string& oracle, const std::string& part) {
    ASSERT_TRUE(judge_.failed());
    EXPECT_EQ(judge_.failure()->oracle, oracle);
    EXPECT_NE(judge_.failure()->what.find(part), std::string::npos) << judge_.failure()->what;
  }

  PlayedCluster cluster_{
      {"reads have a quorum", "votes are remembered", "ballots are legal", "repair is complete",
       "changes of members are safe", "storage recovers", "durable before visible"},
      [](WorldOptions& o) { o.nodes = 5, o.initial_members = 3; }};
  Judge& judge_ = cluster_.judge();
  Ledger& ledger_ = cluster_.oracles().ledger();
  Configuration newest_;
  Generation generation_;
  uint64_t reads_ = 0;
};

TEST_F(ClaimsTest, AnAnswerFromBeforeAReadDoesNotConfirmIt) {
  cluster_[n1].OnReadBegun("k", 1);
  Answer(n2, n1, 0);
  cluster_[n1].OnReadEnded("k", EntryId());
  ExpectFine();
  cluster_[n1].OnReadBegun("k", 2);
  cluster_[n1].OnReadEnded("k", EntryId());
  ExpectFailure("reads have a quorum", "only 1 replicas");
}

TEST_F(ClaimsTest, AnAnswerWithAPendingValueDoesNotConfirmARead) {
  cluster_[n1].OnReadBegun("k", 1);
  Answer(n2, n1, 0, {{1, n2}, {1, n2}, nullptr});
  cluster_[n1].OnReadEnded("k", EntryId());
  ExpectFailure("reads have a quorum", "only 1 replicas");
}

TEST_F(ClaimsTest, AReadMayMissOnlyEntriesThatWereLearntAfterItBegan) {
  for (const uint64_t round : {1, 2}) {
    ExpectFine();
    cluster_[n1].OnReadBegun("k", round);
    Answer(n3, n1, 0);
    Learn(1);
    cluster_[n1].OnReadEnded("k", EntryId());
  }
  ExpectFailure("reads have a quorum", "entry 1 was known");
}

TEST_F(ClaimsTest, TheNumberOfAReadIsNotUsedAgainAfterARestart) {
  cluster_[n1].OnReadBegun("k", 1);
  cluster_[n1].RecordOpened({});
  cluster_[n1].OnReadBegun("k", 1);
  ExpectFailure("reads have a quorum", "the number 1");
}

TEST_F(ClaimsTest, ReadsShareANumberOnlyUntilAQueryWithItIsSent) {
  cluster_[n1].OnReadBegun("k", 1);
  cluster_[n1].OnReadBegun("l", 2);
  cluster_[n1].OnReadBegun("m", 1);
  ExpectFine();
  Send(n1, n2, ReadQuery{"k", 1, EntryId()});
  cluster_[n1].OnReadBegun("n", 1);
  ExpectFailure("reads have a quorum", "the number 1");
}

TEST_F(ClaimsTest, UnchangedIsFalseAfterAPromise) {
  Answer(n2, n1, 0, {{1, n2}, {}, nullptr});
  Answer(n2, n1, 1);
  ExpectFine();
  Send(n2, n1, UnchangedBundle{{ReadQuery{"k", 1, EntryId()}}});
  ExpectFailure("votes are remembered", "but has shown m=1.2");
}

TEST_F(ClaimsTest, AnOldDiskExcusesOnlyTheEarlierVotesOfItsNode) {
  for (const NodeId node : {n2, n3}) Answer(node, n1, 0, {{1, n2}, {}, nullptr});
  cluster_[n2].OnOldDisk();
  cluster_[n2].RecordOpened({});
  Answer(n2, n1, 0);
  ExpectFine();
  Answer(n3, n1, 0);
  ExpectFailure("votes are remembered", "n3/s0 shows");
  judge_.ClearFailure();
  Answer(n2, n1, 0, {{2, n2}, {}, nullptr});
  Answer(n2, n1, 0);
  ExpectFailure("votes are remembered", "n2/s0 shows");
}

TEST_F(ClaimsTest, AnExemptIntervalIsCountedAndEnds) {
  cluster_.oracles().ExemptInterval("for a while");
  ReadAlone("k");
  ExpectFine();
  cluster_.oracles().ExemptInterval(nullptr);
  ReadAlone("k");
  ExpectFailure("reads have a quorum", "only 1 replicas");
  EXPECT_EQ(judge_.tally("reads have a quorum"), (Tally{1, {{"for a while", 1}}}));
}

TEST_F(ClaimsTest, AnAcceptedLossExemptsOnlyTheObjectsThatHaveLostAValue) {
  for (const char* name : {"lost", "kept"}) {
    ObjectTrack& object = ledger_.Of(name);
    object.At(EntryId(1)).accepts.push_back({{1, n2}, ProposalId()});
    for (const NodeId node : {n2, n3}) object.nodes[IndexOf(node)].recovering = true;
  }
  ledger_.Of("kept").nodes[IndexOf(n1)].held_accept = {1, n2};
  cluster_[n2].OnLossAccepted();
  ReadAlone("lost");
  ExpectFine();
  ReadAlone("kept");
  ExpectFailure("reads have a quorum", "reads kept");
}

TEST_F(ClaimsTest, UnchangedIsFalseBeforeALostReplicaHasRejoined) {
  LoseDisk();
  Answer(n1, n2, 0);
  ExpectFailure("votes are remembered", "has not rejoined");
}

TEST_F(ClaimsTest, ARecoveredReplicaRepeatsThePromisesOfTheOthers) {
  Answer(n2, n3, 0, {{1, n2}, {}, nullptr});
  LoseDiskAndRejoin();
  Answer(n1, n2, 0, {{1, n2}, {}, nullptr});
  ExpectFine();
  LoseDiskAndRejoin();
  Answer(n1, n2, 0);
  ExpectFailure("votes are remembered", "node 2 had shown m=1.2");
}

TEST_F(ClaimsTest, AnInventoryEndsOnlyWhenItsObjectsAreDurable) {
  Answer(n2, n3, 0, {{1, n2}, {}, nullptr});
  for (const bool is_durable : {true, false}) {
    ExpectFine();
    Generations now = LoseDiskAndRejoin();
    for (const NodeId node : {n2, n3}) EndList(node, n1);
    ledger_.Of("k").nodes[IndexOf(n1)].recorded = is_durable;
    now.knows_all = true;
    cluster_[n1].OnGenerations(now);
  }
  ExpectFailure("votes are remembered", "has lost its votes on k");
}

TEST_F(ClaimsTest, AnInventoryNeedsTheListsOfAQuorum) {
  Generations now = LoseDiskAndRejoin();
  EndList(n2, n1);
  now.knows_all = true;
  cluster_[n1].OnGenerations(now);
  ExpectFailure("repair is complete", "no quorum has listed");
}

TEST_F(ClaimsTest, RejoiningNeedsAllNeighbours) {
  Generations now = LoseDisk();
  now.own = Generation(1);
  Confirm(n2, now.own);
  cluster_[n1].OnGenerations(now);
  ExpectFailure("repair is complete", "node 3 has not durably confirmed");
}

TEST_F(ClaimsTest, ARejoinedReplicaKnowsTheFencesThatItWasTold) {
  Generations now = LoseDisk();
  now.own = Generation(1);
  Confirm(n2, now.own, {{n3, Generation(), 7}});
  Confirm(n3, now.own);
  cluster_[n1].OnGenerations(now);
  ExpectFailure("repair is complete", "a newer generation of node 3");
}

TEST_F(ClaimsTest, AReplicaThatCopiesElementsSaysThatItIsBehind) {
  for (const bool is_behind : {true, false}) {
    ExpectFine();
    cluster_[n1].is_behind = is_behind;
    Send(n1, n2, ElementsQuery());
  }
  ExpectFailure("repair is complete", "lacks nothing");
}

TEST_F(ClaimsTest, TheFastPathEndsWithTheLifeOfTheOwner) {
  Value own;
  own.id.proposer = n1;
  cluster_[n1].OnBallot("k", EntryId(1), {1, n1}, nullptr);
  cluster_[n1].OnBallot("k", EntryId(2), FastBallot(n1), &own);
  ExpectFine();
  cluster_[n1].RecordOpened({});
  cluster_[n1].OnBallot("k", EntryId(3), FastBallot(n1), &own);
  ExpectFailure("ballots are legal", "cannot know");
}

TEST_F(ClaimsTest, AUnanimousBallotBelongsToOneLife) {
  const Ballot ballot = UnanimousBallot(n1, {}, Incarnation(1));
  for (const uint64_t entry : {1, 2}) cluster_[n1].OnBallot("k", EntryId(entry), ballot, nullptr);
  ExpectFine();
  cluster_[n1].RecordOpened({});
  cluster_[n1].OnBallot("k", EntryId(3), ballot, nullptr);
  ExpectFailure("ballots are legal", "earlier incarnation");
}

TEST_F(ClaimsTest, AReplicaThatGetsAnObjectBackUsesHigherRounds) {
  cluster_[n1].OnBallot("k", EntryId(1), {5, n1}, nullptr);
  Change({n2, n3, n4});
  Change({n1, n2, n3, n4});
  cluster_[n1].OnBallot("k", EntryId(1), {2'000'000'001, n1}, nullptr);
  ExpectFine();
  cluster_[n1].OnBallot("k", EntryId(2), {5, n1}, nullptr);
  ExpectFailure("ballots are legal", "before it got the object");
}

TEST_F(ClaimsTest, AUnanimousVoteIsNotGivenUpForTheFastPath) {
  const Ballot unanimous = UnanimousBallot(n2, {}, Incarnation(1));
  cluster_[n1].OnState("k", EntryId(1), {unanimous, unanimous, nullptr});
  ExpectFine();
  cluster_[n1].OnState("k", EntryId(1), {FastBallot(n3), FastBallot(n3), nullptr});
  ExpectFailure("ballots are legal", "has voted at a unanimous ballot");
}

TEST_F(ClaimsTest, QuorumsBeforeAndAfterAChangeOverlap) {
  AllTellNode1ThatTheyVote();
  cluster_[n1].OnChangeProposed(Next({n1, n2, n3, n4}));
  ExpectFine();
  cluster_[n1].OnChangeProposed(Next({n1, n2, n3, n4, n5}));
  ExpectFailure("changes of members are safe", "no node in common");
}

TEST_F(ClaimsTest, AChangeWaitsForTheTakeoverOfTheOneBefore) {
  AllTellNode1ThatTheyVote();
  Change({n1, n2, n3, n4});
  for (const NodeId node : {n2, n3}) TellTakenOver(node);
  cluster_[n1].OnChangeProposed(Next({n2, n3, n4}));
  ExpectFailure("changes of members are safe", "no quorum has taken over");
}

TEST_F(ClaimsTest, ATakeoverHasTheEarlierEntriesOnItsDisk) {
  Learn(1);
  Change({n1, n2, n3, n4});
  Learn(2);
  for (const uint64_t held : {1, 0}) {
    ExpectFine();
    ledger_.Of("k").nodes[IndexOf(n4)].held_chosen = held;
    ClaimTakeover(n4);
  }
  ExpectFailure("changes of members are safe", "lacks entry 1 of k");
}

TEST_F(ClaimsTest, ATakeoverHasThePromiseOfAnEarlierQuorum) {
  for (const NodeId node : {n1, n2}) Answer(node, n3, 0, {{1, n2}, {}, nullptr});
  Change({n1, n2, n3, n4});
  ClaimTakeover(n4);
  ExpectFailure("changes of members are safe", "the promise of a quorum");
}

TEST_F(ClaimsTest, ADeletionWaitsForAQuorumThatHasTakenOver) {
  Change({n1, n2, n3, n4});
  Change({n2, n3, n4});
  for (const NodeId node : {n2, n3}) TellTakenOver(node);
  cluster_[n1].OnClosed();
  ExpectFine();
  Change({n2, n3, n4, n5});
  Change({n3, n4, n5});
  TellTakenOver(n3);
  cluster_[n2].OnLeftoverRemoved("k");
  ExpectFailure("changes of members are safe", "deletes k");
}

TEST_F(ClaimsTest, AConfigurationIsDurableBeforeItCounts) {
  cluster_[n1].OnMembers(Next({n1, n2, n3, n4}));
  ExpectFailure("durable before visible", "a configuration");
}

}  // namespace
}  // namespace paxosstore::sim
