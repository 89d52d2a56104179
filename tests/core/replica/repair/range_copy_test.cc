#include "core/replica/ranges/range_copy.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/paxoslog/default_object.h"
#include "core/replica/repair/digest_answers.h"
#include "core/replica/repair/range_comparer.h"
#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

struct PagingReplica : LoneReplica {
  // Writes a chosen entry without loading its object.
  void Put(const std::string& name, uint64_t entry, ValuePtr value = nullptr) {
    EntryRecord record;
    record.kind = EntryRecord::Kind::kChosen;
    record.object = name;
    record.entry = EntryId(entry);
    record.value = value != nullptr ? value : storage::MakeValue(entry, "v");
    store().Write(record, Done());
  }
  void PutKeys(int count, uint64_t entry) {
    for (int i = 0; i < count; ++i) Put("key" + std::to_string(i), entry);
    Run(Seconds(1));
  }

  ObjectElements elements{&core, &members, &objects};
  RangeCopies ranges{&core, &members, &objects, &elements};
};

// Each of the two replicas takes the other one for node 2.
class RangeCopyTest : public testing::Test {
 protected:
  struct Totals {
    uint32_t exchanges = 0, items = 0, copied = 0;
    std::vector<std::string> exceptions;
  };

  // Lets a millisecond pass, and returns the number of queries that the donor has answered.
  int Carry() {
    int queries = 0;
    asker_.Run(Milliseconds(1));
    for (const auto& [to, query] : asker_.network.Take<RangeQuery>()) {
      donor_.ranges.donor.Receive(n2, query);
      donor_.Run(Milliseconds(10));
      const Turn turn(&asker_.core);
      asker_.ranges.Receive(to, donor_.network.Take<RangeReply>().at(0).second);
      ++queries;
    }
    return queries;
  }

  Totals Copy(
      RangeCopy::Purpose purpose, const std::function<void()>& between = [] {}) {
    Totals totals;
    RangeCopy copy(&asker_.ranges, n2, SlotSet::All(), purpose);
    for (; !copy.finished() && totals.exchanges < 1000; ++totals.exchanges) {
      copy.Next(UINT32_MAX, [&](const RangeCopy::Progress& progress) {
        totals.items += progress.items;
        totals.copied += progress.copied;
        for (const std::string& name : progress.exceptions) totals.exceptions.push_back(name);
      });
      while (copy.busy()) Carry();
      between();
    }
    EXPECT_TRUE(copy.finished());
    return totals;
  }

  bool AreEqual() {
    return asker_.store().SummaryOfRange({}).Matches(donor_.store().SummaryOfRange({}));
  }

  static constexpr auto kCatchUp = RangeCopy::Purpose::kCatchUp;
  static constexpr auto kConfirm = RangeCopy::Purpose::kConfirm;
  PagingReplica asker_, donor_;
};

