#include "core/replica/elements/copier.h"

#include <gtest/gtest.h>

#include "core/replica/context/shard_options.h"
#include "tests/core/replica/elements/copying_replica.h"

namespace paxosstore {
namespace {

// Knows entries 1 and 5 of k, or only the last one.
struct BehindReplica : CopyingReplica {
  explicit BehindReplica(bool has_first = true, const ShardOptions& options = {})
      : CopyingReplica(options) {
    if (has_first) Put(1, "a", "1");
    Put(5, "e", "5");
  }
  void Reschedule(Object&) override { ++looked_again; }

  // The newest question, and to whom.
  std::pair<NodeId, ElementsQuery> Asked() {
    const auto asked = network.Take<ElementsQuery>();
    return asked.empty() ? std::pair<NodeId, ElementsQuery>() : asked.back();
  }
  // An answer with changes as of `version`.
  ElementsReply Changes(const ElementsQuery& query, uint64_t version,
                        std::vector<StorageEngine::Change> changes) {
    ElementsReply reply;
    reply.object = "k";
    reply.round = query.round;
    reply.since = query.since;
    reply.after = query.after;
    reply.version = EntryId(version);
    reply.changes = std::move(changes);
    reply.finished = true;
    return reply;
  }
  int looked_again = 0;
  Copier& copier = elements.copier;
};

TEST(Copier, ARequestWaitsUntilTheElementsAreCopied) {
  BehindReplica replica;
  EXPECT_FALSE(replica.copier.Prepare(replica.k(), /*wanted=*/true));
  const auto [donor, query] = replica.Asked();
  EXPECT_EQ(query.since, EntryId(1)) << "what is here need not be copied";
  EXPECT_EQ(replica.looked_again, 0);
  replica.copier.Receive(donor, replica.Changes(query, 5, {{"b", "2"}, {"e", "5"}}));
  EXPECT_EQ(replica.Held(), "5: a=1 b=2 e=5");
  EXPECT_EQ(replica.looked_again, 1);
  EXPECT_TRUE(replica.copier.Prepare(replica.k(), /*wanted=*/true));
}

TEST(Copier, TakesLogEntriesInsteadOfElements) {
  BehindReplica replica;
  replica.copier.Prepare(replica.k(), /*wanted=*/true);
  const auto [donor, query] = replica.Asked();
  ElementsReply reply = replica.Changes(query, 0, {});
  for (uint64_t entry = 2; entry <= 5; ++entry) {
    reply.entries.push_back({EntryId(entry), Puts(entry, "b", std::to_string(entry))});
  }
  replica.copier.Receive(donor, reply);
  EXPECT_EQ(replica.Held(), "5: a=1 b=5");
}

TEST(Copier, AsksTheNextReplicaIfOneDoesNotAnswer) {
  BehindReplica replica;
  replica.copier.Prepare(replica.k(), /*wanted=*/true);
  EXPECT_EQ(replica.Asked().first, n2);
  replica.Run(PeerHealth::kAnswerTimeMost * 4);
  EXPECT_EQ(replica.Asked().first, n3);
  replica.Run(replica.core.options.resend_after / 2);
  EXPECT_TRUE(replica.network.TakeAll().empty()) << "an answer may be long: it has more time now";
}

TEST(Copier, TakesAnAnswerThatComesAfterItHasAskedAgain) {
  BehindReplica replica;
  replica.copier.Prepare(replica.k(), /*wanted=*/true);
  const auto [donor, query] = replica.Asked();
  replica.Run(replica.core.options.resend_after * 100);
  replica.copier.Receive(donor, replica.Changes(query, 5, {{"e", "5"}}));
  EXPECT_EQ(replica.Held(), "5: a=1 e=5");
}

TEST(Copier, BeginsAgainIfTheEngineHasLostWhatTheCopyRestsOn) {
  BehindReplica replica;
  replica.copier.Prepare(replica.k(), /*wanted=*/true);
  const auto [donor, changes] = replica.Asked();
  ASSERT_TRUE(replica.engine.Drop("k").ok());  // it has found damage
  replica.copier.Receive(donor, replica.Changes(changes, 5, {{"e", "5"}}));
  EXPECT_EQ(replica.Held(), "0:") << "a is missing";
  const auto [next, all] = replica.Asked();
  EXPECT_EQ(all.since, EntryId());
  replica.copier.Receive(next, replica.Changes(all, 5, {{"a", "1"}, {"e", "5"}}));
  EXPECT_EQ(replica.Held(), "5: a=1 e=5");
}

TEST(Copier, DoesNotTakeElementsOfAnEntryThatItDoesNotKnow) {
  BehindReplica replica;
  replica.copier.Prepare(replica.k(), /*wanted=*/true);
  const auto [donor, query] = replica.Asked();
  replica.copier.Receive(donor, replica.Changes(query, 6, {{"f", "6"}}));
  EXPECT_EQ(replica.Held(), "1: a=1");
}

TEST(Copier, OnlyARequestMakesItHurry) {
  ShardOptions options;
  options.copy_bytes_per_second = 1000;
  BehindReplica replica(/*has_first=*/false, options);
  const auto receive_piece = [&replica](std::string name) {
    const auto [donor, query] = replica.Asked();
    ElementsReply piece = replica.Changes(query, 5, {{std::move(name), std::string(499, 'x')}});
    piece.finished = false;
    replica.copier.Receive(donor, piece);
  };
  replica.copier.Prepare(replica.k(), /*wanted=*/false);
  receive_piece("b");
  replica.Run(Milliseconds(499));
  EXPECT_EQ(replica.Asked().first, NodeId()) << "500 bytes take half a second";
  replica.Run(Milliseconds(1));
  replica.copier.Prepare(replica.k(), /*wanted=*/true);
  receive_piece("c");
  EXPECT_EQ(replica.Asked().second.after, "c");
}

// It is gathered in memory then, and not given to the engine piece by piece.
TEST(Copier, ACopyOverAnOlderStateDoesNotHurryEither) {
  ShardOptions options;
  options.copy_bytes_per_second = 1000;
  BehindReplica replica(/*has_first=*/true, options);
  replica.copier.Prepare(replica.k(), /*wanted=*/false);
  const auto [donor, query] = replica.Asked();
  ElementsReply piece = replica.Changes(query, 5, {{"b", std::string(499, 'x')}});
  piece.finished = false;
  replica.copier.Receive(donor, piece);
  replica.Run(Milliseconds(499));
  EXPECT_EQ(replica.Asked().first, NodeId()) << "500 bytes take half a second";
  replica.Run(Milliseconds(1));
  EXPECT_EQ(replica.Asked().second.after, "b");
}

TEST(Copier, FewObjectsThatNobodyWaitsForAreCopiedAtOneTime) {
  ShardOptions options;
  options.copies_max = 2;
  CopyingReplica replica(options);
  for (const char* name : {"a", "b", "c"}) replica.Learn(name, 5, Puts(5, "e", "5"));
  replica.Run(options.apply_after);
  EXPECT_EQ(replica.network.Take<ElementsQuery>().size(), 2u);
  replica.elements.copier.Prepare(*replica.objects.Get("c"), /*wanted=*/true);
  EXPECT_EQ(replica.network.Take<ElementsQuery>().size(), 1u) << "a request does not wait";
}

TEST(Copier, DamagedElementsAreCopiedFromTheOthers) {
  CopyingReplica replica;
  replica.Put(1, "a", "1");
  replica.elements.ApplyAll();
  replica.elements.copier.Replace(replica.k(), absl::DataLossError("a checksum"));
  EXPECT_EQ(replica.Held(), "0:");
  const auto asked = replica.network.Take<ElementsQuery>();
  ASSERT_EQ(asked.size(), 1u);
  EXPECT_EQ(asked[0].second.since, EntryId());
}

// Seed 3107163 of hashes_nobody_asks_for: the copy went on for ever, and requests waited for it.
TEST(Copier, ACopyEndsIfTheObjectIsDeletedMeanwhile) {
  BehindReplica replica(/*has_first=*/false);
  replica.Run(Seconds(1));
  replica.copier.Prepare(replica.k(), /*wanted=*/true);
  replica.Learn("k", 6, storage::MakeElementsValue(6, "", Value::Elements::kNone));
  replica.Run(ShardOptions().resend_after);
  EXPECT_FALSE(replica.k().engine.copying.has_value());
  EXPECT_EQ(replica.looked_again, 1);
}

TEST(Copier, IgnoresAnAnswerThatArrivesAfterTheObjectWasDeleted) {
  BehindReplica replica;
  replica.copier.Prepare(replica.k(), /*wanted=*/true);
  const auto [donor, query] = replica.Asked();
  replica.Learn("k", 6, storage::MakeElementsValue(6, "", Value::Elements::kNone));
  const uint64_t writes = replica.core.stats.engine_writes;
  replica.copier.Receive(donor, replica.Changes(query, 5, {{"e", "5"}}));
  EXPECT_EQ(replica.core.stats.engine_writes, writes);
  EXPECT_FALSE(replica.k().engine.copying.has_value());
}

TEST(Copier, ACopyEndsIfTheDamageIsReportedAfterTheObjectWasDeleted) {
  CopyingReplica replica;
  replica.Learn("k", 6, storage::MakeElementsValue(6, "", Value::Elements::kNone));
  replica.elements.copier.Replace(replica.k(), absl::DataLossError("a late comparison"));
  replica.Run(ShardOptions().resend_after);
  EXPECT_FALSE(replica.k().engine.copying.has_value());
}

// Has entry 1 of k, and has imported the first piece of entry 5 beside it.
struct ImportingReplica : BehindReplica {
  explicit ImportingReplica(uint32_t format = storage::kDataFormat) {
    internal_threshold::lowered<HashOfName("kGatheredBytes")> = 128;
    data_format = format;
    copier.Prepare(k(), /*wanted=*/true);
    ReceivePiece({{"b", std::string(200, 'x')}}, /*finished=*/false);
    ReceivePiece({{"c", "3"}}, /*finished=*/false);
  }
  ~ImportingReplica() { internal_threshold::lowered<HashOfName("kGatheredBytes")> = UINT64_MAX; }
  void ReceivePiece(std::vector<StorageEngine::Change> changes, bool finished) {
    Run(Microseconds(1));
    const auto [donor, query] = Asked();
    ElementsReply piece = Changes(query, 5, std::move(changes));
    piece.finished = finished;
    copier.Receive(donor, piece);
  }
  void FinishCopy() {
    ReceivePiece({{"e", "5"}}, /*finished=*/true);
    ReceivePiece({}, /*finished=*/true);
  }
  static std::vector<std::string> NamesIn(const StorageEngine& stored) {
    std::vector<std::string> names;
    stored.Visit({}, 10, [&](std::string_view name, EntryId) { names.emplace_back(name); });
    return names;
  }
};

TEST(Copier, KeepsItsElementsUntilALargeCopyIsCompleteAndDurable) {
  ImportingReplica replica;
  ASSERT_EQ(replica.Held(), "1: a=1");
  replica.FinishCopy();
  EXPECT_EQ(replica.Held(), "5: c=3 e=5");
  EXPECT_EQ(replica.engine.Applied("k"), EntryId(1));
  EXPECT_EQ(replica.elements.CountLacking(), 1u);
  replica.Run(Seconds(1));
  EXPECT_EQ(replica.elements.CountLacking(), 0u);
  EXPECT_EQ(replica.NamesIn(replica.engine), std::vector{AlternateNameOf("k")});
  const DoubleBufferedEngine restarted(&replica.engine);
  EXPECT_EQ(restarted.Applied("k"), EntryId(5));
  EXPECT_EQ(replica.NamesIn(restarted), std::vector<std::string>{"k"});
  replica.Learn("k", 6, storage::MakeElementsValue(6, "", Value::Elements::kNone));
  replica.elements.ApplyAll();
  EXPECT_TRUE(replica.NamesIn(replica.engine).empty());
}

TEST(Copier, GathersALargeCopyInMemoryDuringAnUpgrade) {
  ImportingReplica replica(kDataFormatOfAlternateNames - 1);
  EXPECT_EQ(replica.Held(), "1: a=1");
  replica.FinishCopy();
  EXPECT_EQ(replica.engine.Applied("k"), EntryId(5));
  EXPECT_EQ(replica.NamesIn(replica.engine), std::vector<std::string>{"k"});
}

TEST(Copier, FallsBackToLogEntriesIfNoReplicaCanContinueTheCopy) {
  ImportingReplica replica;
  replica.copier.Receive(n3, replica.Changes(replica.Asked().second, 0, {}));
  const auto [donor, query] = replica.Asked();
  ASSERT_EQ(donor, n3);
  ASSERT_EQ(query.since, EntryId(1));
  ElementsReply reply = replica.Changes(query, 0, {});
  for (uint64_t entry = 2; entry <= 4; ++entry)
    reply.entries.push_back({EntryId(entry), Puts(entry, "b", std::to_string(entry))});
  replica.copier.Receive(donor, reply);
  EXPECT_EQ(replica.Held(), "5: a=1 b=4 e=5");
  EXPECT_EQ(replica.NamesIn(replica.engine), std::vector<std::string>{"k"});
}

TEST(Copier, OnAFullDiskItGivesUpTheNewCopyAndVotesOnlyForADeletion) {
  ImportingReplica replica;
  PaxosMessage change, deletion;
  change.state.value = Puts(6, "f", "6");
  deletion.state.value = storage::MakeElementsValue(6, "", Value::Elements::kNone);
  EXPECT_FALSE(replica.elements.LacksRoomFor(replica.k(), change));
  replica.SetRoom(false);
  replica.ReceivePiece({{"d", "4"}}, /*finished=*/false);
  EXPECT_EQ(replica.Held(), "1: a=1");
  EXPECT_EQ(replica.NamesIn(replica.engine), std::vector<std::string>{"k"});
  EXPECT_TRUE(replica.elements.LacksRoomFor(replica.k(), change));
  EXPECT_FALSE(replica.elements.LacksRoomFor(replica.k(), deletion));
}

TEST(Copier, AloneLostElementsAreTheEnd) {
  CopyingReplica replica({}, /*nodes=*/1);
  replica.Put(5, "e", "5");
  EXPECT_FALSE(replica.elements.copier.Prepare(replica.k(), /*wanted=*/true));
  replica.Run(Nanoseconds(1));
  ASSERT_TRUE(replica.failure.has_value());
  EXPECT_TRUE(absl::IsDataLoss(*replica.failure));
}

// No donor knows any more what has changed during the first pass.
TEST(Copier, CorrectsItsPiecesByTheEntriesThatItHasLearntMeanwhile) {
  for (const bool has_first : {false, true}) {
    ShardOptions options;
    options.copy_piece_bytes = 1;  // so that the entries take several steps
    BehindReplica replica(has_first, options);
    replica.copier.Prepare(replica.k(), /*wanted=*/true);
    const auto [donor, first] = replica.Asked();
    ElementsReply piece = replica.Changes(first, 5, {{"a", "1"}, {"b", "old"}});
    piece.finished = false;
    replica.copier.Receive(donor, piece);
    for (uint64_t entry = 6; entry <= 50; ++entry)
      replica.Put(entry, entry == 7 ? "c" : "b", std::to_string(entry));
    replica.copier.Receive(donor, replica.Changes(replica.Asked().second, 48, {{"e", "5"}}));
    replica.Run(Milliseconds(1));
    EXPECT_EQ(replica.Held(), "50: a=1 b=50 c=7 e=5");
  }
}

TEST(Copier, DoesNotReadTheEntriesBehindAGapAgainAndAgain) {
  BehindReplica replica(/*has_first=*/false);
  for (uint64_t entry = 6; entry <= 500; ++entry) replica.Put(entry, "b", "v");
  EXPECT_LT(replica.k().engine.unapplied.size(), replica.core.options.apply_entries_max)
      << "nor keep them";
  replica.Run(replica.core.options.apply_after);
  const uint64_t reads = replica.process.disk().reads();
  EXPECT_FALSE(replica.copier.Prepare(replica.k(), /*wanted=*/true));
  EXPECT_LT(replica.process.disk().reads() - reads, 5u);
}

}  // namespace
}  // namespace paxosstore
