#include "core/replica/repair/inventory.h"

#include <gtest/gtest.h>

#include "core/replica/context/shard_options.h"
#include "core/replica/objects/object_names.h"
#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

bool Any(std::string_view) { return true; }

using ListQueries = std::vector<std::pair<NodeId, ListQuery>>;

// Has lost its disk, and the others know. It does not know which objects there are.
struct ListingReplica : LoneReplica {
  explicit ListingReplica(const ShardOptions& options = {})
      : LoneReplica({.shard = options, .empty_disk = true, .nodes = 3}) {
    GenerationTrackerPeer{members.generations}.state().blank = 0;
  }

  void OnRecovered(Object& object) override { inventory.OnRecovered(object); }

  // `query` is answered with these names.
  void List(const ListQuery& query, std::vector<std::string> names, bool finished) {
    EXPECT_TRUE(inventory.Receive(ListReply{query.round, std::move(names), finished, ""}));
    Run(Nanoseconds(1));
  }
  // Both others answer what was asked about these objects: nothing was decided.
  void Recover(const std::set<std::string>& names) {
    for (const auto& [to, query] : network.Take<ReadQuery>()) {
      if (!names.contains(query.object)) continue;
      ReadReply reply;
      reply.object = query.object;
      reply.round = query.round;
      recovery.Receive(*objects.Get(query.object), to, reply);
    }
  }
  bool knows_all() const { return members.generations->knows_all; }

  Recovery recovery{&core, &members.generations, &objects};
  Inventory inventory{&core, &members, &objects, &recovery};
};

TEST(Inventory, EndsWhenEnoughOthersHaveNamedAllTheirObjects) {
  ListingReplica replica;
  replica.inventory.Continue();
  ListQueries asked = replica.network.Take<ListQuery>();
  ASSERT_EQ(asked.size(), 1u);
  EXPECT_EQ(asked[0].first, n2);
  replica.List(asked[0].second, {}, /*finished=*/true);
  EXPECT_FALSE(replica.knows_all()) << "n1 and n3 may have decided on something without n2";

  asked = replica.network.Take<ListQuery>();
  ASSERT_EQ(asked.size(), 1u);
  EXPECT_EQ(asked[0].first, n3);
  replica.List(asked[0].second, {}, /*finished=*/true);
  EXPECT_TRUE(replica.knows_all());
  replica.Sync();
  EXPECT_TRUE(replica.store().generations().knows_all);
}

TEST(Inventory, EndsOnlyWhenWhatItHasLearntIsDurable) {
  ListingReplica replica;
  replica.inventory.Continue();
  replica.List(replica.network.Take<ListQuery>().at(0).second, {}, /*finished=*/true);
  const ListQuery last = replica.network.Take<ListQuery>().at(0).second;
  auto value = std::make_shared<Value>();
  value->id = {n2, Incarnation(1), 1};
  replica.Learn("k", 1, value);
  replica.List(last, {}, /*finished=*/true);
  EXPECT_FALSE(replica.knows_all()) << "a crash would leave no trace of k";
  replica.Sync();
  EXPECT_TRUE(replica.knows_all());
}

TEST(Inventory, AtItsEndObjectsThatNobodyHasAreVotedOn) {
  ListingReplica replica;
  const Object& asked_about = *replica.objects.Get("k");
  replica.inventory.Continue();
  for (int lists = 0; lists < 2; ++lists) {
    EXPECT_TRUE(asked_about.log().recovering());
    replica.List(replica.network.Take<ListQuery>().at(0).second, {}, /*finished=*/true);
  }
  EXPECT_FALSE(asked_about.log().recovering());
}

TEST(Inventory, GoesOnWhenTheNamedObjectsAreRecovered) {
  ListingReplica replica;
  replica.inventory.Continue();
  const ListQuery query = replica.network.Take<ListQuery>().at(0).second;
  replica.List(query, {"a", "b"}, /*finished=*/false);
  replica.Run(Milliseconds(1));
  replica.Recover({"a"});
  EXPECT_TRUE(replica.network.Take<ListQuery>().empty());
  replica.Run(Seconds(1));  // b is asked for again
  replica.Recover({"b"});
  const ListQueries next = replica.network.Take<ListQuery>();
  ASSERT_EQ(next.size(), 1u);
  EXPECT_EQ(next[0].first, n2);
  EXPECT_EQ(next[0].second.after, "b");
}

TEST(Inventory, LeavesTimeForClientsBetweenItsQuestions) {
  ShardOptions options;
  options.inventory_rate = 10;
  ListingReplica replica(options);
  replica.inventory.Continue();
  const ListQuery query = replica.network.Take<ListQuery>().at(0).second;
  replica.List(query, {"a", "b"}, /*finished=*/false);
  replica.Recover({"a", "b"});
  replica.Run(Milliseconds(199));
  replica.inventory.Continue();
  EXPECT_TRUE(replica.network.Take<ListQuery>().empty());
  replica.Run(Milliseconds(1));
  EXPECT_EQ(replica.network.Take<ListQuery>().size(), 1u);
}

TEST(Inventory, DoesNotAskForAWholePageAtOnce) {
  constexpr size_t kNamed = 150;
  ShardOptions options;
  options.inventory_rate = 1000;
  ListingReplica replica(options);
  replica.inventory.Continue();
  const ListQuery query = replica.network.Take<ListQuery>().at(0).second;
  std::vector<std::string> names;
  for (size_t i = 0; i < kNamed; ++i) names.push_back(std::to_string(1000 + i));
  replica.List(query, names, /*finished=*/false);
  std::set<std::string> asked;
  size_t turns = 0;
  for (; asked.size() < kNamed && turns < 5; ++turns) {
    const size_t before = asked.size();
    for (const auto& sent : replica.network.TakeAll()) {
      if (const auto* one = std::get_if<ReadQuery>(&sent.message->body)) asked.insert(one->object);
      if (const auto* bundle = std::get_if<ReadBundle>(&sent.message->body)) {
        for (const ReadQuery& one : bundle->queries) asked.insert(one.object);
      }
    }
    EXPECT_LE(asked.size() - before, 64u) << "clients of the others wait behind the questions";
    replica.Run(Milliseconds(64));
  }
  EXPECT_EQ(asked.size(), kNamed);
}

TEST(Inventory, WhoDoesNotAnswerIsLeftForAnother) {
  ListingReplica replica;
  replica.inventory.Continue();
  const ListQuery first = replica.network.Take<ListQuery>().at(0).second;
  replica.inventory.Continue();
  EXPECT_TRUE(replica.network.TakeAll().empty()) << "n2 still has time";
  replica.Run(replica.core.options.anti_entropy_every);
  replica.inventory.Continue();
  const ListQueries asked = replica.network.Take<ListQuery>();
  ASSERT_EQ(asked.size(), 1u);
  EXPECT_EQ(asked[0].first, n3);
  EXPECT_FALSE(replica.inventory.Receive(ListReply{first.round, {}, true, ""})) << "too late";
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
