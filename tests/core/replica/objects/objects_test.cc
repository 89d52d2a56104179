#include "core/replica/objects/objects.h"

#include <gtest/gtest.h>

#include "core/model/whole_state.h"
#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

// As if the others had answered all questions so far.
void AnswerQuestions(LoneReplica& replica) {
  const uint64_t round = replica.core.NextRound();
  for (const NodeId node : {n2, n3})
    replica.members.health.detector.OnAnswer(node, round, Instant());
}

TEST(Objects, OneThatComesBackIntoMemoryHasItsPendingEntry) {
  LoneOptions options;
  options.shard.resident_objects_max = 0;
  LoneReplica replica(options);
  replica.Accept("k", 1, storage::MakeValue(1, "v"));
  replica.objects.EndTurn();
  EXPECT_NE(replica.objects.Peek("k"), nullptr) << "its write is not durable yet";
  replica.Sync();
  replica.objects.EndTurn();
  ASSERT_EQ(replica.objects.Peek("k"), nullptr);
  EXPECT_TRUE(replica.objects.Get("k")->log().HoldsPendingValue());
}

TEST(Objects, APendingEntryIsSettledAlthoughItsObjectWasEvicted) {
  LoneOptions options;
  options.shard.resident_objects_max = 0;
  LoneReplica replica(options);
  replica.Accept("k", 1, storage::MakeValue(1, "v"));
  replica.objects.pending.Watch(*replica.objects.Get("k"));
  replica.Sync();
  replica.objects.EndTurn();
  ASSERT_EQ(replica.objects.Peek("k"), nullptr);
  replica.network.TakeAll();
  replica.Run(options.shard.settle_after / 2);
  EXPECT_TRUE(replica.network.Take<ReadQuery>().empty());
  replica.Run(options.shard.settle_after);
  EXPECT_FALSE(replica.network.Take<ReadQuery>().empty());
}

// The other replica knew that all nodes read the format. An older program must refuse this folder
// from now on.
TEST(Objects, AValueInANewerDataFormatRaisesThatOfTheFolderFirst) {
  LoneReplica replica;
  replica.data_format = model::kDataFormatOfScriptTime - 1;
  model::WholeState state;
  Evaluate(std::get<model::Command>(model::ParseCommand({"SET", "l", "a"})), state);
  state.head.script_time_us = 1;
  replica.Accept("k", 1, storage::MakeValue(1, "v"));
  EXPECT_LT(replica.data_format, model::kDataFormatOfScriptTime);
  replica.Accept("l", 1, storage::MakeValue(1, Encode(state.head)));
  EXPECT_EQ(replica.data_format, model::kDataFormatOfScriptTime);
}

TEST(Objects, AFullDiskIgnoresAValueInANewerDataFormatAndKeepsRunning) {
  LoneReplica replica({.shard = {}, .cannot_raise_format = true});
  replica.data_format = model::kDataFormatOfScriptTime - 1;
  model::WholeState state;
  Evaluate(std::get<model::Command>(model::ParseCommand({"SET", "l", "a"})), state);
  state.head.script_time_us = 1;
  EXPECT_FALSE(replica.objects.writer.PrepareFor("l", storage::MakeValue(1, Encode(state.head))));
  EXPECT_TRUE(replica.objects.writer.PrepareFor("k", storage::MakeValue(1, "v")));
  EXPECT_FALSE(replica.core.failed);
}

TEST(Objects, ALargeValueIsNotSentAgainWhileItIsUnderWay) {
  LoneReplica replica;
  std::string name = "k";
  while (replica.members.Preferred(name) != n1) name += 'k';  // needs no prepare
  Object& object = *replica.objects.Get(name);
  replica.network.underway = 1;
  ProtocolStep step;
  object.protocol.Propose(storage::MakeValue(1, std::string(20 << 10, 'x')), step);
  replica.objects.CarryOut(object, std::move(step));
  replica.Run(Seconds(2));
  EXPECT_EQ(replica.network.Take<PaxosMessage>().size(), 2u);
  replica.network.underway = 0;
  replica.Run(Seconds(2));
  EXPECT_TRUE(replica.network.Take<PaxosMessage>().empty()) << "they may be reading it";
  AnswerQuestions(replica);
  replica.Run(Seconds(2));
  EXPECT_GE(replica.network.Take<PaxosMessage>().size(), 2u) << "it was lost";
}

