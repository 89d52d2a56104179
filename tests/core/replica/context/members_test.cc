#include "core/replica/context/members.h"

#include <gtest/gtest.h>

#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

Heartbeat WithoutRoom() {
  Heartbeat beat = Healthy();
  beat.has_room = false;
  return beat;
}

TEST(Members, SilentIsWhoHasOwedAnAnswerForLong) {
  LoneReplica replica;
  Members& members = replica.members;
  members.health.detector.ExpectAnswer(n2, replica.core.Now());
  replica.Run(PeerHealth::kAnswerTimeMost);
  EXPECT_TRUE(members.health.Silent(replica.group()).none()) << "an answer may take so long";
  members.health.detector.ExpectAnswer(
      n2, replica.core.Now());  // another question does not give it more time for the first
  members.health.detector.ExpectAnswer(n3, replica.core.Now());
  replica.Run(Nanoseconds(1));
  EXPECT_EQ(members.health.Silent(replica.group()), ReplicaSet(0b010));
  members.health.detector.OnMessage(n2, replica.core.Now());
  members.health.detector.OnAnswer(n2, /*id=*/1, replica.core.Now());
  EXPECT_TRUE(members.health.Silent(replica.group()).none());
}

TEST(Members, WhoTalksButDoesNotAnswerIsNotAskedUntilItsNextHeartbeat) {
  LoneReplica replica;
  Members& members = replica.members;
  members.health.detector.ExpectAnswer(n2, replica.core.Now());
  replica.Run(PeerHealth::kAnswerTimeMost * 2);
  members.health.detector.OnMessage(n2, replica.core.Now());
  EXPECT_EQ(members.health.Silent(replica.group()), ReplicaSet(0b010));
  members.Receive(n2, Generation(), Healthy());
  EXPECT_TRUE(members.health.Silent(replica.group()).none());
}

// Node 2 answers 50 read queries, and sends some other message before each answer.
void AnswerQueries(LoneReplica& replica, Duration other_message_after, Duration answer_after) {
  for (uint64_t round = 1; round <= 50; ++round) {
    replica.members.health.detector.ExpectAnswer(n2, replica.core.Now());
    replica.members.health.detector.OnQuery(n2, round, replica.core.Now());
    replica.Run(other_message_after);
    replica.members.health.detector.OnMessage(n2, replica.core.Now());
    replica.Run(answer_after - other_message_after);
    replica.members.health.detector.OnAnswer(n2, round, replica.core.Now());
  }
}

TEST(Members, WhoAnswersFastIsSilentSoon) {
  LoneReplica replica;
  Members& members = replica.members;
  AnswerQueries(replica, /*other_message_after=*/Microseconds(200), Microseconds(200));
  members.health.detector.ExpectAnswer(n2, replica.core.Now());
  replica.Run(Milliseconds(1));
  EXPECT_EQ(members.health.Silent(replica.group()), ReplicaSet(0b010));
  EXPECT_EQ(members.health.AnswerTime(replica.group()), PeerHealth::kAnswerTimeMost)
      << "the third has never answered";
}

TEST(Members, AMessageThatIsNoAnswerDoesNotShortenTheTimeOut) {
  LoneReplica replica;
  Members& members = replica.members;
  AnswerQueries(replica, /*other_message_after=*/Microseconds(100), Milliseconds(2));
  members.health.detector.ExpectAnswer(n2, replica.core.Now());
  replica.Run(Milliseconds(2));
  EXPECT_FALSE(members.health.IsSilent(n2));
  replica.Run(Microseconds(100));
  EXPECT_TRUE(members.health.IsSilent(n2));
}

