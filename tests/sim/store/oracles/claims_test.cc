// Each test tells the oracles of claims.h a true claim, and then the same claim when it is false.
#include "sim/store/oracles/claims.h"

#include <gtest/gtest.h>

#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/oracles/durable_before_visible.h"

namespace paxosstore::sim {
namespace {

struct PlayedReplica final : ReplicaFacts {
  std::optional<Generations> StoredGenerations() const override { return stored; }
  uint64_t StoredLogEnd() const override { return 10; }
  bool DiskIsSound() const override { return true; }
  bool DiskHasLied() const override { return has_lied; }
  bool ReportsMissingData() const override { return is_behind; }

  Generations stored;
  bool has_lied = false;
  bool is_behind = false;
};

// Nodes 1 to 3 are the initial members, and nodes 4 and 5 may be added.
class ClaimsTest : public testing::Test {
 protected:
  static constexpr NodeId n1{1}, n2{2}, n3{3}, n4{4}, n5{5};

  ClaimsTest() {
    for (const NodeId node : {n1, n2, n3, n4, n5}) {
      claims_.Attach(node, &replicas_[IndexOf(node)]);
      claims_.OnOpened(node, {});
    }
    ledger_.Of("k");
  }

  template <typename Body>
  void Send(NodeId from, NodeId to, Body body) {
    Message message(std::move(body));
    message.configuration = newest_.id;
    claims_.OnSend(from, to, message);
  }
  void Answer(NodeId from, NodeId to, uint64_t version, SentState pending = {}) {
    Send(from, to, ReadReply{"k", 0, EntryId(version), std::move(pending), false, std::nullopt});
  }
  void EndList(NodeId from, NodeId to) { Send(from, to, ListReply{0, {}, /*finished=*/true, ""}); }
  void Learn(uint64_t entry) { claims_.OnChosen(n2, "k", EntryId(entry), Value()); }

