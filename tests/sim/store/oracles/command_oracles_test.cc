// The oracles that watch how replicas evaluate commands, and the record that helps the checker.
#include <gtest/gtest.h>

#include "core/elements/element_batch.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/oracles/request_log.h"
#include "sim/store/oracles/transactions.h"
#include "tests/sim/store/history/history_builder.h"
#include "tests/sim/store/oracles/played_cluster.h"

namespace paxosstore::sim {
namespace {

model::ObjectState StateAt(int64_t stamp_ms, int64_t expired_upto_ms) {
  model::ObjectState state;
  state.stamp_ms = stamp_ms;
  state.margin_ms = stamp_ms - expired_upto_ms;
  return state;
}

// Three nodes at a true time of 50,000 ms.
struct StoreTimeTest : testing::Test {
  bool Accepts(int64_t stamp_ms, int64_t expired_upto_ms, const std::vector<uint32_t>& ahead = {}) {
    PlayedCluster cluster({"the time is right"});
    if (settled) cluster.SetFaultsKnown();
    for (const uint32_t node : ahead) cluster.ObserveClockFault(NodeId(node), Seconds(60), 0);
    cluster.time = Instant() + Seconds(50);
    const int64_t start = stamp_ms == model::kNoTime ? 0 : SimClock::kWallStart.ms;
    cluster[NodeId(1)].OnEvaluating("k", StateAt(start + stamp_ms, start + expired_upto_ms));
    return !cluster.judge().failed();
  }
  bool settled = false;
};

TEST_F(StoreTimeTest, ATimeToLiveBeginsAtTheTrueTime) {
  EXPECT_TRUE(Accepts(50'000, 49'900));
  EXPECT_FALSE(Accepts(49'900, 49'899));
  EXPECT_FALSE(Accepts(50'100, 49'900));
}

TEST_F(StoreTimeTest, OnlyTwoWrongClocksExpireKeysEarly) {
  EXPECT_FALSE(Accepts(50'001, 50'001));
  EXPECT_FALSE(Accepts(110'000, 109'999, {1}));
  EXPECT_TRUE(Accepts(110'000, 109'999, {1, 2}));
}

TEST_F(StoreTimeTest, AClusterThatIsWellKnowsTheTime) {
  EXPECT_TRUE(Accepts(model::kNoTime, model::kNoTime));
  EXPECT_TRUE(Accepts(50'000, 45'000));
  settled = true;
  EXPECT_FALSE(Accepts(model::kNoTime, model::kNoTime));
  EXPECT_FALSE(Accepts(50'000, 45'000));
}

struct SizeLimitTest : testing::Test {
  void Choose(uint64_t entry, size_t bytes) {
    Value value;
    value.payload.resize(bytes);
    cluster[NodeId(1)].OnChosen("k", EntryId(entry), value);
  }
  ResultFn Append() {
    return cluster[NodeId(1)].OnRequest({"k", {MakeCommand("APPEND k x")}, {}}, [](Result) {}, {});
  }