TEST(Members, TheRoundTripIsThatToTheNearestMajorityThatAnswers) {
  LoneReplica replica;
  Members& members = replica.members;
  uint64_t round = 0;
  const auto answers = [&](NodeId node, Duration after) {
    members.health.detector.OnQuery(node, ++round, replica.core.Now());
    replica.Run(after);
    members.health.detector.OnAnswer(node, round, replica.core.Now());
    return members.health.RoundTrip(replica.group());
  };
  EXPECT_EQ(answers(n2, Milliseconds(30)), Duration()) << "once may be a pause";
  EXPECT_EQ(answers(n2, Milliseconds(40)), Milliseconds(30));
  answers(n3, Milliseconds(2));
  EXPECT_EQ(answers(n3, Milliseconds(50)), Milliseconds(2));
  members.health.detector.OnQuery(n3, ++round, replica.core.Now());
  replica.Run(replica.core.options.resend_after * 2);
  EXPECT_EQ(members.health.RoundTrip(replica.group()), Milliseconds(30)) << "n3 answers no more";
}

TEST(Members, BehindManyQuestionsNoAnswerIsLateThatTakesAsLongAsAllDo) {
  LoneReplica replica;
  Members& members = replica.members;
  uint64_t round = 0;
  const auto ask = [&](int questions) {
    members.health.detector.ExpectAnswer(n2, replica.core.Now());
    for (int i = 0; i < questions; ++i)
      members.health.detector.OnQuery(n2, ++round, replica.core.Now());
  };
  for (int i = 0; i < 2; ++i) {
    ask(1);
    replica.Run(Milliseconds(20));
    members.health.detector.OnMessage(n2, replica.core.Now());
    members.health.detector.OnAnswer(n2, round, replica.core.Now());
  }
  round += 1000;  // of other questions, long answered
  ask(3);
  replica.Run(Milliseconds(15));
  EXPECT_EQ(members.health.Silent(replica.group()), ReplicaSet(0b010))
      << "asking another costs little";
  EXPECT_EQ(members.health.AnswerTime(replica.group()), PeerHealth::kAnswerTimeMost);
  ask(100);
  members.health.detector.OnQuery(n2, 1, replica.core.Now());  // an old one again
  EXPECT_TRUE(members.health.Silent(replica.group()).none());
  EXPECT_EQ(members.health.AnswerTime(replica.group()), Milliseconds(40));
  replica.Run(Milliseconds(26));
  EXPECT_EQ(members.health.Silent(replica.group()), ReplicaSet(0b010));
}

TEST(Members, SilentIsWhoIsNotConnected) {
  LoneReplica replica;
  replica.network.unconnected = n3;
  EXPECT_EQ(replica.members.health.Silent(replica.group()), ReplicaSet(0b100));
}

TEST(Members, SilentIsWhoHasForgottenItsVotes) {
  LoneReplica replica;
  Heartbeat emptied = Healthy();
  emptied.votes = false;
  replica.members.Receive(n3, Generation(), emptied);
  EXPECT_EQ(replica.members.health.Silent(replica.group()), ReplicaSet(0b100));
  replica.members.Receive(n3, Generation(), Healthy());
  EXPECT_TRUE(replica.members.health.Silent(replica.group()).none());
}

TEST(Members, AreHeardUntilFiveHeartbeatsAreMissing) {
  LoneReplica replica;
  const Duration every = replica.core.options.heartbeat_every;
  replica.Run(every * 3);
  replica.members.Receive(n2, Generation(), Healthy());
  replica.Run(every * 4);
  EXPECT_TRUE(replica.members.health.ReceivesFrom(n2));
  EXPECT_FALSE(replica.members.health.ReceivesFrom(n3)) << "not heard since the start";
  replica.Run(every);
  EXPECT_FALSE(replica.members.health.ReceivesFrom(n2));
}

