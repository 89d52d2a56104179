#include "core/replica/repair/rejoining.h"

#include <gtest/gtest.h>

#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

struct RejoiningReplica : LoneReplica {
  using LoneReplica::LoneReplica;

  // The newest question to each of the others; they get the same one.
  RejoinQuery Asked() {
    const auto asked = network.Take<RejoinQuery>();
    const RejoinQuery& newest = asked.at(asked.size() - 1).second;
    EXPECT_EQ(asked.at(asked.size() - 2).second.round, newest.round);
    return newest;
  }
  // `from` knows this generation of the replica, and answers the question.
  void Answer(NodeId from, const RejoinQuery& query, uint32_t known, bool may_be_new = false) {
    RejoinReply reply;
    reply.round = query.round;
    reply.known = Generation(known);
    reply.may_be_new = may_be_new;
    rejoining.Receive(from, reply);
  }
  // n2 answers as generation `of_n2`. n3 remembers generation 1 of n2.
  void AnswerWithFence(const RejoinQuery& query, uint32_t of_n2, bool outdated = false) {
    RejoinReply reply{query.round, query.generation, Generation(of_n2)};
    reply.outdated = outdated;
    rejoining.Receive(n2, reply);
    reply = {query.round, query.generation, Generation()};
    reply.others = {{n2, Generation(1), 77}};
    rejoining.Receive(n3, reply);
  }
  RejoinReply ReplyTo(NodeId from, const RejoinQuery& query) {
    rejoining.Receive(from, query);
    return network.Take<RejoinReply>().at(0).second;
  }
  // Both others know this generation of the replica.
  void AnswerAll(const RejoinQuery& query, uint32_t known, bool may_be_new = false) {
    for (const NodeId node : {n2, n3}) Answer(node, query, known, may_be_new);
    Sync();
  }
  RejoinReply DurableReplyTo(const RejoinQuery& query) {
    rejoining.Receive(n2, query);
    Sync();
    return network.Take<RejoinReply>().at(0).second;
  }
  RejoinQuery BeginAndAsk() {
    rejoining.Begin();
    Sync();
    return Asked();
  }

  Heartbeats heartbeats{&core, &members};
  Rejoining rejoining{&core, &members, &objects, &heartbeats};
};

const LoneOptions kLostDisk{.shard = {}, .empty_disk = true, .nodes = 3};

TEST(Rejoining, ALostDiskVotesAgainOnceAllOthersKnowOfIt) {
  RejoiningReplica replica(kLostDisk);
  RejoinQuery query = replica.BeginAndAsk();
  EXPECT_EQ(query.generation, Generation()) << "nothing to announce before it is known which";
  EXPECT_FALSE(replica.members.generations->knows_all);
  replica.Answer(n2, query, 0);
  replica.Answer(n3, query, 3);  // it has been lost before

  query = replica.Asked();
  EXPECT_EQ(query.generation, Generation(5));
  replica.Answer(n2, query, 5);
  EXPECT_EQ(replica.rejoining.Awaited(), std::vector<NodeId>{n3});
  replica.Sync();
  EXPECT_TRUE(replica.members.generations.rejoining()) << "n3 may still believe what was forgotten";
  replica.Answer(n3, query, 5);
  EXPECT_TRUE(replica.members.generations.rejoining()) << "this is not durable yet";
  EXPECT_EQ(replica.told_voting, 0);

  replica.Sync();
  EXPECT_FALSE(replica.members.generations.rejoining());
  EXPECT_EQ(replica.told_voting, 1);
  const Generations& written = replica.store().generations();
  EXPECT_EQ(written.own, Generation(5));
  EXPECT_TRUE(written.announced);
  EXPECT_FALSE(written.knows_all) << "what it may have voted on is still to be recovered";
  EXPECT_EQ(replica.network.Take<Heartbeat>().size(), 2u) << "the others learn that it votes";
}

TEST(Rejoining, AnAnswerCountsForItsOwnQuestionOnly) {
  RejoiningReplica replica(kLostDisk);
  const RejoinQuery first = replica.BeginAndAsk();
  replica.Answer(n2, first, 0);
  replica.Answer(n3, first, 0);
  const RejoinQuery second = replica.Asked();
  replica.Answer(n2, second, 2);
  replica.Answer(n3, first, 2);
  replica.Sync();
  EXPECT_TRUE(replica.members.generations.rejoining());
  replica.Answer(n3, second, 2);
  replica.Sync();
  EXPECT_FALSE(replica.members.generations.rejoining());
}