  const Result too_large{Outcome::kRefused, {}, {}, "the key would hold more than 1000", true};
  PlayedCluster cluster{{"size limit"}, [](WorldOptions& o) { o.shard->object_bytes_max = 1000; }};
  Judge& judge = cluster.judge();
};

TEST_F(SizeLimitTest, NoEntryGrowsBeyondIt) {
  Choose(1, 1000);
  EXPECT_FALSE(judge.failed());
  Choose(2, 1001);
  EXPECT_TRUE(judge.failed());
}

TEST_F(SizeLimitTest, AnEntryMayBeLargerOnlyIfAllItsRequestsRestore) {
  Request request{"k", {MakeCommand("SET k v")}, {}};
  request.restores = true;
  cluster.Begin(request, Instant());
  cluster[NodeId(1)].OnProposing(Value(), request, {});
  Choose(1, 3000);
  EXPECT_FALSE(judge.failed());
  request.restores = false;
  cluster[NodeId(1)].OnProposing(Value(), request, {});
  Choose(2, 3001);
  EXPECT_TRUE(judge.failed());
}

TEST_F(SizeLimitTest, DeletionsMayExceedItButPutsMayNot) {
  Value value;
  value.effects =
      Encode(ElementBatch{.ops = {{ElementOp::Kind::kDelete, std::string(2000, 'x'), ""}}});
  cluster[NodeId(1)].OnChosen("k", EntryId(1), value);
  EXPECT_FALSE(judge.failed());
  value.effects =
      Encode(ElementBatch{.ops = {{ElementOp::Kind::kPut, std::string(2000, 'x'), "v"}}});
  cluster[NodeId(1)].OnChosen("k", EntryId(2), value);
  EXPECT_TRUE(judge.failed());
}

TEST_F(SizeLimitTest, ARemovalIsNeverTooLarge) {
  Choose(1, 1000);
  cluster[NodeId(1)].OnRequest({"k", {MakeCommand("ZPOPMIN k 9")}, {}}, [](Result) {},
                               {})(too_large);
  EXPECT_TRUE(judge.failed());
}

TEST_F(SizeLimitTest, ARefusalNeedsALargeStateDuringTheRequest) {
  Choose(1, 1000);
  ResultFn early = Append();
  Choose(2, 10);
  std::move(early)(too_large);
  EXPECT_FALSE(judge.failed());
  Append()(too_large);
  EXPECT_TRUE(judge.failed());
}

TEST(WatchIsolates, OnlyReadsAndAbortedTransactionsMayFollowAWatchInItsEntry) {
  const Request watch{"k", {model::LookAt("k")}, {}}, read{"k", {MakeCommand("GET k")}, {}},
      write{"k", {MakeCommand("SET k v")}, {}};
  const std::vector replies{model::Reply::Null()};
  PlayedCluster cluster({kWatchIsolatesName});
  PlayedReplica& replica = cluster[NodeId(1)];
  Value value, other;
  other.id.number = 2;
  for (const Request& request : {write, watch, read}) replica.OnProposing(value, request, replies);
  replica.OnProposing(value, write, {});
  for (const Request& request : {write, watch}) replica.OnProposing(other, request, replies);
  EXPECT_FALSE(cluster.judge().failed());
  replica.OnProposing(other, write, replies);
  EXPECT_TRUE(cluster.judge().failed());
}

TEST(OneEntryPerId, AForwardedWriteMayBeProposedTwiceButChosenOnlyOnce) {
  PlayedCluster cluster({"exactly once"});
  const Request write{"k", {MakeCommand("INCR k")}, {ClientId(RequestId::kByReplica), 1, {}}};
  Value values[2];
  values[1].id.number = 2;
  for (const Value& value : values)
    cluster[NodeId(1)].OnProposing(value, write, {model::Reply::Integer(1)});
  cluster[NodeId(1)].OnChosen("k", EntryId(1), values[0]);
  EXPECT_FALSE(cluster.judge().failed());
  cluster[NodeId(1)].OnChosen("k", EntryId(2), values[1]);
  EXPECT_TRUE(cluster.judge().failed());
}

TEST(RequestLog, TellsThePlaceOfAnUnansweredRequestThatItsEntryDoesNotRemember) {
  const Request request{"k", {MakeCommand("SET k v")}, {ClientId(1), 1, EntryId()}};
  History history(1);
  history.Start(0, ClientId(1), 1, request.commands, Instant());
  RequestLog log({"k"});
  log.OnProposing(Value(), request, {model::Reply::Ok()}, Instant());
  log.OnChosen("k", EntryId(7), Value());
  log.AddHints(&history);
  EXPECT_EQ(history.of(0).at(0).effect_entry, EntryId(7));
}

TEST(RequestLog, TellsThePlaceAndTheTimeOfARequestWithoutNameOrAnswer) {
  const auto at = [](int64_t ms) { return Instant() + Milliseconds(ms); };
  const Request request{"k", {MakeCommand("SET k v PX 9")}, {}};
  History history(1);
  RequestLog log({"k"});
  log.OnEvaluating("k", StateAt(900, 899), at(1));
  history.Start(0, ClientId(1), 1, request.commands, at(2));
  log.OnEvaluating("k", StateAt(500, 480), at(3));
  Value lost, chosen;
  chosen.id.number = 2;
  log.OnProposing(lost, request, {model::Reply::Null()}, at(3));
  log.OnProposing(chosen, request, {model::Reply::Ok()}, at(3));
  log.OnChosen("k", EntryId(7), chosen);
  log.AddHints(&history);
  log.AddTimes(&history);
  const Operation& operation = history.of(0).at(0);
  EXPECT_EQ(operation.effect_entry, EntryId(7));
  EXPECT_EQ(operation.logged_replies, std::vector{model::Reply::Ok()});
  EXPECT_EQ(operation.time, (reference::TimeBounds{500, 500, 480, 899, false}));
}

}  // namespace
}  // namespace paxosstore::sim
