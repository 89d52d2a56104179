#include "core/replica/elements/applier.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/replica/context/shard_options.h"
#include "tests/core/replica/elements/copying_replica.h"

namespace paxosstore {
namespace {

using testing::ElementsAre;

TEST(Applier, GivesTheEngineSeveralEntriesInOneWriteAndInTheirOrder) {
  CopyingReplica replica;
  replica.Put(1, "a", "1");
  replica.Put(2, "b", "2");
  replica.Put(3, "a", "3");
  EXPECT_EQ(replica.Held(), "0:") << "more may come soon";
  replica.Run(replica.core.options.apply_after);
  EXPECT_EQ(replica.Held(), "3: a=3 b=2");
  EXPECT_EQ(replica.core.stats.entries_applied, 3u);
  EXPECT_EQ(replica.core.stats.engine_writes, 1u);
}

TEST(Applier, StopsAtAnEntryThatIsMissingHere) {
  CopyingReplica replica;
  replica.Put(1, "a", "1");
  replica.Put(2, "b", "2");
  replica.Put(5, "c", "5");
  EXPECT_EQ(replica.elements.applier.BringUp(replica.k()), Applier::Level::kBehind);
  EXPECT_EQ(replica.Held(), "2: a=1 b=2");
}

TEST(Applier, AnEntryThatDependsOnNoneNeedsNoneBeforeIt) {
  CopyingReplica replica;
  replica.Put(1, "a", "1");
  const std::string effects = Encode(ElementBatch{false, {{ElementOp::Kind::kPut, "c", "5"}}});
  replica.Learn("k", 5, storage::MakeElementsValue(5, effects, Value::Elements::kAll));
  EXPECT_EQ(replica.elements.applier.BringUp(replica.k()), Applier::Level::kCurrent);
  EXPECT_EQ(replica.Held(), "5: c=5");
}

TEST(Applier, DropsTheElementsOfADeletedObject) {
  CopyingReplica replica;
  replica.Put(1, "a", "1");
  replica.elements.ApplyAll();
  ASSERT_EQ(replica.Held(), "1: a=1");
  replica.Learn("k", 2, storage::MakeValue(2, ""));
  EXPECT_EQ(replica.elements.applier.BringUp(replica.k()), Applier::Level::kCurrent);
  EXPECT_EQ(replica.Held(), "0:");
}

// Otherwise nobody knows after a crash why they are gone, and the entry before needs them.
TEST(Applier, TheLogSaysThatAnObjectIsDeletedBeforeItsElementsGo) {
  CopyingReplica replica;
  replica.Put(1, "a", "1");
  replica.elements.ApplyAll();
  replica.Accept("k", 2, storage::MakeValue(2, ""));
  replica.Sync();
  ASSERT_TRUE(replica.Learn("k", 2, nullptr).log().needs_mark());
  EXPECT_EQ(replica.store().Load("k")->chosen, EntryId(1));
  replica.elements.ApplyAll();
  EXPECT_EQ(replica.Held(), "0:");
  EXPECT_EQ(replica.store().Load("k")->chosen, EntryId(2));
}

TEST(Applier, KeepsEntriesInTheLogUntilTheEngineIsDurable) {
  ShardOptions options;
  options.kept_entries = 1;
  CopyingReplica replica(options);
  for (uint64_t entry = 1; entry <= 3; ++entry) replica.Put(entry, "a", std::to_string(entry));
  replica.elements.ApplyAll();
  EXPECT_THAT(replica.store().HeldEntries("k"), ElementsAre(EntryId(1), EntryId(2), EntryId(3)));
  replica.elements.OnDurable("k", EntryId(3));
  EXPECT_THAT(replica.store().HeldEntries("k"), ElementsAre(EntryId(3)));
}

TEST(Applier, AnEngineThatIsAheadOfALogWithoutItsEndIsOfNoUse) {
  CopyingReplica replica;
  ASSERT_TRUE(replica.engine.Apply("k", EntryId(7), {}).ok());
  replica.k();
  EXPECT_EQ(replica.Held(), "0:");
}

TEST(Applier, AnEngineWithThePendingEntryTellsThatItWasChosen) {
  CopyingReplica replica;
  const ValuePtr value = Puts(1, "a", "1");
  replica.store().Write(storage::Accept("k", 1, {1, n2}, value), [](const absl::Status&) {});
  ASSERT_TRUE(replica.engine.Apply("k", EntryId(1), *DecodeElementBatch(value->effects)).ok());
  EXPECT_EQ(replica.k().log().chosen(), EntryId(1));
  EXPECT_EQ(replica.Held(), "1: a=1");
}

TEST(Applier, GivesUpALargeEntryOfAnObjectThatMovesAway) {
  CopyingReplica replica;
  const ElementBatch batch{false,
                           std::vector<ElementOp>(100'000, {ElementOp::Kind::kPut, "a", "1"})};
  replica.Learn("k", 1, storage::MakeElementsValue(1, Encode(batch), Value::Elements::kAll));
  ASSERT_EQ(replica.elements.applier.BringUp(replica.k()), Applier::Level::kApplying);
  replica.elements.OnMovedAway(replica.k());
  replica.Run(Seconds(1));
  EXPECT_EQ(replica.Held(), "0:");
}

}  // namespace
}  // namespace paxosstore