TEST(Rejoining, AsksAgainUntilAllAnswer) {
  RejoiningReplica replica(kLostDisk);
  const RejoinQuery first = replica.BeginAndAsk();
  replica.Run(replica.core.options.resend_after);
  EXPECT_NE(replica.Asked().round, first.round);
  replica.Run(Seconds(60));
  const size_t asked = replica.network.Take<RejoinQuery>().size();
  EXPECT_GE(asked, 2u * 19) << "every three seconds in the end";
  EXPECT_LE(asked, 2u * 30) << "slow links are not flooded";
}

TEST(Rejoining, ANewClusterBeginsOnlyWhereAllDisksWereEmpty) {
  RejoiningReplica is_new(kLostDisk);
  RejoinQuery query = is_new.BeginAndAsk();
  is_new.Answer(n2, query, 0, /*may_be_new=*/true);
  EXPECT_TRUE(is_new.members.generations.rejoining());
  is_new.Answer(n3, query, 0, /*may_be_new=*/true);
  is_new.Sync();
  EXPECT_EQ(is_new.told_voting, 1);
  EXPECT_EQ(is_new.store().generations().own, Generation());
  EXPECT_TRUE(is_new.store().generations().knows_all) << "nobody has ever voted";

  RejoiningReplica was_lost(kLostDisk);
  query = was_lost.BeginAndAsk();
  was_lost.Answer(n2, query, 0, /*may_be_new=*/true);
  was_lost.Answer(n3, query, 0, /*may_be_new=*/false);
  was_lost.Sync();
  EXPECT_TRUE(was_lost.members.generations.rejoining());
  EXPECT_EQ(was_lost.Asked().generation, Generation(2));
}

TEST(Rejoining, WhatIsLostMeanwhileIsAnnouncedAsWell) {
  RejoiningReplica replica(kLostDisk);
  RejoinQuery query = replica.BeginAndAsk();
  replica.Answer(n2, query, 0);
  replica.Answer(n3, query, 0);
  query = replica.Asked();
  replica.rejoining.Begin();  // something more is gone
  replica.Answer(n2, query, 2);
  replica.Answer(n3, query, 2);
  replica.Sync();
  EXPECT_TRUE(replica.members.generations.rejoining());
  EXPECT_EQ(replica.told_voting, 0);
  query = replica.Asked();
  replica.Answer(n2, query, 2);
  replica.Answer(n3, query, 2);
  replica.Sync();
  EXPECT_EQ(replica.Asked().generation, Generation(3));
}

TEST(Rejoining, AloneThereIsNobodyWhoRemembers) {
  RejoiningReplica replica({.shard = {}, .empty_disk = false, .nodes = 1});
  replica.rejoining.Begin();
  replica.Sync();
  ASSERT_TRUE(replica.failure.has_value());
  EXPECT_TRUE(absl::IsDataLoss(*replica.failure));
}

// --- stale processes

TEST(Rejoining, OneAnswerThatRemembersFencesAReplacedMachine) {
  RejoiningReplica replica(kLostDisk);
  replica.AnswerWithFence(replica.BeginAndAsk(), /*of_n2=*/0);
  EXPECT_TRUE(replica.rejoining.Disregards(n2, Message(ReadReply{})));
  const RejoinQuery query = replica.network.Take<RejoinQuery>().at(0).second;
  EXPECT_EQ(query.known, Generation(1)) << "the old machine is told";
  EXPECT_EQ(query.known_upto, 77u);
  replica.AnswerWithFence(query, /*of_n2=*/1);
  replica.Sync();
  EXPECT_EQ(replica.told_voting, 1);
  EXPECT_EQ(replica.store().generations().Of(n2), Generation(1));
  EXPECT_EQ(replica.store().generations().LogOf(n2), 77u);
}

TEST(Rejoining, TheAnswerOfAReplacedMachineDoesNotCount) {
  // The old machine speaks as what it was, or it rejoins too and speaks as what the asker knows.
  for (const bool rejoins : {false, true}) {
    RejoiningReplica replica(kLostDisk);
    RejoinQuery query = replica.BeginAndAsk();
    for (int round = 0; round < 4; ++round) {
      replica.AnswerWithFence(query, /*of_n2=*/rejoins ? 1 : 0, /*outdated=*/rejoins);
      replica.Run(replica.core.options.request_timeout);
      ASSERT_EQ(replica.told_voting, 0) << "the real n2 still believes the forgotten votes";
      query = replica.Asked();
    }
    replica.AnswerWithFence(query, /*of_n2=*/0);
    EXPECT_EQ(replica.rejoining.Awaited(), std::vector<NodeId>{n2});
    replica.AnswerWithFence(query, /*of_n2=*/1);
    replica.Sync();
    EXPECT_EQ(replica.told_voting, 1);
  }
}

