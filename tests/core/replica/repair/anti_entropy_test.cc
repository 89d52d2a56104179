#include "core/replica/repair/anti_entropy.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>

#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

using testing::ElementsAre;

ShardOptions SmallSteps() {
  ShardOptions options;
  options.anti_entropy_objects = 2;
  return options;
}

// Holds version 1 of the objects a to e. In its data format a digest lists all objects.
struct ComparingReplica : LoneReplica {
  explicit ComparingReplica(const LoneOptions& options = {SmallSteps(), false, 3})
      : LoneReplica(options) {
    data_format = kDataFormatOfRangeCopies - 1;
    for (const char* name : {"a", "b", "c", "d", "e"}) {
      Learn(name, 1, storage::MakeValue(1, "v"));
    }
    Run(core.options.anti_entropy_every * 2);
  }

  // The objects in the next digest, if it comes within this time.
  std::string Next(Duration time) {
    for (const Instant end = core.Now() + time; core.Now() < end;) {
      Run(Milliseconds(1));
      const auto digests = network.Take<VersionDigest>();
      if (digests.empty()) continue;
      const VersionDigest& digest = digests.back().second;
      last_round = digest.round;
      std::string names;
      for (const VersionDigest::Item& item : digest.items) names += item.object;
      return names;
    }
    return "none";
  }
  std::string Step() { return Next(core.options.anti_entropy_every); }
  // The last digest is answered: the next one, if it does not wait for its time.
  std::string AnswerStep(uint32_t differ) {
    anti_entropy.Receive(VersionDigestReply{last_round, differ, {}});
    return Next(Milliseconds(100));
  }

  uint64_t last_round = 0;
  ObjectElements elements{&core, &members, &objects};
  Recovery recovery{&core, &members.generations, &objects};
  RangeCopies ranges{&core, &members, &objects, &elements};
  Inventory inventory{&core, &members, &objects, &recovery, &ranges};
  DamagedFiles damaged{&core, &members, &objects};
  AntiEntropy anti_entropy{&core,     &members, &objects,   &elements,
                           &recovery, &ranges,  &inventory, &damaged};
};

TEST(AntiEntropy, EachStepNamesTheNextFewObjectsAndTheLastOneBeginsAnew) {
  ComparingReplica replica;
  const Instant begun = replica.core.Now();
  replica.anti_entropy.Start();
  EXPECT_EQ(replica.Step(), "ab");
  EXPECT_EQ(replica.Step(), "cd");
  EXPECT_EQ(replica.Step(), "e");
  EXPECT_EQ(replica.Step(), "ab");
  EXPECT_EQ(replica.core.Now() - begun, Seconds(4));
}

TEST(AntiEntropy, ReportsADifferentValueOfTheSameVersionUntilItIsOverwritten) {
  ComparingReplica replica, peer;
  replica.Learn("k", 1, storage::MakeValue(1, "one"));
  peer.Learn("k", 1, storage::MakeValue(1, "two"));
  peer.Learn("a", 2, storage::MakeValue(2, "newer"));
  peer.anti_entropy.Start();
  peer.Run(Seconds(3));
  for (const auto& [to, digest] : peer.network.Take<VersionDigest>())
    replica.anti_entropy.Receive(n2, digest);
  replica.anti_entropy.Start();
  replica.Run(Seconds(100));
  EXPECT_EQ(replica.core.stats.objects_diverged, 1u);
  EXPECT_THAT(replica.core.stats.diverged,
              ElementsAre(ShardStats::Divergence{"k", EntryId(1), n2}));

  replica.Learn("k", 2, storage::MakeValue(2, "right"));
  replica.Run(Seconds(2));
  EXPECT_EQ(replica.core.stats.objects_diverged, 0u);
}