TEST(Members, VotersAreThoseThatHearUsAndWhoseLossesAreKnown) {
  LoneReplica replica;
  Members& members = replica.members;
  EXPECT_TRUE(members.Receive(n2, Generation(), Healthy()));
  EXPECT_TRUE(members.Receive(n3, Generation(), Healthy()));
  EXPECT_EQ(members.health.Voters(replica.group()).count(), 3u);
  replica.Run(Seconds(4));
  members.Receive(n2, Generation(), Healthy());
  replica.Run(Seconds(4));
  EXPECT_EQ(members.health.Voters(replica.group()).count(), 2u) << "n3 is gone";
  members.Receive(n3, Generation(), Healthy());

  Heartbeat deaf = Healthy();
  deaf.hears = false;
  members.Receive(n3, Generation(), deaf);
  EXPECT_EQ(members.health.Voters(replica.group()).count(), 2u);

  GenerationTrackerPeer{members.generations}.state().Begin(n2, Generation(1));
  EXPECT_FALSE(members.Receive(n2, Generation(), Healthy())) << "of before its loss";
  EXPECT_EQ(members.health.Voters(replica.group()).count(), 1u);
}

TEST(Members, NewDataNeedsRoomAtAMajority) {
  LoneReplica replica;
  Members& members = replica.members;
  members.Receive(n2, Generation(), WithoutRoom());
  members.Receive(n3, Generation(), Healthy());
  EXPECT_FALSE(members.health.TooFewHaveRoom(replica.group()));
  members.Receive(n3, Generation(), WithoutRoom());
  EXPECT_TRUE(members.health.TooFewHaveRoom(replica.group()));
  members.Receive(n2, Generation(), Healthy());
  members.Receive(n3, Generation(), Healthy());
  replica.SetRoom(false);
  EXPECT_FALSE(members.health.TooFewHaveRoom(replica.group())) << "the two others have it";
  members.Receive(n3, Generation(), WithoutRoom());
  EXPECT_TRUE(members.health.TooFewHaveRoom(replica.group()));
}

TEST(Members, AFullDiskLeavesGrowthToTheOthers) {
  LoneReplica replica;
  Members& members = replica.members;
  const Object& object = replica.Learn("k", 1, storage::MakeValue(1, "1234"));
  const auto accept = [](const char* payload) {
    PaxosMessage message;
    message.accept_request = SentState{{}, {}, storage::MakeValue(2, payload)};
    return message;
  };
  members.Receive(n2, Generation(), Healthy());
  members.Receive(n3, Generation(), Healthy());
  EXPECT_FALSE(members.health.LeftToOthers(object.log(), accept("12345"))) << "there is room";
  replica.SetRoom(false);
  EXPECT_TRUE(members.health.LeftToOthers(object.log(), accept("12345")));
  EXPECT_FALSE(members.health.LeftToOthers(object.log(), accept("1234"))) << "no growth";
  members.Receive(n3, Generation(), WithoutRoom());
  EXPECT_FALSE(members.health.LeftToOthers(object.log(), accept("12345")))
      << "n2 cannot do it alone";
}

TEST(Members, EachHearsTheGenerationThatItKnows) {
  LoneReplica replica;
  replica.members.spoken_as[n3] = Generation(4);
  replica.members.SendToOthers(replica.group(), std::make_shared<const Message>(ListQuery{}));
  const auto sent = replica.network.TakeAll();
  ASSERT_EQ(sent.size(), 2u);
  EXPECT_EQ(sent[0].message->generation, Generation());
  EXPECT_EQ(sent[1].message->generation, Generation(4));
}

// Else an answer to an earlier life of this replica could pass for one to this life.
TEST(Members, QuestionsHaveNewNumbersInEachGeneration) {
  LoneReplica replica;
  const uint64_t first = replica.core.NextRound();
  EXPECT_GE(first, uint64_t{1} << 32) << "those of earlier starts are below";
  GenerationTrackerPeer{replica.members.generations}.state().own = Generation(1);
  replica.members.BeginGeneration();
  EXPECT_GT(replica.core.NextRound(), first + (uint64_t{1} << 32));
}

}  // namespace
}  // namespace paxosstore