TEST(Rejoining, AReplacedMachineThatRepairsAnObjectStops) {
  RejoiningReplica replica;
  replica.Answer(n2, replica.BeginAndAsk(), 1);
  replica.Sync();
  ASSERT_TRUE(replica.failure.has_value());
  EXPECT_TRUE(absl::IsAborted(*replica.failure));
  EXPECT_EQ(replica.members.spoken_as.at(n2), Generation());
}

TEST(Rejoining, ARepairThatARestartInterruptsIsNotTakenForAReplacement) {
  RejoiningReplica before;
  const RejoinQuery query = before.BeginAndAsk();
  before.Answer(n2, query, 0);
  before.Answer(n3, query, 0);
  EXPECT_TRUE(before.network.TakeAll().empty()) << "the new generation is not durable yet";
  before.Sync();
  EXPECT_EQ(before.Asked().generation, Generation(1));

  RejoiningReplica after;
  GenerationTrackerPeer{after.members.generations}.state() = before.store().generations();
  after.AnswerAll(after.BeginAndAsk(), 1);
  EXPECT_FALSE(after.failure.has_value());
  after.AnswerAll(after.Asked(), 1);
  EXPECT_EQ(after.told_voting, 0) << "it may have lost votes of generation 1 too";
  after.AnswerAll(after.Asked(), 1);
  after.AnswerAll(after.Asked(), 2);
  EXPECT_EQ(after.told_voting, 1);
}

TEST(Rejoining, AMachineThatWasReplacedWhileItRefilledStops) {
  RejoiningReplica replica(kLostDisk);
  replica.AnswerAll(replica.BeginAndAsk(), 0);
  replica.AnswerAll(replica.Asked(), 2);
  replica.Answer(n2, replica.BeginAndAsk(), 4);
  replica.Sync();
  EXPECT_TRUE(replica.failure.has_value());
  EXPECT_EQ(replica.members.spoken_as.at(n2), Generation(2));
}

TEST(Rejoining, AnOldCopyThatRepairsAnObjectStops) {
  RejoiningReplica replica, peer;
  peer.members.generations.LearnLogLength(n2, 1000);
  replica.rejoining.Receive(n2, peer.ReplyTo(n2, replica.BeginAndAsk()));
  replica.Sync();
  EXPECT_TRUE(replica.failure.has_value());
}

TEST(Rejoining, AGenerationIsGrantedToOneDisk) {
  RejoiningReplica replica;
  const auto grants = [&](uint32_t generation, uint64_t process) {
    return !replica.DurableReplyTo({.generation = Generation(generation), .process = process})
                .refused;
  };
  EXPECT_FALSE(grants(1, 7)) << "it is reserved for the disk of generation 0";
  EXPECT_TRUE(grants(2, 7));
  EXPECT_FALSE(grants(2, 9));
  EXPECT_TRUE(grants(2, 7)) << "the query may be repeated";
  EXPECT_FALSE(grants(3, 9));
  EXPECT_TRUE(grants(3, 0)) << "the disk of generation 2 repairs an object";
}

TEST(Rejoining, AGenerationThatMayBelongToAnotherDiskIsGivenUp) {
  // The peer refuses it, or has lost its own disk since its first reply.
  for (const bool refused : {true, false}) {
    RejoiningReplica replica(kLostDisk);
    replica.AnswerAll(replica.BeginAndAsk(), 0);
    const RejoinQuery query = replica.Asked();
    RejoinReply reply{query.round, Generation(2), Generation()};
    reply.refused = refused;
    reply.process = refused ? 0 : 7;
    replica.rejoining.Receive(n2, reply);
    replica.Answer(n3, query, 2);
    EXPECT_EQ(replica.Asked().generation, Generation(4));
  }
}

TEST(Rejoining, OnlyTheFirstEmptyDiskOfANodeMayBootstrap) {
  RejoiningReplica replica(kLostDisk);
  replica.BeginAndAsk();
  EXPECT_TRUE(replica.DurableReplyTo({1, Generation(), /*blank=*/6}).may_be_new);
  EXPECT_TRUE(replica.store().generations().MayBeNew(n2, 6));
  EXPECT_FALSE(replica.DurableReplyTo({2, Generation(), /*blank=*/10}).may_be_new);
}

TEST(Rejoining, AnEmptyDiskThatWasReplacedDoesNotBootstrap) {
  RejoiningReplica replica(kLostDisk);
  replica.AnswerAll(replica.BeginAndAsk(), 2, /*may_be_new=*/true);
  EXPECT_FALSE(replica.members.generations->knows_all);
  EXPECT_EQ(replica.Asked().generation, Generation(4));
}

