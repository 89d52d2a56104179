#include "core/replica/elements/donor.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/core/replica/elements/copying_replica.h"

namespace paxosstore {
namespace {

// Knows the entries 1 to 5 of k, each of which puts one element. The log holds only those after
// `released`.
struct GivingReplica : CopyingReplica {
  explicit GivingReplica(uint64_t released) {
    for (uint64_t entry = 1; entry <= 5; ++entry) {
      Put(entry, std::string(1, static_cast<char>('a' + entry - 1)), std::to_string(entry));
      elements.ApplyAll();
    }
    store().Release("k", EntryId(released));
  }
  // What n2 gets, which has the elements as of `since`.
  ElementsReply Give(uint64_t since, uint64_t at_least = 0) {
    ElementsQuery query;
    query.object = "k";
    query.chosen = EntryId(5);
    query.since = EntryId(since);
    query.at_least = EntryId(at_least);
    elements.donor.Receive(n2, query);
    return network.Take<ElementsReply>().at(0).second;
  }
};

std::string NamesIn(const ElementsReply& reply) {
  std::string names;
  for (const StorageEngine::Change& change : reply.changes) names += change.name;
  return names;
}

TEST(Donor, GivesTheEntriesIfItHasAllOfThem) {
  GivingReplica replica(/*released=*/2);
  const ElementsReply reply = replica.Give(/*since=*/2);
  ASSERT_EQ(reply.entries.size(), 3u);
  EXPECT_EQ(reply.entries[0].entry, EntryId(3));
  EXPECT_EQ(reply.version, EntryId());
}

TEST(Donor, OtherwiseGivesWhatHasChanged) {
  GivingReplica replica(/*released=*/4);
  const ElementsReply reply = replica.Give(/*since=*/2);
  EXPECT_TRUE(reply.entries.empty());
  EXPECT_EQ(reply.version, EntryId(5));
  EXPECT_EQ(NamesIn(reply), "cde");
  EXPECT_TRUE(reply.finished);
  EXPECT_EQ(NamesIn(replica.Give(/*since=*/0)), "abcde");
}

TEST(Donor, DoesNotHelpWhoIsFurther) {
  GivingReplica replica(/*released=*/4);
  const ElementsReply reply = replica.Give(/*since=*/0, /*at_least=*/6);
  EXPECT_TRUE(reply.entries.empty());
  EXPECT_EQ(reply.version, EntryId());
}

TEST(Donor, TellsOfANewerEntry) {
  GivingReplica replica(/*released=*/0);
  ElementsQuery query;
  query.object = "k";
  query.chosen = EntryId(4);
  replica.elements.donor.Receive(n2, query);
  const ElementsReply reply = replica.network.Take<ElementsReply>().at(0).second;
  ASSERT_TRUE(reply.newer.has_value());
  EXPECT_EQ(reply.newer->entry, EntryId(5));
}

// Each answer takes ten milliseconds.
struct SlowAnswers : Clock {
  explicit SlowAnswers(const SentMessages* the_network) : network(the_network) {}
  Instant Now() const override {
    return Instant{} + waited + answer_takes * static_cast<int64_t>(network->count);
  }
  WallTime WallNow() const override { return {}; }

  const SentMessages* const network;
  Duration answer_takes = Milliseconds(10);
  Duration waited;
};

TEST(Donor, AnswersWithinTheShareOfRepairAndARepeatedQueryOnce) {
  GivingReplica replica(/*released=*/2);
  SlowAnswers clock(&replica.network);
  replica.core.seam.clock = &clock;
  ElementsQuery query;
  query.object = "k";
  for (query.round = 1; query.round <= 10; ++query.round) replica.elements.donor.Receive(n2, query);
  replica.core.repair.NoteClient();
  replica.Run(Milliseconds(1));
  EXPECT_EQ(replica.network.Take<ElementsReply>().size(), 1u);
  clock.waited = Milliseconds(30);
  replica.core.repair.NoteClient();
  replica.Run(Milliseconds(1));
  const auto replies = replica.network.Take<ElementsReply>();
  EXPECT_EQ(replies.size(), 1u);
  EXPECT_EQ(replies.at(0).second.round, 10u);
  replica.core.seam.clock = &replica.clock;  // it outlives this one
}

// The asker might drop what it has for it, and then a power cut takes the copy back.
TEST(Donor, GivesNothingOfACopyThatIsNotDurable) {
  CopyingReplica replica;
  replica.Put(5, "e", "5");
  replica.elements.copier.Prepare(replica.k(), /*wanted=*/true);
  const auto [donor, query] = replica.network.Take<ElementsQuery>().at(0);
  ElementsReply copy;
  copy.object = "k";
  copy.round = query.round;
  copy.version = EntryId(5);
  copy.changes = {{"a", "1"}, {"e", "5"}};
  copy.finished = true;
  replica.elements.copier.Receive(donor, copy);
  ASSERT_EQ(replica.Held(), "5: a=1 e=5");

  const auto given = [&replica] {
    replica.elements.donor.Receive(n3, ElementsQuery{"k", 9, EntryId(5), {}, {}, ""});
    replica.Run(Milliseconds(1));
    return NamesIn(replica.network.Take<ElementsReply>().at(0).second);
  };
  EXPECT_EQ(given(), "");
  replica.Run(replica.core.options.resend_after + Milliseconds(10));
  EXPECT_EQ(given(), "ae");
}

TEST(Donor, DoesNotAnswerWhileMuchIsOnItsWayToTheAsker) {
  GivingReplica replica(0);
  replica.network.underway = 10 << 20;
  ElementsQuery query;
  query.object = "k";
  replica.elements.donor.Receive(n2, query);
  EXPECT_TRUE(replica.network.Take<ElementsReply>().empty());
}

}  // namespace
}  // namespace paxosstore
