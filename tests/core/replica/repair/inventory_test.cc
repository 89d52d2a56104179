#include "core/replica/repair/inventory.h"

#include <gtest/gtest.h>

#include "core/replica/context/shard_options.h"
#include "core/replica/elements/object_elements.h"
#include "core/replica/objects/object_names.h"
#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

bool Any(std::string_view) { return true; }

// Has lost its disk, and the others know. It does not know which objects there are.
struct ListingReplica : LoneReplica {
  explicit ListingReplica(const ShardOptions& options = {})
      : LoneReplica({.shard = options, .empty_disk = true, .nodes = 3}) {
    GenerationTrackerPeer{members.generations}.state().blank = 0;
  }

  void OnRecovered(Object& object) override { inventory.OnRecovered(object); }

  // Returns the only query about ranges that was sent, which must have gone to `donor`.
  RangeQuery TakeQuery(NodeId donor) {
    Run(Microseconds(15));
    const auto asked = network.Take<RangeQuery>();
    CHECK_EQ(asked.size(), 1u);
    EXPECT_EQ(asked[0].first, donor);
    return asked[0].second;
  }
  // The donor has nothing newer up to the place `end`, and names `unsettled` as exceptions.
  void Confirm(NodeId donor, std::vector<std::string> unsettled = {}, uint32_t end = 0) {
    const RangeQuery query = TakeQuery(donor);
    if (end == 0) end = query.ranges.back().places.end;
    copies.Receive(donor,
                   RangeReply{query.round, end, {}, {}, std::move(unsettled), /*knows_all=*/true});
    Run(Microseconds(55));  // This is enough for the next steps of repair, but not for a sync.
  }
  std::vector<std::pair<NodeId, ReadQuery>> TakeReads() {
    std::vector<std::pair<NodeId, ReadQuery>> reads;
    for (const auto& [to, message] : network.TakeAll()) {
      if (const auto* one = std::get_if<ReadQuery>(&message->body)) reads.emplace_back(to, *one);
      if (const auto* bundle = std::get_if<ReadBundle>(&message->body)) {
        for (const ReadQuery& one : bundle->queries) reads.emplace_back(to, one);
      }
    }
    return reads;
  }
  // Both others answer what was asked about these objects: nothing was decided.
  void Recover(const std::set<std::string>& names) {
    for (const auto& [to, query] : TakeReads()) {
      if (!names.contains(query.object)) continue;
      ReadReply reply;
      reply.object = query.object;
      reply.round = query.round;
      recovery.Receive(*objects.Get(query.object), to, reply);
    }
  }
  bool knows_all() const { return members.generations->knows_all; }

  Recovery recovery{&core, &members.generations, &objects};
  ObjectElements elements{&core, &members, &objects};
  RangeCopies copies{&core, &members, &objects, &elements};
  Inventory inventory{&core, &members, &objects, &recovery, &copies};
};

TEST(Inventory, EndsWhenEnoughOthersHaveNamedAllTheirObjects) {
  ListingReplica replica;
  replica.inventory.Continue();
  replica.Confirm(n2);
  ASSERT_FALSE(replica.knows_all()) << "n1 and n3 may have decided on something without n2";
  replica.Confirm(n3);
  EXPECT_TRUE(replica.knows_all());
  replica.Sync();
  EXPECT_TRUE(replica.store().generations().knows_all);
}

TEST(Inventory, EndsOnlyWhenWhatItHasLearntIsDurable) {
  ListingReplica replica;
  replica.inventory.Continue();
  replica.Confirm(n2);
  const Object& object = replica.Learn("k", 1, storage::MakeValue(1, "v"));
  replica.Confirm(n3);
  EXPECT_FALSE(object.log().recovering());
  EXPECT_FALSE(replica.knows_all()) << "a crash would leave no trace of k";
  replica.Sync();
  EXPECT_TRUE(replica.knows_all());
}

TEST(Inventory, AtItsEndObjectsThatNobodyHasAreVotedOn) {
  ListingReplica replica;
  const Object& asked_about = *replica.objects.Get("k");
  replica.inventory.Continue();
  for (const NodeId donor : {n2, n3}) {
    EXPECT_TRUE(asked_about.log().recovering());
    replica.Confirm(donor);
  }
  EXPECT_FALSE(asked_about.log().recovering());
}