TEST(Rejoining, ANewDiskIsNotJudgedByTheLogOfOneThatWasNeverMet) {
  RejoiningReplica replica(kLostDisk);
  replica.BeginAndAsk();
  Heartbeat beat = Healthy();
  beat.log_upto = 5;
  replica.heartbeats.Receive(n2, Generation(), beat);
  const RejoinReply reply = replica.DurableReplyTo({1, Generation(), /*blank=*/6});
  EXPECT_TRUE(reply.may_be_new);
  EXPECT_EQ(reply.known_upto, 0u);
}

TEST(Rejoining, WhoIsAskedAsANewerGenerationStopsWithoutAnAnswer) {
  RejoiningReplica replica;
  replica.rejoining.Receive(n2, RejoinQuery{7, Generation(), 0, /*known=*/Generation(1)});
  replica.Sync();
  ASSERT_TRUE(replica.failure.has_value());
  EXPECT_TRUE(absl::IsAborted(*replica.failure));
  EXPECT_TRUE(replica.network.TakeAll().empty());
}

TEST(Rejoining, TwoThatRejoinDoNotWaitForEachOther) {
  RejoiningReplica replica(kLostDisk);
  const RejoinQuery of_n2{7, Generation(), 0, /*known=*/Generation(1)};
  replica.AnswerWithFence(replica.BeginAndAsk(), /*of_n2=*/1, /*outdated=*/true);
  const RejoinQuery query = replica.Asked();
  EXPECT_TRUE(replica.ReplyTo(n2, of_n2).outdated);
  replica.AnswerWithFence(query, /*of_n2=*/1, /*outdated=*/true);
  EXPECT_TRUE(replica.members.generations.rejoining());
  EXPECT_FALSE(replica.ReplyTo(n2, of_n2).outdated) << "all have confirmed its generation";
}

TEST(Rejoining, ALostDiskTakesTheDataFormatOfTheOthers) {
  RejoiningReplica other, replica(kLostDisk);
  replica.data_format = storage::kOldestDataFormat;
  replica.rejoining.Receive(n2, other.ReplyTo(n2, replica.BeginAndAsk()));
  EXPECT_EQ(replica.data_format, storage::kDataFormat);
}

// --- the other side

// n2 has accepted this at the first entry of "k".
PaxosMessage Accepted(Ballot ballot) {
  PaxosMessage message;
  message.object = "k";
  message.entry = EntryId(1);
  message.state = {ballot, ballot, storage::MakeValue(1, "v")};
  return message;
}

TEST(Rejoining, WhatAnEarlierGenerationSaidIsDiscardedBeforeTheAnswer) {
  RejoiningReplica replica;
  replica.Hear(n2, Accepted({1, n3}));
  const Object& object = *replica.objects.Find("k");
  EXPECT_FALSE(object.log().pending().view(1).accepted.IsNone());

  replica.network.TakeAll();
  replica.rejoining.Receive(n2, RejoinQuery{7, Generation(1), 0});
  EXPECT_TRUE(object.log().pending().view(1).accepted.IsNone());
  EXPECT_TRUE(replica.network.TakeAll().empty()) << "not durable yet";
  replica.Sync();
  const auto replies = replica.network.Take<RejoinReply>();
  ASSERT_EQ(replies.size(), 1u);
  EXPECT_EQ(replies[0].first, n2);
  EXPECT_EQ(replies[0].second.round, 7u);
  EXPECT_EQ(replies[0].second.known, Generation(1));
  EXPECT_EQ(replica.store().generations().Of(n2), Generation(1));
}

TEST(Rejoining, LateMessagesOfAnEarlierGenerationAreDisregarded) {
  RejoiningReplica replica;
  Message message(Accepted({1, n3}));
  EXPECT_FALSE(replica.rejoining.Disregards(n2, message));
  replica.rejoining.Receive(n2, RejoinQuery{7, Generation(1), 0});
  EXPECT_TRUE(replica.rejoining.Disregards(n2, message));
  EXPECT_FALSE(replica.rejoining.Disregards(n3, message)) << "n3 has lost nothing";
  message.generation = Generation(1);
  EXPECT_FALSE(replica.rejoining.Disregards(n2, message));
  EXPECT_FALSE(replica.rejoining.Disregards(n2, Message(RejoinQuery{}))) << "it may be lost again";
}

TEST(Rejoining, WhoAsksWithAnOldGenerationLearnsTheNewestOne) {
  RejoiningReplica replica;
  GenerationTrackerPeer{replica.members.generations}.state().Begin(n2, Generation(3));
  replica.rejoining.Receive(n2, RejoinQuery{8, Generation(2), 0});
  const auto replies = replica.network.Take<RejoinReply>();
  ASSERT_EQ(replies.size(), 1u);
  EXPECT_EQ(replies[0].second.known, Generation(3));
  EXPECT_EQ(replica.members.generations->Of(n2), Generation(3));
}

}  // namespace
}  // namespace paxosstore