  // Node 1 starts without its votes. Returns what its store then holds.
  Generations LoseDisk() {
    Generations lost;
    lost.announced = lost.knows_all = false;
    claims_.OnOpened(n1, lost);
    LogState state;
    state.recovering = true;
    claims_.OnRecovered(n1, "k", state, EntryId());
    return lost;
  }
  void Confirm(NodeId from, Generation generation,
               std::vector<RejoinReply::Remembered> others = {}) {
    replicas_[IndexOf(from)].stored.Begin(n1, generation);
    RejoinReply reply;
    reply.known = generation;
    reply.others = std::move(others);
    Send(from, n1, reply);
  }
  Generations LoseDiskAndRejoin() {
    Generations now = LoseDisk();
    now.own = generation_ = generation_.Next();
    for (const NodeId node : {n2, n3}) Confirm(node, now.own);
    claims_.OnGenerations(n1, now);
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
      replicas_[IndexOf(node)].stored.configuration = newest_;
      ledger_.Of("k").members.Note(node, newest_, "k");
      claims_.OnMembers(node, newest_);
    }
  }
  void TellTakenOver(NodeId node) {
    replicas_[IndexOf(node)].stored.taken_over = newest_.id;
    Send(node, n1, MembersNotice{newest_, /*taken_over=*/true});
  }
  void ClaimTakeover(NodeId node) {
    claims_.OnOpened(node, {});
    claims_.OnMembers(node, newest_);
    for (const NodeId other : {n1, n2}) EndList(other, node);
    Generations now;
    now.taken_over = newest_.id;
    claims_.OnGenerations(node, now);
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

  Judge judge_{[] { return Moment(); }};
  const Placement placement_{Placement::Nodes{n1, n2, n3}, 1};
  Ledger ledger_{5, [](std::string_view) {
                   MembersTrack initial_members;
                   initial_members.Add({n1, n2, n3}, {});
                   return initial_members;
                 }};
  std::array<PlayedReplica, 5> replicas_;
  Claims claims_{&judge_, &ledger_, &placement_, ShardId()};
  Configuration newest_;
  Generation generation_;
};

TEST_F(ClaimsTest, AnAnswerFromBeforeAReadDoesNotConfirmIt) {
  claims_.OnReadBegun(n1, "k", 1);
  Answer(n2, n1, 0);
  claims_.OnReadEnded(n1, "k", EntryId());
  ExpectFine();
  claims_.OnReadBegun(n1, "k", 2);
  claims_.OnReadEnded(n1, "k", EntryId());
  ExpectFailure(ReadQuorum::kName, "only 1 replicas");
}

TEST_F(ClaimsTest, AnAnswerWithAPendingValueDoesNotConfirmARead) {
  claims_.OnReadBegun(n1, "k", 1);
  Answer(n2, n1, 0, {{1, n2}, {1, n2}, nullptr});
  claims_.OnReadEnded(n1, "k", EntryId());
  ExpectFailure(ReadQuorum::kName, "only 1 replicas");
}

TEST_F(ClaimsTest, AReadMayMissOnlyEntriesThatWereLearntAfterItBegan) {
  for (const uint64_t round : {1, 2}) {
    ExpectFine();
    claims_.OnReadBegun(n1, "k", round);
    Answer(n3, n1, 0);
    Learn(1);
    claims_.OnReadEnded(n1, "k", EntryId());
  }
  ExpectFailure(ReadQuorum::kName, "entry 1 was known");
}

TEST_F(ClaimsTest, TheNumberOfAReadIsNotUsedAgainAfterARestart) {
  claims_.OnReadBegun(n1, "k", 1);
  claims_.OnOpened(n1, {});
  claims_.OnReadBegun(n1, "k", 1);
  ExpectFailure(ReadQuorum::kName, "the number 1");
}

TEST_F(ClaimsTest, ReadsShareANumberOnlyUntilAQueryWithItIsSent) {
  claims_.OnReadBegun(n1, "k", 1);
  claims_.OnReadBegun(n1, "l", 2);
  claims_.OnReadBegun(n1, "m", 1);
  ExpectFine();
  Send(n1, n2, ReadQuery{"k", 1, EntryId()});
  claims_.OnReadBegun(n1, "n", 1);
  ExpectFailure(ReadQuorum::kName, "the number 1");
}

TEST_F(ClaimsTest, UnchangedIsFalseAfterAPromise) {
  Answer(n2, n1, 0, {{1, n2}, {}, nullptr});
  Answer(n2, n1, 1);
  ExpectFine();
  Send(n2, n1, UnchangedBundle{{ReadQuery{"k", 1, EntryId()}}});
  ExpectFailure(VotesRemembered::kName, "but has shown m=1.2");
}

TEST_F(ClaimsTest, NothingIsJudgedAfterADiskHasLied) {
  Answer(n2, n1, 0, {{1, n2}, {}, nullptr});
  replicas_[IndexOf(n2)].has_lied = true;
  Answer(n2, n1, 0);
  ExpectFine();
}

TEST_F(ClaimsTest, UnchangedIsFalseBeforeALostReplicaHasRejoined) {
  LoseDisk();
  Answer(n1, n2, 0);
  ExpectFailure(VotesRemembered::kName, "has not rejoined");
}

TEST_F(ClaimsTest, ARecoveredReplicaRepeatsThePromisesOfTheOthers) {
  Answer(n2, n3, 0, {{1, n2}, {}, nullptr});
  LoseDiskAndRejoin();
  Answer(n1, n2, 0, {{1, n2}, {}, nullptr});
  ExpectFine();
  LoseDiskAndRejoin();
  Answer(n1, n2, 0);
  ExpectFailure(VotesRemembered::kName, "node 2 had shown m=1.2");
}

TEST_F(ClaimsTest, AnInventoryEndsOnlyWhenItsObjectsAreDurable) {
  Answer(n2, n3, 0, {{1, n2}, {}, nullptr});
  for (const bool is_durable : {true, false}) {
    ExpectFine();
    Generations now = LoseDiskAndRejoin();
    for (const NodeId node : {n2, n3}) EndList(node, n1);
    ledger_.Of("k").nodes[IndexOf(n1)].recorded = is_durable;
    now.knows_all = true;
    claims_.OnGenerations(n1, now);
  }
  ExpectFailure(VotesRemembered::kName, "has lost its votes on k");
}

TEST_F(ClaimsTest, AnInventoryNeedsTheListsOfAQuorum) {
  Generations now = LoseDiskAndRejoin();
  EndList(n2, n1);
  now.knows_all = true;
  claims_.OnGenerations(n1, now);
  ExpectFailure(CompleteRepair::kName, "no quorum has listed");
}

TEST_F(ClaimsTest, RejoiningNeedsAllNeighbours) {
  Generations now = LoseDisk();
  now.own = Generation(1);
  Confirm(n2, now.own);
  claims_.OnGenerations(n1, now);
  ExpectFailure(CompleteRepair::kName, "node 3 has not durably confirmed");
}

TEST_F(ClaimsTest, ARejoinedReplicaKnowsTheFencesThatItWasTold) {
  Generations now = LoseDisk();
  now.own = Generation(1);
  Confirm(n2, now.own, {{n3, Generation(), 7}});
  Confirm(n3, now.own);
  claims_.OnGenerations(n1, now);
  ExpectFailure(CompleteRepair::kName, "a newer generation of node 3");
}

TEST_F(ClaimsTest, AReplicaThatCopiesElementsSaysThatItIsBehind) {
  for (const bool is_behind : {true, false}) {
    ExpectFine();
    replicas_[IndexOf(n1)].is_behind = is_behind;
    Send(n1, n2, ElementsQuery());
  }
  ExpectFailure(CompleteRepair::kName, "lacks nothing");
}

TEST_F(ClaimsTest, TheFastPathEndsWithTheLifeOfTheOwner) {
  Value own;
  own.id.proposer = n1;
  claims_.OnBallot(n1, "k", EntryId(1), {1, n1}, nullptr);
  claims_.OnBallot(n1, "k", EntryId(2), FastBallot(n1), &own);
  ExpectFine();
  claims_.OnOpened(n1, {});
  claims_.OnBallot(n1, "k", EntryId(3), FastBallot(n1), &own);
  ExpectFailure(LegalBallots::kName, "cannot know");
}

TEST_F(ClaimsTest, AUnanimousBallotBelongsToOneLife) {
  const Ballot ballot = UnanimousBallot(n1, {}, Incarnation(1));
  for (const uint64_t entry : {1, 2}) claims_.OnBallot(n1, "k", EntryId(entry), ballot, nullptr);
  ExpectFine();
  claims_.OnOpened(n1, {});
  claims_.OnBallot(n1, "k", EntryId(3), ballot, nullptr);
  ExpectFailure(LegalBallots::kName, "earlier incarnation");
}

TEST_F(ClaimsTest, AReplicaThatGetsAnObjectBackUsesHigherRounds) {
  claims_.OnBallot(n1, "k", EntryId(1), {5, n1}, nullptr);
  Change({n2, n3, n4});
  Change({n1, n2, n3, n4});
  claims_.OnBallot(n1, "k", EntryId(1), {6, n1}, nullptr);
  ExpectFine();
  claims_.OnBallot(n1, "k", EntryId(2), {5, n1}, nullptr);
  ExpectFailure(LegalBallots::kName, "before it got the object");
}

TEST_F(ClaimsTest, AUnanimousVoteIsNotGivenUpForTheFastPath) {
  const Ballot unanimous = UnanimousBallot(n2, {}, Incarnation(1));
  claims_.OnState(n1, "k", EntryId(1), {unanimous, unanimous, nullptr});
  ExpectFine();
  claims_.OnState(n1, "k", EntryId(1), {FastBallot(n3), FastBallot(n3), nullptr});
  ExpectFailure(LegalBallots::kName, "has voted at a unanimous ballot");
}

TEST_F(ClaimsTest, QuorumsBeforeAndAfterAChangeOverlap) {
  AllTellNode1ThatTheyVote();
  claims_.OnChangeProposed(n1, Next({n1, n2, n3, n4}));
  ExpectFine();
  claims_.OnChangeProposed(n1, Next({n1, n2, n3, n4, n5}));
  ExpectFailure(SafeChanges::kName, "no node in common");
}

TEST_F(ClaimsTest, AChangeWaitsForTheTakeoverOfTheOneBefore) {
  AllTellNode1ThatTheyVote();
  Change({n1, n2, n3, n4});
  for (const NodeId node : {n2, n3}) TellTakenOver(node);
  claims_.OnChangeProposed(n1, Next({n2, n3, n4}));
  ExpectFailure(SafeChanges::kName, "no quorum has taken over");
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
  ExpectFailure(SafeChanges::kName, "lacks entry 1 of k");
}

TEST_F(ClaimsTest, ATakeoverHasThePromiseOfAnEarlierQuorum) {
  for (const NodeId node : {n1, n2}) Answer(node, n3, 0, {{1, n2}, {}, nullptr});
  Change({n1, n2, n3, n4});
  ClaimTakeover(n4);
  ExpectFailure(SafeChanges::kName, "the promise of a quorum");
}

TEST_F(ClaimsTest, ADeletionWaitsForAQuorumThatHasTakenOver) {
  Change({n1, n2, n3, n4});
  Change({n2, n3, n4});
  for (const NodeId node : {n2, n3}) TellTakenOver(node);
  claims_.OnClosed(n1);
  ExpectFine();
  Change({n2, n3, n4, n5});
  Change({n3, n4, n5});
  TellTakenOver(n3);
  claims_.OnLeftoverRemoved(n2, "k");
  ExpectFailure(SafeChanges::kName, "deletes k");
}

TEST_F(ClaimsTest, AConfigurationIsDurableBeforeItCounts) {
  claims_.OnMembers(n1, Next({n1, n2, n3, n4}));
  ExpectFailure(DurableBeforeVisible::kName, "a configuration");
}

}  // namespace
}  // namespace paxosstore::sim
