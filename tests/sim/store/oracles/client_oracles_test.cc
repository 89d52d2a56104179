// The oracles for transactions, pipelines, waiters and listings.
#include <gtest/gtest.h>

#include <string>
#include <variant>
#include <vector>

#include "sim/store/clients/cancelled_wait.h"
#include "sim/store/oracles/complete_listing.h"
#include "sim/store/oracles/pipeline_order.h"
#include "sim/store/oracles/transactions.h"

namespace paxosstore::sim {
namespace {

Instant AtSecond(int64_t second) { return Instant() + Seconds(second); }

// Returns an operation that has begun and ended at `second`.
Operation AnsweredAt(int64_t second, std::vector<std::string> words, int64_t reply,
                     EntryId version) {
  Operation operation;
  operation.commands = {std::get<model::Command>(model::ParseCommand(std::move(words)))};
  operation.fate = Fate::kOk;
  operation.replies = {model::Reply::Integer(reply)};
  operation.version = version;
  if (operation.commands[0].MayWrite()) operation.effect_entry = version;
  operation.started_at = operation.ended_at = AtSecond(second);
  return operation;
}

TEST(WatchIsolates, RejectsAnExecThatSeesAnotherValue) {
  const Operation watch = AnsweredAt(1, {"strlen", "k"}, 3, EntryId(5));
  EXPECT_FALSE(FindMissedChange({}, watch, AnsweredAt(2, {"strlen", "k"}, 3, EntryId(6)), false));
  EXPECT_TRUE(FindMissedChange({}, watch, AnsweredAt(2, {"strlen", "k"}, 4, EntryId(6)), true));
}

TEST(WatchIsolates, RejectsAnUndoneChangeButNoWriteToAnotherKey) {
  const Operation watch = AnsweredAt(1, {"strlen", "k"}, 3, EntryId(5));
  const Operation exec = AnsweredAt(2, {"strlen", "k"}, 3, EntryId(8));
  for (const std::string key : {"k", "{k}other"}) {
    const Operation write = AnsweredAt(1, {"incr", key}, 100, EntryId(6));
    EXPECT_EQ(FindMissedChange({write}, watch, exec, /*has_tag=*/true).has_value(), key == "k");
  }
  EXPECT_TRUE(FindMissedChange({}, watch, exec, /*has_tag=*/false));
}

TEST(WatchIsolates, RejectsAnAbortThatNoWriteExplains) {
  std::vector<Operation> history = {
      AnsweredAt(0, {"incr", "k"}, 1, EntryId(5)), AnsweredAt(1, {"strlen", "k"}, 1, EntryId(5)),
      AnsweredAt(2, {"incr", "k"}, 2, EntryId(6)), AnsweredAt(3, {"incr", "k"}, 0, EntryId())};
  history[3].fate = Fate::kNotDone;
  EXPECT_FALSE(FindNeedlessAbort(history, history[1], history[3]));
  history[2].fate = Fate::kUnknown;
  EXPECT_FALSE(FindNeedlessAbort(history, history[1], history[3]));
  history[2].fate = Fate::kNotDone;
  EXPECT_TRUE(FindNeedlessAbort(history, history[1], history[3]));
}

TEST(PipelineOrder, RejectsAReadThatMissesTheWriteBeforeIt) {
  Operation write = AnsweredAt(1, {"incr", "k"}, 1, EntryId(5));
  EXPECT_FALSE(FindOvertaking(write, AnsweredAt(1, {"strlen", "k"}, 1, EntryId(5)), false));
  const Operation stale = AnsweredAt(1, {"strlen", "k"}, 0, EntryId(4));
  EXPECT_TRUE(FindOvertaking(write, stale, false));
  write.fate = Fate::kUnknown;
  EXPECT_FALSE(FindOvertaking(write, stale, false));
}

TEST(PipelineOrder, RejectsAdjacentWritesThatAreSwappedWithinAnEntry) {
  const Operation shorter = AnsweredAt(1, {"append", "k", "a"}, 1, EntryId(5));
  const Operation longer = AnsweredAt(1, {"append", "k", "b"}, 2, EntryId(5));
  EXPECT_FALSE(FindOvertaking(shorter, longer, /*are_adjacent=*/true));
  EXPECT_TRUE(FindOvertaking(longer, shorter, /*are_adjacent=*/true));
  EXPECT_FALSE(FindOvertaking(longer, shorter, /*are_adjacent=*/false));
}

TEST(WaitersWake, RejectsAWaiterThatReactsToAPushTooLate) {
  const std::vector<Operation> history = {AnsweredAt(1, {"rpush", "k", "a"}, 1, EntryId(5))};
  const auto oversleeps = [&](int64_t until, EntryId version, bool took) {
    return FindOverslept(history, {AtSecond(0), AtSecond(until), version, took}, Seconds(2));
  };
  EXPECT_FALSE(oversleeps(3, EntryId(4), false));
  EXPECT_TRUE(oversleeps(4, EntryId(4), false));
  EXPECT_FALSE(oversleeps(4, EntryId(5), false));
  EXPECT_TRUE(oversleeps(4, EntryId(6), true));
  EXPECT_FALSE(oversleeps(4, EntryId(7), true));
}

// The objects "a" and "b" have one key each at entry 1, which the only node knows.
class CompleteListingTest : public testing::Test {
 protected:
  CompleteListingTest() {
    for (const char* name : {"a", "b"}) {
      Choose(name, EntryId(1), 1);
      ledger_.Of(name).nodes[0].held_chosen = 1;
    }
  }
  void Choose(const char* name, EntryId entry, uint32_t keys) {
    EntryTrack& track = ledger_.Of(name).At(entry);
    track.chosen = true;
    track.live_keys = keys;
  }
  ListedShard Begin() { return {&ledger_, {0, 1}}; }
  static ObjectPage PageUptoA(uint64_t live_keys) {
    ObjectPage page;
    page.upto = "a";
    page.live_keys = live_keys;
    return page;
  }

  Ledger ledger_{1, nullptr};
};

TEST_F(CompleteListingTest, AcceptsThatAnObjectIsMissingWhichWasDeletedMeanwhile) {
  const ListedShard shard = Begin();
  Choose("b", EntryId(2), 0);
  EXPECT_FALSE(FindWrongListing({"a"}, shard.Expected(), /*is_whole=*/true));
  EXPECT_FALSE(shard.FindWrongPage("", PageUptoA(1), /*is_stable=*/true));
  EXPECT_FALSE(shard.FindWrongPage("", PageUptoA(2), /*is_stable=*/true));
}

TEST_F(CompleteListingTest, RejectsThatAnObjectWithKeysIsMissingAtTheEnd) {
  EXPECT_FALSE(FindWrongListing({"a"}, Begin().Expected(), /*is_whole=*/false));
  EXPECT_TRUE(FindWrongListing({"a"}, Begin().Expected(), /*is_whole=*/true));
}

TEST_F(CompleteListingTest, RejectsARepeatedOrForeignObject) {
  EXPECT_TRUE(FindWrongListing({"a", "a"}, Begin().Expected(), /*is_whole=*/false));
  EXPECT_TRUE(FindWrongListing({"c"}, Begin().Expected(), /*is_whole=*/false));
}

TEST_F(CompleteListingTest, RejectsAWrongCountAndAPageThatDoesNotAdvance) {
  EXPECT_TRUE(Begin().FindWrongPage("", PageUptoA(3), /*is_stable=*/true));
  EXPECT_TRUE(Begin().FindWrongPage("a", PageUptoA(2), /*is_stable=*/false));
}

}  // namespace
}  // namespace paxosstore::sim
