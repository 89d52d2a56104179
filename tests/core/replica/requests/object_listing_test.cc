#include "core/replica/requests/object_listing.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/place.h"
#include "core/replica/objects/object_names.h"
#include "core/replica/repair/inventory.h"
#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

bool Any(std::string_view) { return true; }

using ::testing::ElementsAre;
using ::testing::IsEmpty;

struct ListingReplica : ServingReplica {
  void Next(const ListFrom& from, uint32_t limit) {
    page.reset();
    requests.ListObjects(from, limit, [this](ObjectPage got) { page = std::move(got); });
    Run(Nanoseconds(1));
  }
  void Answer(NodeId from, std::vector<std::string> names, bool finished, std::string upto,
              std::optional<uint32_t> next_place = {}) {
    {
      Turn turn(&core);
      requests.listing.Receive(
          from,
          ListReply{
              core.last_round, std::move(names), finished, std::move(upto), 0, {}, next_place});
    }
    Run(Nanoseconds(1));
  }
  std::optional<ObjectPage> page;
};

TEST(ObjectListing, NamesWhatAnyOfAMajorityHasAsFarAsAllHaveLooked) {
  ListingReplica replica;
  for (const char* key : {"a", "c", "e"}) replica.AskAndExchange(std::string("SET ") + key + " v");
  replica.Next("", 2);
  ASSERT_FALSE(replica.page.has_value());
  replica.Answer(n3, {"b", "f"}, false, "f");
  ASSERT_TRUE(replica.page.has_value());
  EXPECT_THAT(replica.page->objects, ElementsAre("a", "b", "c"))
      << "from here on n1 has not looked";
  EXPECT_EQ(replica.page->upto, "c");
  EXPECT_FALSE(replica.page->finished);
  replica.Next("c", 10);
  replica.Answer(n2, {}, true, "");
  EXPECT_THAT(replica.page->objects, ElementsAre("e"));
  EXPECT_TRUE(replica.page->finished);
}

TEST(ObjectListing, ByPlaceEndsWhereTheFirstReplicaHasStopped) {
  std::vector<std::string> names = {"a", "b", "c", "d", "e"};
  std::ranges::sort(names, {}, PlaceOfObject);
  ListingReplica replica;
  for (const size_t i : {0u, 1u, 4u}) replica.AskAndExchange("SET " + names[i] + " v");
  replica.Next(FromPlace{PlaceOfObject(names[1])}, 10);
  replica.Answer(n2, {}, true, "");
  ASSERT_FALSE(replica.page.has_value()) << "an answer by name does not count";
  replica.Answer(n3, {names[2]}, false, "", PlaceOfObject(names[3]));
  ASSERT_TRUE(replica.page.has_value());
  EXPECT_THAT(replica.page->objects, testing::UnorderedElementsAre(names[1], names[2]));
  EXPECT_EQ(replica.page->next_place, PlaceOfObject(names[3]));
}

TEST(ObjectListing, APageNeverEndsBetweenTwoObjectsOfOnePlace) {
  std::map<uint32_t, std::string> by_place;
  std::string name = "k";
  while (by_place.emplace(PlaceOfObject(name), name).second) name = std::to_string(by_place.size());
  const uint32_t place = PlaceOfObject(name);
  ListingReplica replica;
  for (const std::string& key : {name, by_place[place]})
    replica.AskAndExchange("SET " + key + " v");
  const ListQuery query = ObjectListing::QueryFor(1, FromPlace{place}, 1);
  EXPECT_EQ(NamesHeld(*replica.core.seam.store, query, Any).objects.size(), 2u);
}

TEST(ObjectListing, RepeatsItsQuestionAndIsRefusedInTheEnd) {
  ListingReplica replica;
  replica.Next("", 2);
  replica.network.TakeAll();
  replica.Run(Milliseconds(100));
  EXPECT_GE(replica.network.Take<ListQuery>().size(), 2u);
  replica.Run(Seconds(4));
  ASSERT_TRUE(replica.page.has_value());
  EXPECT_EQ(replica.page->refused, "no quorum answered");
}

TEST(ObjectListing, LeavesOutObjectsWithoutKeysButGoesOnBehindThem) {
  ListingReplica replica;
  for (const char* key : {"a", "b", "c", "d"}) {
    replica.AskAndExchange(std::string("SET ") + key + " v");
  }
  for (const char* key : {"a", "b", "d"}) {
    replica.AskAndExchange(std::string("DEL ") + key);
    replica.objects.writer.MarkChosen(*replica.objects.Get(key));  // as when it leaves memory
  }
  replica.Run(Milliseconds(10));
  const EntryStore& store = *replica.core.seam.store;
  const ListReply some = NamesHeld(store, {1, "", 2, true}, Any);
  EXPECT_THAT(some.objects, ElementsAre("c"));
  EXPECT_EQ(some.upto, "d");
  EXPECT_THAT(NamesHeld(store, {1, "c", 2, true}, Any).objects, IsEmpty());
  EXPECT_THAT(NamesHeld(store, {1, "", 0, false}, Any).objects, ElementsAre("a", "b", "c", "d"));
}

// Nobody could ask for what comes after it.
TEST(ObjectListing, TheEmptyNameIsNeverTheLastOfAPage) {
  ListingReplica replica;
  replica.AskAndExchange("MSET  v");
  replica.AskAndExchange("SET a v");
  const ListReply reply = NamesHeld(*replica.core.seam.store, {1, "", 1, true}, Any);
  EXPECT_EQ(reply.upto, "a");
}

}  // namespace
}  // namespace paxosstore