TEST_F(RangeCopyTest, CostsWhatDiffers) {
  asker_.PutKeys(10'000, 1);
  donor_.PutKeys(10'000, 1);
  EXPECT_EQ(Copy(kCatchUp).items, 1u);
  EXPECT_EQ(Copy(kConfirm).items, 1u);
  // This is the proportion of 100 missed writes among 500,000 keys.
  donor_.PutKeys(2, 2);
  const Totals totals = Copy(kCatchUp);
  EXPECT_EQ(totals.copied, 2u);
  EXPECT_LE(totals.items, 150u);
  EXPECT_LE(totals.exchanges, 6u);
  EXPECT_TRUE(AreEqual());
}

TEST_F(RangeCopyTest, DoesNotListItsObjectsForAnEmptyDonor) {
  asker_.PutKeys(10'000, 1);
  EXPECT_EQ(Copy(kCatchUp).items, 1u);
}

TEST_F(RangeCopyTest, CountsTheUnsettledRecordsThatAConfirmationExamines) {
  EntryRecord promise;
  promise.entry = EntryId(2);
  promise.promised = {1, n2};
  for (PagingReplica* replica : {&asker_, &donor_}) replica->PutKeys(1000, 1);
  for (int i = 0; i < 1000; ++i) {
    promise.object = "key" + std::to_string(i);
    asker_.store().Write(promise, Done());
  }
  EXPECT_GT(Copy(kConfirm).items, 1000u / 16);
}

TEST_F(RangeCopyTest, FillsAnEmptyReplicaInPagesWithoutLoadingAnObject) {
  donor_.PutKeys(1000, 3);
  const Totals totals = Copy(kConfirm);
  EXPECT_EQ(totals.copied, 1000u);
  EXPECT_EQ(totals.exchanges, 4u);
  EXPECT_THAT(totals.exceptions, testing::IsEmpty());
  EXPECT_EQ(asker_.objects.resident().size() + donor_.objects.resident().size(), 0u);
  EXPECT_TRUE(AreEqual());
}

TEST_F(RangeCopyTest, EndsAlthoughEveryObjectChangesAfterEachExchange) {
  uint64_t entry = 1;
  asker_.PutKeys(300, entry);
  donor_.PutKeys(300, ++entry);
  EXPECT_EQ(Copy(kCatchUp, [&] { donor_.PutKeys(300, ++entry); }).copied, 300u);
}

TEST_F(RangeCopyTest, OnlySmallCollectionsTravelWithTheirEntries) {
  for (const size_t bytes : {10, 20'000}) {
    const std::string name = std::to_string(bytes);
    donor_.Put(name, 5, storage::MakeElementsValue(5, "", Value::Elements::kChanged));
    const ElementBatch batch = {true, {{ElementOp::Kind::kPut, "f", std::string(bytes, 'v')}}};
    ASSERT_TRUE(donor_.engine.Apply(name, EntryId(5), batch).ok());
  }
  EXPECT_EQ(Copy(kCatchUp).copied, 2u);
  EXPECT_EQ(asker_.engine.Applied("10"), EntryId(5));
  EXPECT_EQ(asker_.engine.Applied("20000"), EntryId());
  EXPECT_EQ(asker_.ranges.writer.unflushed(), 1u);
  asker_.Run(Seconds(1));
  EXPECT_EQ(asker_.ranges.writer.unflushed(), 0u);
}

TEST_F(RangeCopyTest, NamesWhatAPageCannotCarry) {
  const std::string default_object = DefaultObjectOf(SlotOfObject("removed"));
  asker_.Put("removed", 1);
  donor_.Put(default_object, 2);
  donor_.Put("large", 1, storage::MakeValue(1, std::string(20'000, 'v')));
  donor_.Accept("voted", 1, storage::MakeValue(1, "v"));
  EXPECT_THAT(Copy(kCatchUp).exceptions,
              testing::UnorderedElementsAre("removed", default_object, "large"));
  EXPECT_THAT(Copy(kConfirm).exceptions,
              testing::UnorderedElementsAre("removed", default_object, "large", "voted"));
}

TEST_F(RangeCopyTest, APageThatArrivesAfterTheTimeoutStillCounts) {
  donor_.PutKeys(1, 1);
  RangeCopy copy(&asker_.ranges, n2, SlotSet::All(), kCatchUp);
  copy.Next(1, [](const RangeCopy::Progress& progress) { EXPECT_FALSE(progress.answered); });
  asker_.Run(Seconds(1));
  donor_.ranges.donor.Receive(n2, asker_.network.Take<RangeQuery>().at(0).second);
  donor_.Sync();
  copy.Next(1, [](const RangeCopy::Progress&) {});
  asker_.Sync();
  asker_.ranges.Receive(n2, donor_.network.Take<RangeReply>().at(0).second);
  EXPECT_TRUE(copy.finished());
}

TEST_F(RangeCopyTest, AVoteIsMarkedAsChosenOnlyIfItIsForThePeersValue) {
  VersionDigest digest;
  digest.kind = VersionDigest::Kind::kVotes;
  for (const uint64_t proposal : {1, 2}) {
    const std::string name = std::to_string(proposal);
    donor_.Put(name, 1);
    asker_.Accept(name, 1, storage::MakeValue(proposal, "v"));
    asker_.Sync();
    ASSERT_TRUE(asker_.objects.Evict(name));
    digest.items.push_back({name, EntryId(), asker_.store().SummaryOf(name)->fingerprint});
  }
  DigestAnswers(&donor_.core, &donor_.members, &donor_.objects).Receive(n2, digest);
  const VersionDigestReply reply = donor_.network.Take<VersionDigestReply>().at(0).second;
  ASSERT_THAT(reply.chosen_votes, testing::ElementsAre(digest.items[0]));
  asker_.ranges.writer.LearnVote(reply.chosen_votes[0]);
  EXPECT_EQ(asker_.store().SummaryOf("1")->chosen, EntryId(1));
  EXPECT_EQ(asker_.objects.resident().size(), 0u);
}

TEST_F(RangeCopyTest, AReplicaIsCompleteOnlyAfterAPassThatFindsLittle) {
  donor_.PutKeys(1000, 1);
  RangeComparer comparer(&asker_.core, &asker_.members, &asker_.objects, &asker_.ranges);
  const auto interval = [&](bool yields) {
    asker_.HearHealthyOthers();
    comparer.OnInterval(yields);
    int queries = 0;
    for (int i = 0; i < 500; ++i) queries += Carry();
    return queries;
  };
  asker_.HearHealthyOthers();
  comparer.OnInterval(/*yields=*/false);
  asker_.Run(Seconds(10));
  asker_.network.TakeAll();
  EXPECT_FALSE(comparer.found_little()) << "no peer has answered";
  EXPECT_EQ(interval(/*yields=*/true), 1);
  EXPECT_FALSE(comparer.found_little());
  interval(/*yields=*/false);
  EXPECT_TRUE(comparer.found_little());
  EXPECT_TRUE(AreEqual());
  EXPECT_EQ(interval(/*yields=*/false), 2) << "each peer gets one query";
}

}  // namespace
}  // namespace paxosstore