TEST(Objects, AReplicaThatAsksOftenGetsALargeValueAgainOnlyAfterItHasReadOn) {
  LoneReplica replica;
  replica.Learn("k", 1, storage::MakeValue(1, std::string(20 << 10, 'x')));
  replica.Sync();
  for (int copy = 0; copy < 2; ++copy) {
    for (uint64_t round = 1; round <= 5; ++round)
      replica.objects.sender.Answer(*replica.objects.Get("k"), n3, {"k", round, EntryId()});
    EXPECT_EQ(replica.network.Take<ReadReply>().size(), 1u);
    AnswerQuestions(replica);
  }
}

TEST(Objects, ALostLargeValueIsSentAgainAlthoughTheNextOneIsToo) {
  LoneReplica replica;
  std::string name = "k";
  while (replica.members.Preferred(name) != n1) name += 'k';
  Object& object = *replica.objects.Get(name);
  const auto propose = [&](uint64_t number) {
    ProtocolStep step;
    object.protocol.Propose(storage::MakeValue(number, std::string(20 << 10, 'x')), step);
    replica.objects.CarryOut(object, std::move(step));
    replica.Sync();
  };
  propose(1);
  replica.Hear(n2, replica.network.Take<PaxosMessage>().at(0).second);
  propose(2);
  PaxosMessage behind;
  behind.object = name;
  behind.entry = EntryId(1);
  for (int lost = 0; lost < 3; ++lost) {
    replica.network.TakeAll();
    replica.Hear(n3, behind);  // its answer to each copy of the second value
    EXPECT_EQ(replica.network.Take<PaxosMessage>().size(), 1u) << lost << " were lost";
    replica.Run(Seconds(1));
    AnswerQuestions(replica);
    replica.Run(Seconds(1));
  }
}

TEST(Objects, AnAnswerWithoutItsValueCountsOnlyIfThatIsStillHeld) {
  for (const bool held : {true, false}) {
    LoneReplica replica;
    Object& object = *replica.objects.Get("k");
    replica.objects.StartRead(object, /*settles=*/false);
    replica.Accept("k", 1, storage::MakeValue(1, std::string(20 << 10, 'x')));
    replica.Run(Seconds(1));  // it asks again
    const ReadQuery query = replica.network.Take<ReadQuery>().back().second;
    PaxosMessage later;
    later.object = "k";
    later.entry = EntryId(1);
    later.accept_request = SentState{{99, n3}, {99, n3}, object.log().pending().actual().value};
    if (!held) replica.Hear(n3, later);
    replica.Sync();
    const SentChosen newer{EntryId(1), query.holds, nullptr};
    for (const NodeId node : {n2, n3})
      replica.Hear(node, ReadReply{"k", query.round, EntryId(1), {}, false, newer});
    ProtocolStep step;
    EXPECT_EQ(object.protocol.MayRead(step), held);
    EXPECT_EQ(object.log().chosen(), EntryId(held ? 1 : 0));
  }
}

// Two that do not hear each other would preempt each other for ever, if they never waited.
TEST(Objects, ARivalThatDoesNotHearGetsTimeOnlyWhenItWinsAgain) {
  for (const size_t bytes : {1u, 40u << 10}) {
    LoneReplica replica;
    replica.network.unconnected = n3;
    Object& object = *replica.objects.Get("k");
    ProtocolStep step;
    object.protocol.Propose(storage::MakeValue(1, std::string(bytes, 'x')), step);
    replica.objects.CarryOut(object, std::move(step));
    const auto backs_off_for = [&](uint64_t round) {
      PaxosMessage prepare;
      prepare.object = "k";
      prepare.entry = EntryId(1);
      prepare.state.promised = {round, n3};
      replica.Hear(n3, prepare);
      replica.Run(Microseconds(1));
      return object.protocol.alarm() == Alarm::kRetry;
    };
    EXPECT_FALSE(backs_off_for(10)) << bytes << " bytes";
    EXPECT_TRUE(backs_off_for(20)) << bytes << " bytes";
  }
}

TEST(Objects, FarFromAMajorityEachNewRivalGetsItsTime) {
  LoneReplica replica;
  for (const NodeId node : {n2, n3}) replica.MeasureRoundTrip(node, Milliseconds(30));
  Object& object = *replica.objects.Get("k");
  ProtocolStep step;
  object.protocol.Propose(storage::MakeValue(1, "x"), step);
  replica.objects.CarryOut(object, std::move(step));
  for (const NodeId rival : {n2, n3}) {
    PaxosMessage prepare;
    prepare.object = "k";
    prepare.entry = EntryId(1);
    prepare.state.promised = {10, rival};
    replica.Hear(rival, prepare);
    replica.Run(Milliseconds(50));
    EXPECT_EQ(object.log().pending().actual().promised.replica, rival);
  }
  replica.Run(Milliseconds(30));
  EXPECT_EQ(object.log().pending().actual().promised.replica, n1) << "but no more";
}