TEST(Inventory, GoesOnWhenTheNamedObjectsAreRecovered) {
  ListingReplica replica;
  replica.inventory.Continue();
  replica.Confirm(n2, {"a"});
  replica.Confirm(n3, {"b"});
  replica.Recover({"a"});
  replica.Run(Seconds(10));
  EXPECT_FALSE(replica.knows_all());
  replica.inventory.Continue();  // The recovery of b has paused by now.
  replica.Run(Milliseconds(100));
  replica.Recover({"b"});
  replica.Sync();
  EXPECT_TRUE(replica.knows_all());
}

TEST(Inventory, LeavesTimeForClientsBetweenItsQuestions) {
  ShardOptions options;
  options.inventory_rate = 10;
  ListingReplica replica(options);
  replica.inventory.Continue();
  replica.Confirm(n2, {"a", "b"}, kObjectPlaces - kPlacesOfSlot);
  replica.Confirm(n3);
  replica.Recover({"a", "b"});
  replica.Run(Milliseconds(199));
  replica.inventory.Continue();
  EXPECT_TRUE(replica.network.Take<RangeQuery>().empty());
  replica.Run(Milliseconds(2));
  EXPECT_EQ(replica.TakeQuery(n3).ranges.at(0).places.begin, kObjectPlaces - kPlacesOfSlot);
}

TEST(Inventory, DoesNotAskForAllExceptionsAtOnce) {
  ListingReplica replica;
  std::vector<std::string> names;
  for (int i = 0; i < 150; ++i) names.push_back(std::to_string(i));
  replica.inventory.Continue();
  replica.Confirm(n2, names);
  replica.Confirm(n3);
  const size_t asked = replica.TakeReads().size() / 2;
  EXPECT_GT(asked, 0u);
  EXPECT_LE(asked, 64u) << "clients of the others wait behind the questions";
}

TEST(Inventory, WhoDoesNotAnswerIsLeftForAnother) {
  ListingReplica replica;
  replica.inventory.Continue();
  replica.TakeQuery(n2);
  replica.Run(replica.core.options.anti_entropy_every);
  std::set<NodeId> asked;
  for (const auto& [to, query] : replica.network.Take<RangeQuery>()) asked.insert(to);
  EXPECT_EQ(asked, (std::set{n2, n3}));
}

TEST(Inventory, DiscardsTheReportOfADonorThatHasLostDataSince) {
  ListingReplica replica;
  replica.inventory.Continue();
  replica.Confirm(n2);
  replica.members.generations.LearnGeneration(n2, Generation(1));
  replica.Confirm(n3);
  EXPECT_FALSE(replica.knows_all());
  replica.Confirm(n3);
  replica.Confirm(n2);
  EXPECT_TRUE(replica.knows_all());
}

TEST(Inventory, WhoDoesNotKnowAllObjectsNamesNone) {
  ListingReplica forgetful;
  forgetful.inventory.Receive(n2, ListQuery{3, ""});
  EXPECT_TRUE(forgetful.network.TakeAll().empty()) << "its list would pass for a complete one";
  forgetful.recovery.ForceRecoveryOfAll();
  forgetful.inventory.Receive(n2, ListQuery{3, ""});
  EXPECT_EQ(forgetful.network.Take<ListReply>().size(), 1u);
}

TEST(Inventory, ListsComeInPagesInTheOrderOfTheNames) {
  LoneReplica replica;
  for (int i = 0; i < 600; ++i) {
    replica.Learn(std::to_string(1000 + i), 1, storage::MakeValue(1, "v"));
  }
  const ListReply first = NamesHeld(replica.store(), {5, ""}, Any);
  EXPECT_EQ(first.round, 5u);
  EXPECT_EQ(first.objects.front(), "1000");
  EXPECT_FALSE(first.finished);
  const ListReply second = NamesHeld(replica.store(), {6, first.objects.back()}, Any);
  EXPECT_EQ(first.objects.size() + second.objects.size(), 600u);
  EXPECT_EQ(second.objects.back(), "1599");
  EXPECT_TRUE(second.finished);
}

TEST(Inventory, APageOfLongNamesEndsEarly) {
  LoneReplica replica;
  for (char c = 'a'; c <= 'z'; ++c)
    replica.Learn(std::string(16 << 10, c), 1, storage::MakeValue(1, "v"));
  const ListReply first = NamesHeld(replica.store(), {5, ""}, Any);
  EXPECT_EQ(first.objects.size(), 16u);
  EXPECT_FALSE(first.finished);
  const ListReply second = NamesHeld(replica.store(), {6, first.upto}, Any);
  EXPECT_EQ(second.objects.size(), 10u);
  EXPECT_TRUE(second.finished);
}

}  // namespace
}  // namespace paxosstore