TEST(AntiEntropy, GivesNoValuesToAFullConnection) {
  ComparingReplica replica({ShardOptions(), false, 3});
  replica.network.TakeAll();
  replica.network.underway = 10 << 20;
  replica.anti_entropy.Receive(n2, VersionDigest());
  replica.Run(Milliseconds(100));
  EXPECT_TRUE(replica.network.TakeAll().empty());
  replica.network.underway = 0;
  replica.Run(Milliseconds(10));
  EXPECT_EQ(replica.network.Take<PaxosMessage>().size(), 5u);

  replica.network.underway = 10 << 20;
  replica.anti_entropy.Receive(n2, VersionDigest());
  replica.Run(Milliseconds(600));
  EXPECT_EQ(replica.network.Take<VersionDigestReply>().at(0).second.differ, 5u)
      << "in time, and the other one must not think that it has all";
}

TEST(AntiEntropy, LeavesALargeValueToItsNoticeAtFirst) {
  for (const bool chosen_here : {true, false}) {
    ComparingReplica replica;
    replica.Accept("e", 2, storage::MakeValue(9, std::string(20 << 10, 'x')));
    if (chosen_here) replica.Learn("e", 2, nullptr);
    for (const size_t messages : {0u, 1u}) {
      replica.network.TakeAll();
      replica.anti_entropy.Receive(
          n2, VersionDigest{1, "d", "", {{"e", EntryId(chosen_here ? 1 : 2)}}});
      EXPECT_EQ(replica.network.Take<PaxosMessage>().size(), messages) << chosen_here;
      replica.Run(Seconds(2));
    }
  }
}

TEST(AntiEntropy, SilenceDoesNotShowThatLittleDiffers) {
  ComparingReplica replica;
  replica.anti_entropy.Start();
  for (int steps = 0; steps < 10; ++steps) replica.Step();
  EXPECT_FALSE(replica.anti_entropy.found_little());
}

TEST(AntiEntropy, HurriesUntilItIsKnownThatLittleDiffers) {
  ComparingReplica replica;
  replica.anti_entropy.Start();
  EXPECT_EQ(replica.Step(), "ab");
  EXPECT_EQ(replica.AnswerStep(0), "cde") << "it may have missed much";
  EXPECT_FALSE(replica.anti_entropy.found_little());
  EXPECT_EQ(replica.AnswerStep(0), "abcd");
  EXPECT_TRUE(replica.anti_entropy.found_little());
  EXPECT_EQ(replica.AnswerStep(1), "none") << "now there is time";
  EXPECT_EQ(replica.Step(), "none") << "the last step came early";
  EXPECT_EQ(replica.Step(), "e");
  EXPECT_EQ(replica.AnswerStep(16), "abcd") << "again it has missed much";
}

// As with the numbers of orders, each new name is the last one.
TEST(AntiEntropy, ARoundEndsWhileNewKeysComeFasterThanItsSteps) {
  ComparingReplica replica;
  replica.anti_entropy.Start();
  replica.Step();
  while (replica.AnswerStep(0) != "none") continue;
  int made = 1000, rounds = 0;
  for (int second = 0; second < 10; ++second) {
    for (int i = 0; i < 5; ++i)
      replica.Learn("order" + std::to_string(made++), 1, storage::MakeValue(1, "v"));
    for (std::string names = replica.Step(); names != "none"; names = replica.AnswerStep(0))
      rounds += names.starts_with("a") ? 1 : 0;
  }
  EXPECT_GT(rounds, 0);
}

// What n2 is told about each object, when it has sent this digest.
std::vector<std::string> Told(ComparingReplica& replica, std::vector<VersionDigest::Item> items) {
  replica.network.TakeAll();
  VersionDigest digest;
  digest.items = std::move(items);
  replica.anti_entropy.Receive(n2, digest);
  std::vector<std::string> told;
  for (const SentMessages::Sent& sent : replica.network.TakeAll()) {
    EXPECT_EQ(sent.to, n2);
    if (const auto* reply = std::get_if<VersionDigestReply>(&sent.message->body)) {
      told.push_back(std::to_string(reply->differ) + " differ");
    } else {
      const auto& paxos = std::get<PaxosMessage>(sent.message->body);
      const bool gives = paxos.chosen.has_value() && paxos.chosen->value != nullptr;
      told.push_back((gives ? "newer " : "asks for ") + paxos.object);
    }
  }
  return told;
}