TEST(Objects, NobodyCatchesUpOnALargeValueThroughAFullConnection) {
  LoneReplica replica;
  replica.Learn("k", 1, storage::MakeValue(1, std::string(20 << 10, 'x')));
  replica.Sync();
  PaxosMessage behind;
  behind.object = "k";
  behind.entry = EntryId(1);
  for (const uint64_t underway : {32u << 20, 0u}) {
    replica.network.underway = underway;
    replica.network.TakeAll();
    replica.Hear(n3, behind);
    EXPECT_EQ(replica.network.Take<PaxosMessage>().size(), underway == 0 ? 1u : 0u);
  }
}

TEST(Objects, TheNoticeOfALargeValueWaitsUntilThatHasLeft) {
  LoneReplica replica;
  std::string name = "k";
  while (replica.members.Preferred(name) != n1) name += 'k';
  Object& object = *replica.objects.Get(name);
  replica.network.underway = 1;
  ProtocolStep step;
  object.protocol.Propose(storage::MakeValue(1, std::string(20 << 10, 'x')), step);
  replica.objects.CarryOut(object, std::move(step));
  replica.Sync();
  PaxosMessage vote = replica.network.Take<PaxosMessage>().at(0).second;
  object.host.written_by = replica.core.Now() + Milliseconds(400);  // as for 8 MiB
  replica.Hear(n2, vote);
  ASSERT_EQ(object.log().chosen(), EntryId(1));
  replica.Run(Milliseconds(100));
  EXPECT_TRUE(replica.network.TakeAll().empty());
  replica.network.underway = 0;
  replica.Run(Milliseconds(2));
  EXPECT_EQ(replica.network.Take<PaxosMessage>().size(), 2u);
}

// Until then the store keeps the entry before as well.
TEST(Objects, TheStoreHearsAtOnceWhatIsChosenIfThatGivesItRoom) {
  LoneReplica replica;
  const auto is_marked = [&replica](const std::string& name) {
    replica.Accept(name, 1, storage::MakeValue(1, "v"));
    replica.Sync();
    return !replica.Learn(name, 1, nullptr).log().needs_mark();
  };
  EXPECT_FALSE(is_marked("a")) << "the next entry will say so";
  const storage::StoreOptions& store = replica.process.options();
  replica.process.disk().set_free_bytes(store.free_bytes_min * 3 / 2);
  replica.store().LookForRoom();
  ASSERT_TRUE(replica.store().HasRoom());
  EXPECT_TRUE(is_marked("b"));
}

TEST(Objects, AVoteIsToldOnlyWhenItIsDurable) {
  LoneReplica replica;
  replica.Accept("k", 1, storage::MakeValue(1, "v"));
  EXPECT_TRUE(replica.network.TakeAll().empty());
  replica.Sync();
  EXPECT_EQ(replica.network.Take<PaxosMessage>().size(), 1u);
  replica.process.disk().FailNextSyncs(1);
  replica.Accept("other", 1, storage::MakeValue(1, "v"));
  replica.Sync();
  EXPECT_TRUE(replica.network.TakeAll().empty());
  EXPECT_TRUE(replica.failure.has_value()) << "nothing in memory may be trusted any more";
}

// Behind a load balancer the next write comes to a replica that would wait for the notice.
TEST(Objects, TheNoticeLeavesAtOnceIfAnotherReplicaWroteBefore) {
  LoneReplica replica;
  const auto notices_after_write = [&replica](uint64_t number) {
    Object& object = *replica.objects.Get("k");
    auto value = std::make_shared<Value>();
    value->id = {n1, replica.group().incarnation, number};
    ProtocolStep step;
    object.protocol.Propose(value, step);
    replica.objects.CarryOut(object, std::move(step));
    while (object.log().attempting()) {  // node 2 agrees with whatever node 1 has done
      replica.Sync();
      replica.network.TakeAll();
      PaxosMessage agrees = object.log().MakeStatus();
      agrees.object = "k";
      replica.Hear(n2, agrees);
    }
    return replica.network.Take<PaxosMessage>().size();
  };
  auto of_another = std::make_shared<Value>();
  of_another->id = {n2, Incarnation(1), 1};
  replica.Learn("k", 1, of_another);
  EXPECT_EQ(notices_after_write(1), 2u);
  EXPECT_EQ(notices_after_write(2), 0u) << "it may ride with the next write";
}

}  // namespace
}  // namespace paxosstore
