#include "core/replica/context/heartbeats.h"

#include <gtest/gtest.h>

#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

struct BeatingReplica : LoneReplica {
  using LoneReplica::LoneReplica;
  // What n2 remembers of this replica.
  void HearMemory(Generation known, uint64_t known_upto) {
    Heartbeat beat;
    beat.known = known;
    beat.known_upto = known_upto;
    heartbeats.Receive(n2, Generation(), beat);
    Run(Nanoseconds(1));
  }
  Heartbeats heartbeats{&core, &members};
};

TEST(Heartbeats, AreFrequentAtFirstAndThenComeEachSecond) {
  BeatingReplica replica;
  replica.heartbeats.Start();
  replica.Run(Seconds(2));
  EXPECT_GE(replica.network.Take<Heartbeat>().size(), 2u * 7);
  replica.Run(Seconds(10));
  EXPECT_EQ(replica.network.Take<Heartbeat>().size(), 2u * 10);
}

TEST(Heartbeats, SayWhatIsRememberedOfTheReceiver) {
  BeatingReplica replica;
  GenerationTrackerPeer{replica.members.generations}.state().Begin(n2, Generation(3));
  GenerationTrackerPeer{replica.members.generations}.state().HearLog(n2, 77);
  replica.SetRoom(false);
  replica.heartbeats.SendAll();
  const auto beats = replica.network.Take<Heartbeat>();
  ASSERT_EQ(beats.size(), 2u);
  EXPECT_EQ(beats[0].first, n2);
  EXPECT_EQ(beats[0].second.known, Generation(3));
  EXPECT_EQ(beats[0].second.known_upto, 77u);
  EXPECT_EQ(beats[0].second.log_upto, replica.store().durable_upto());
  EXPECT_FALSE(beats[0].second.has_room);
  EXPECT_EQ(beats[1].second.known, Generation());
}

TEST(Heartbeats, TheLogIsNotReportedAsThatOfAnotherGeneration) {
  BeatingReplica replica;
  replica.Accept("k", 1, storage::MakeValue(1, "v"));
  replica.Sync();
  replica.members.spoken_as.at(n2) = Generation(1);  // as while it rejoins
  replica.heartbeats.SendAll();
  const auto beats = replica.network.Take<Heartbeat>();
  EXPECT_EQ(beats.at(0).second.log_upto, 0u);
  EXPECT_GT(beats.at(1).second.log_upto, 0u);
}

TEST(Heartbeats, TheFirstOneIsAnsweredAtOnce) {
  BeatingReplica replica;
  Heartbeat beat;
  replica.heartbeats.Receive(n3, Generation(), beat);
  EXPECT_TRUE(replica.network.TakeAll().empty());
  beat.first = true;
  replica.heartbeats.Receive(n3, Generation(), beat);
  const auto answers = replica.network.Take<Heartbeat>();
  ASSERT_EQ(answers.size(), 1u);
  EXPECT_EQ(answers[0].first, n3);
}

TEST(Heartbeats, WhoIsHeardAgainIsToldSoAtOnce) {
  BeatingReplica replica;
  replica.heartbeats.Start();
  replica.Run(Seconds(7));
  ASSERT_FALSE(replica.network.Take<Heartbeat>().back().second.hears);
  replica.members.health.detector.OnMessage(
      n3, replica.core.Now());  // any other message may come first
  for (int i = 0; i < 2; ++i) replica.heartbeats.Receive(n3, Generation(), Healthy());
  const auto answers = replica.network.Take<Heartbeat>();
  ASSERT_EQ(answers.size(), 1u);
  EXPECT_TRUE(answers[0].second.hears);
}

TEST(Heartbeats, WhoRemembersALongerLogIsBelieved) {
  BeatingReplica replica;
  const uint64_t upto = replica.store().durable_upto();
  replica.HearMemory(Generation(), upto);
  EXPECT_EQ(replica.failure, std::nullopt);
  replica.HearMemory(Generation(), upto + 1);
  ASSERT_TRUE(replica.failure.has_value());
  EXPECT_TRUE(absl::IsAborted(*replica.failure)) << *replica.failure;
}

TEST(Heartbeats, WhoRemembersALaterGenerationIsBelieved) {
  BeatingReplica replica;
  replica.HearMemory(Generation(1), 0);
  ASSERT_TRUE(replica.failure.has_value());
  EXPECT_TRUE(absl::IsAborted(*replica.failure)) << *replica.failure;
}

// Or an older folder of it would not be recognised.
TEST(Heartbeats, TheLogOfWhoDoesNotKnowAllObjectsYetIsRememberedToo) {
  BeatingReplica replica;
  Heartbeat beat;
  beat.votes = false;
  beat.log_upto = 9;
  replica.heartbeats.Receive(n2, Generation(), beat);
  EXPECT_EQ(replica.members.generations->LogOf(n2), 9u);
}

TEST(Heartbeats, ALogOfAnEarlierGenerationSaysNothing) {
  BeatingReplica replica;
  GenerationTrackerPeer{replica.members.generations}.state().own = Generation(2);
  replica.HearMemory(Generation(1), 1'000'000);
  EXPECT_EQ(replica.failure, std::nullopt);
}

TEST(Heartbeats, WhoIsRejoiningNeedNotBeToldThatItHasForgotten) {
  BeatingReplica replica;
  GenerationTrackerPeer{replica.members.generations}.rejoining() = true;
  replica.HearMemory(Generation(1), 1'000'000);
  EXPECT_EQ(replica.failure, std::nullopt);
}

// Otherwise a replica that lost its memory together with another's log would not notice.
TEST(Heartbeats, TheLengthsOfTheOthersLogsAreWrittenNowAndThen) {
  BeatingReplica replica;
  const auto hear_log = [&replica](Generation generation, uint64_t upto) {
    Heartbeat beat;
    beat.votes = true;
    beat.log_upto = upto;
    replica.heartbeats.Receive(n2, generation, beat);
    replica.Run(Seconds(2));
    return replica.store().generations().LogOf(n2);
  };
  replica.heartbeats.Start();
  EXPECT_EQ(hear_log(Generation(), 100), 0u) << "a few records are not worth a write";
  EXPECT_EQ(hear_log(Generation(), 101), 101u);
  GenerationTrackerPeer{replica.members.generations}.state().Begin(n2, Generation(1));
  EXPECT_EQ(hear_log(Generation(), 900), 101u) << "this log is lost";
  EXPECT_EQ(hear_log(Generation(1), 300), 300u);
}

}  // namespace
}  // namespace paxosstore