TEST(AntiEntropy, GivesWhatTheOtherLacksAndAsksForWhatItHas) {
  ComparingReplica replica(LoneOptions{});
  const EntryId one(1);
  EXPECT_THAT(Told(replica, {{"a", one}, {"b", one}, {"c", one}, {"d", one}, {"e", one}}),
              ElementsAre("0 differ"));
  EXPECT_THAT(Told(replica, {{"a", one}, {"b", EntryId(2)}, {"bb", one}, {"d", one}, {"e", one}}),
              ElementsAre("asks for b", "asks for bb", "newer c", "3 differ"));
}

// Otherwise replicas would compare all the time while clients write.
TEST(AntiEntropy, WhatIsBeingWrittenIsNoReasonToHurry) {
  ComparingReplica replica(LoneOptions{});
  const EntryId one(1);
  replica.Learn("b", 2, storage::MakeValue(2, "w"));
  EXPECT_THAT(Told(replica, {{"a", one}, {"b", one}, {"c", one}, {"d", one}, {"e", one}}),
              ElementsAre("newer b", "0 differ"));
  replica.Run(replica.core.options.anti_entropy_every * 2);
  EXPECT_THAT(Told(replica, {{"a", one}, {"b", one}, {"c", one}, {"d", one}, {"e", one}}),
              ElementsAre("newer b", "1 differ"));
}

// The other replica has removed its record, so no number of steps would end the difference.
TEST(AntiEntropy, ATombstoneThatTheOtherLacksIsNoReasonToHurry) {
  ComparingReplica replica(LoneOptions{});
  const EntryId one(1);
  replica.Learn("b", 2, storage::MakeValue(2, "", /*live_keys=*/0));
  replica.Run(replica.core.options.anti_entropy_every * 2);
  EXPECT_THAT(Told(replica, {{"a", one}, {"c", one}, {"d", one}, {"e", one}}),
              ElementsAre("newer b", "0 differ"));
}

// 105 objects, of which others have none.
void LearnMany(ComparingReplica& replica) {
  for (int i = 0; i < 100; ++i) {
    replica.Learn(std::to_string(1000 + i), 1, storage::MakeValue(1, "v"));
  }
  replica.Run(replica.core.options.anti_entropy_every * 2);
  replica.network.TakeAll();
}

TEST(AntiEntropy, GivesClientsATurnWhereMuchDiffers) {
  ComparingReplica replica(LoneOptions{});
  LearnMany(replica);
  sim::EventQueue& queue = replica.process.queue();
  const Instant now = queue.now();
  replica.anti_entropy.Receive(n2, VersionDigest());
  std::vector<SentMessages::Sent> all;
  do {
    std::vector<SentMessages::Sent> turn = replica.network.TakeAll();
    EXPECT_LE(turn.size(), 17u);
    std::ranges::move(turn, std::back_inserter(all));
  } while (queue.RunOneBefore(now + Milliseconds(100)));
  ASSERT_EQ(all.size(), 105 + 1u);
  const auto* reply = std::get_if<VersionDigestReply>(&all.back().message->body);
  ASSERT_NE(reply, nullptr) << "the other must not hurry on before it has all";
  EXPECT_EQ(reply->differ, 105u);
}

TEST(AntiEntropy, LeavesALostDiskToTheInventoryUnlessThatLacksAWitness) {
  ComparingReplica replica;
  GenerationTrackerPeer{replica.members.generations}.state().knows_all = false;
  replica.HearHealthyOthers();
  replica.anti_entropy.Start();
  replica.Step();
  EXPECT_EQ(replica.AnswerStep(100), "none");
  replica.Step();
  Heartbeat lost = Healthy(replica.clock.WallNow());
  lost.votes = false;
  replica.members.Receive(n3, Generation(), lost);
  EXPECT_NE(replica.AnswerStep(100), "none");
}

TEST(AntiEntropy, GivesClientsATurnWhileItReads) {
  ComparingReplica replica(LoneOptions{});
  LearnMany(replica);
  sim::EventQueue& queue = replica.process.queue();
  const Instant step = queue.now() + replica.core.options.anti_entropy_every;
  replica.anti_entropy.Start();
  queue.RunUntil(step - Nanoseconds(1));
  replica.network.TakeAll();
  int turns = 0;
  std::vector<std::pair<NodeId, VersionDigest>> told;
  while (told.empty() && queue.RunOneBefore(step + Milliseconds(100))) {
    ++turns;
    told = replica.network.Take<VersionDigest>();
  }
  ASSERT_EQ(told.size(), 1u);
  EXPECT_EQ(told[0].second.items.size(), 105u);
  EXPECT_GE(turns, 4);
}

TEST(AntiEntropy, ADigestListsOnlyUndecidedVotesOnceRangesAreCompared) {
  ComparingReplica replica(LoneOptions{});
  replica.data_format = kDataFormatOfRangeCopies;
  replica.Accept("c", 2, storage::MakeValue(2, "w"));
  replica.anti_entropy.Start();
  EXPECT_EQ(replica.Step(), "c");
}

// It asks for itself what it lacks. Two would do the work twice.
TEST(AntiEntropy, DoesNotCompareWithAReplicaThatHasLostItsDisk) {
  ComparingReplica replica;
  Heartbeat lost = Healthy(replica.clock.WallNow());
  lost.votes = false;
  replica.anti_entropy.Start();
  size_t digests = 0;
  for (int step = 0; step < 20; ++step) {
    replica.HearHealthyOthers();
    replica.members.Receive(n2, Generation(), lost);
    replica.network.TakeAll();
    replica.Run(replica.core.options.anti_entropy_every);
    for (const auto& [to, digest] : replica.network.Take<VersionDigest>()) {
      EXPECT_NE(to, n2);
      ++digests;
    }
  }
  EXPECT_EQ(digests, 20u);
}

TEST(AntiEntropy, SaysNothingAboutObjectsThatItHasNotLookedAt) {
  ComparingReplica replica;  // looks at four objects at once
  const EntryId one(1);
  EXPECT_THAT(Told(replica, {{"a", one}, {"b", one}, {"c", one}, {"d", one}, {"e", one}}),
              ElementsAre("0 differ"));
}

TEST(AntiEntropy, RestoresElementsThatNobodyAsksFor) {
  ComparingReplica replica;
  // The entries before this one are not here.
  const std::string effects = Encode(ElementBatch{});
  replica.Learn("h", 3, storage::MakeElementsValue(3, effects, Value::Elements::kChanged));
  replica.Sync();
  replica.anti_entropy.Start();
  replica.network.TakeAll();
  replica.Run(Seconds(3));
  const auto asked = replica.network.Take<ElementsQuery>();
  ASSERT_FALSE(asked.empty());
  EXPECT_EQ(asked[0].second.object, "h");
}

TEST(AntiEntropy, FinishesAPendingEntryWhoseProposerIsGone) {
  ComparingReplica replica;
  ASSERT_TRUE(replica.Accept("a", 2, storage::MakeValue(2, "w")).log().HoldsPendingValue());
  replica.Sync();
  replica.anti_entropy.Start();
  replica.Run(Seconds(1));
  EXPECT_TRUE(replica.network.Take<ReadQuery>().empty()) << "the other may know that it is chosen";
  replica.Run(Seconds(1));
  const auto asked = replica.network.Take<ReadQuery>();
  ASSERT_FALSE(asked.empty());
  EXPECT_EQ(asked[0].second.object, "a");
}

}  // namespace
}  // namespace paxosstore
