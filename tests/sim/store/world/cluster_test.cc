#include "tests/sim/store/world/cluster.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <array>

#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"

namespace paxosstore::sim {
namespace {

TEST(Cluster, WhatIsWrittenAtOneNodeIsReadAtAnother) {
  Cluster cluster;
  EXPECT_EQ(cluster.Ask(n1, "SET k a"), "OK");
  EXPECT_EQ(cluster.Ask(n2, "GET k"), "\"a\"");
  EXPECT_EQ(cluster.Ask(n3, "APPEND k b"), "(integer) 2");
  EXPECT_EQ(cluster.Ask(n1, "GET k"), "\"ab\"");
  EXPECT_TRUE(cluster.Converges());
}

// One question to one other replica and its answer make a majority; no disk is written.
TEST(Cluster, AQuickReadIsOneRoundTripAndWritesNothing) {
  for (const uint32_t nodes : {3u, 5u}) {
    Cluster cluster(nodes);
    EXPECT_EQ(cluster.Ask(n1, "SET k a"), "OK");
    EXPECT_TRUE(cluster.Converges());
    const uint64_t sent = cluster.network().total().sent;
    const uint64_t writes = cluster.disk_counters().writes;
    EXPECT_EQ(cluster.Ask(n3, "GET k"), "\"a\"");
    EXPECT_EQ(cluster.network().total().sent - sent, nodes - 1) << "half of them questions";
    EXPECT_EQ(cluster.disk_counters().writes, writes);
  }
}

// The owner's next write: one request to each of the others, and one write on each disk.
TEST(Cluster, AFastWriteIsOneRoundTripAndOneSyncOnEachDisk) {
  Cluster cluster;
  EXPECT_EQ(cluster.Ask(n1, "SET k a"), "OK");
  EXPECT_EQ(cluster.Ask(n1, "SET k b"), "OK");
  EXPECT_TRUE(cluster.Converges());
  cluster.RunFor(Milliseconds(300));  // the logs are sealed
  const uint64_t sent = cluster.network().total().sent;
  const uint64_t syncs = cluster.disk_counters().syncs;
  EXPECT_EQ(cluster.Ask(n1, "SET k c"), "OK");
  EXPECT_LE(cluster.network().total().sent - sent, 4u) << "two requests, at most two answers yet";
  cluster.RunFor(Milliseconds(40));
  EXPECT_EQ(cluster.disk_counters().syncs - syncs, 3u);
}

// What waits while an entry is being agreed on shares the next one.
TEST(Cluster, RequestsOfOneObjectShareEntriesAndKeepTheirOrder) {
  Cluster cluster;
  EXPECT_EQ(cluster.Ask(n1, "SET k 0"), "OK");
  const std::vector<Result> answers = cluster.DoAtOnce(n1, "INCR k", 20);
  ASSERT_EQ(answers.size(), 20u);
  for (size_t i = 0; i < answers.size(); ++i) {
    ASSERT_EQ(answers[i].outcome, Outcome::kOk);
    EXPECT_EQ(ToString(answers[i].replies[0]), "(integer) " + std::to_string(i + 1));
  }
  EXPECT_LE(answers.back().version, EntryId(3));
}

TEST(Cluster, OfThoseWhoCompareAndSetAtOnceExactlyOneSucceeds) {
  Cluster cluster;
  EXPECT_EQ(cluster.Ask(n1, "SET k 0"), "OK");
  for (int seen = 0; seen < 100; ++seen) {
    const std::string line = "SET k " + std::to_string(seen + 1) + " IFEQ " + std::to_string(seen);
    int successes = 0;
    for (const Cluster::Answer& answer :
         {cluster.Begin(n1, line), cluster.Begin(n2, line), cluster.Begin(n3, line)}) {
      ASSERT_TRUE(cluster.RunUntil([&] { return answer->has_value(); }, Seconds(10)));
      successes += (*answer)->replies.at(0) == model::Reply::Ok() ? 1 : 0;
    }
    ASSERT_EQ(successes, 1) << line;
  }
  EXPECT_EQ(cluster.Ask(n2, "GET k"), "\"100\"");
}

// Each client sends its next write within a millisecond after its answer.
TEST(Cluster, NodesThatHammerOneKeyAllGetOnInEverySecond) {
  Cluster cluster;
  std::array<Cluster::Answer, 3> open;
  for (int second = 0; second < 5; ++second) {
    std::array<int, 3> done{};
    for (uint32_t step = 0; step < 3000; ++step) {
      cluster.RunFor(Microseconds(333));
      const uint32_t i = step % 3;
      if (open[i] != nullptr && !open[i]->has_value()) continue;
      if (open[i] != nullptr && (*open[i])->outcome == Outcome::kOk) ++done[i];
      open[i] = cluster.Begin(NodeId(i + 1), "INCR k");
    }
    EXPECT_THAT(done, testing::Each(testing::Gt(std::ranges::max(done) / 3)))
        << "second " << second;
  }
  EXPECT_LE(cluster.stats().prepares, 3 * cluster.stats().writes);
}

// Node 1 always has its next entry ready, so it never needs a prepare.
TEST(Cluster, ANodeThatWritesWithoutABreakStarvesNoOther) {
  for (const uint32_t nodes : {3u, 5u}) {
    Cluster cluster(nodes);
    for (int i = 0; i < 100; ++i) {
      const Instant began = cluster.now();
      const Cluster::Answer answer = cluster.Begin(n2, i % 2 == 0 ? "GET k" : "INCR k");
      while (cluster.now() - began < Milliseconds(50)) {
        cluster.Begin(n1, "INCR k");
        cluster.RunFor(Microseconds(100));
      }
      ASSERT_TRUE(answer->has_value()) << nodes << " nodes, request " << i;
      EXPECT_EQ((*answer)->outcome, Outcome::kOk);
    }
  }
}

TEST(Cluster, WritesGoOnWhileOneOfThreeIsDown) {
  Cluster cluster;
  EXPECT_EQ(cluster.Ask(n1, "SET k a"), "OK");
  cluster.Crash(n1);
  EXPECT_EQ(cluster.Ask(n2, "SET k b"), "OK");
  EXPECT_EQ(cluster.Ask(n3, "GET k"), "\"b\"");
  cluster.Start(n1);
  cluster.AwaitServing(n1);
  EXPECT_EQ(cluster.Ask(n1, "GET k"), "\"b\"");
  EXPECT_TRUE(cluster.Converges());
}

TEST(Cluster, WritesGoOnWhileTwoOfFiveAreDown) {
  Cluster cluster(5);
  cluster.Crash(n1);
  cluster.Crash(n4);
  EXPECT_EQ(cluster.Ask(n2, "SET k a"), "OK");
  cluster.Start(n1);
  cluster.Start(n4);
  cluster.Crash(n2);
  cluster.Crash(n3);
  cluster.AwaitServing(n1);
  cluster.AwaitServing(n4);
  EXPECT_EQ(cluster.Ask(n4, "GET k"), "\"a\"");
}

TEST(Cluster, AMinorityAnswersNobody) {
  Cluster cluster;
  EXPECT_EQ(cluster.Ask(n1, "SET k a"), "OK");
  cluster.Partition({{n1}, {n2, n3}});
  EXPECT_EQ(cluster.Ask(n1, "SET k b"), "unknown");
  EXPECT_NE(cluster.Ask(n1, "GET k"), "\"a\"");
  EXPECT_EQ(cluster.Ask(n2, "SET k c"), "OK");
  cluster.HealNetwork();
  EXPECT_TRUE(cluster.Converges());
  EXPECT_EQ(cluster.Ask(n1, "STRLEN k"), "(integer) 1");
}

TEST(Cluster, NothingAcknowledgedIsLostWhenAllNodesLosePower) {
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    Cluster cluster(3, seed);
    for (int i = 1; i <= 5; ++i) {
      ASSERT_EQ(cluster.Ask(n1, "INCRBY k 1"), "(integer) " + std::to_string(i));
    }
    cluster.CrashAll();
    cluster.StartAll();
    cluster.AwaitServing(n3);
    ASSERT_EQ(cluster.Ask(n3, "GET k"), "\"5\"") << "seed " << seed;
  }
}

TEST(Cluster, NothingAcknowledgedIsLostWhenAllProcessesAreKilledAndThenPowerFails) {
  Cluster cluster;
  EXPECT_EQ(cluster.Ask(n1, "SET k a"), "OK");
  for (const NodeId node : cluster.nodes()) {
    cluster.KillProcess(node);
    cluster.Start(node);
  }
  cluster.AwaitServing(n2);
  EXPECT_EQ(cluster.Ask(n2, "GET k"), "\"a\"");
  cluster.CrashAll();
  cluster.StartAll();
  cluster.AwaitServing(n2);
  EXPECT_EQ(cluster.Ask(n2, "GET k"), "\"a\"");
}

TEST(Cluster, ARetryAtAnotherNodeAfterARestartOfAllTakesEffectOnce) {
  Cluster cluster;
  const RequestId id{ClientId(1), 1, EntryId(0)};
  EXPECT_EQ(cluster.Ask(n1, "INCRBY k 5", id), "(integer) 5");
  cluster.CrashAll();
  cluster.StartAll();
  cluster.AwaitServing(n2);
  EXPECT_EQ(cluster.Ask(n2, "INCRBY k 5", id), "(integer) 5");
  EXPECT_EQ(cluster.Ask(n2, "GET k"), "\"5\"");
}

TEST(Cluster, APausedNodeDelaysNobodyAndCatchesUp) {
  Cluster cluster;
  cluster.Pause(n3);
  const Instant before = cluster.now();
  EXPECT_EQ(cluster.Ask(n1, "SET k a"), "OK");
  EXPECT_LT(cluster.now() - before, Milliseconds(100));
  cluster.RunFor(Seconds(2));
  cluster.Resume(n3);
  EXPECT_EQ(cluster.Ask(n3, "GET k"), "\"a\"");
  EXPECT_TRUE(cluster.Converges());
}

// Its heartbeats go on, so nothing else would tell an operator that it casts no votes.
TEST(Cluster, ANodeSaysSoWhileItsDiskIsStalled) {
  Cluster cluster;
  const auto stalled = [&](NodeId node) {
    return cluster.host(node, ShardId()).replica().stats().shards_stalled;
  };
  EXPECT_EQ(cluster.Ask(n1, "SET k 1"), "OK");
  cluster.RunFor(Seconds(10));
  cluster.StallDisk(n2, Seconds(5));
  EXPECT_EQ(cluster.Ask(n1, "SET k 2"), "OK");
  cluster.RunFor(Seconds(1));
  EXPECT_EQ(stalled(n2), 0u) << "to be idle before is no waiting";
  cluster.RunFor(Seconds(3));
  EXPECT_EQ(stalled(n1), 0u);
  EXPECT_EQ(stalled(n2), 1u);
  cluster.RunFor(Seconds(2));
  EXPECT_EQ(stalled(n2), 0u);
}

TEST(Cluster, AStalledDiskDelaysNobodyElse) {
  Cluster cluster;
  cluster.StallDisk(n2, Seconds(5));
  const Instant before = cluster.now();
  EXPECT_EQ(cluster.Ask(n1, "SET k a"), "OK");
  EXPECT_LT(cluster.now() - before, Milliseconds(100));
  EXPECT_EQ(cluster.Ask(n3, "GET k"), "\"a\"");
}

TEST(Cluster, WallClocksThatDifferByADayChangeNoAnswer) {
  Cluster cluster;
  cluster.JumpWall(n1, Seconds(86'400));
  cluster.JumpWall(n2, Seconds(-86'400));
  EXPECT_EQ(cluster.Ask(n1, "SET k a"), "OK");
  EXPECT_EQ(cluster.Ask(n2, "APPEND k b"), "(integer) 2");
  EXPECT_EQ(cluster.Ask(n3, "GET k"), "\"ab\"");
}

TEST(Cluster, AReplicaThatMissedEverythingCatchesUpByAntiEntropyAlone) {
  Cluster cluster;
  cluster.Isolate(n3);
  EXPECT_EQ(cluster.Ask(n1, "SET k a"), "OK");
  EXPECT_EQ(cluster.Ask(n1, "SET j b"), "OK");
  cluster.RunFor(Seconds(3));
  cluster.HealNetwork();
  EXPECT_TRUE(cluster.Converges());
}

TEST(Cluster, ANodeThatCannotBeHeardDoesNotStopTheOthers) {
  Cluster cluster;
  cluster.BlockOneWay(n1, n2);
  cluster.BlockOneWay(n1, n3);
  EXPECT_EQ(cluster.Ask(n2, "SET k a"), "OK");
  EXPECT_EQ(cluster.Ask(n3, "GET k"), "\"a\"");
  cluster.HealNetwork();
  EXPECT_TRUE(cluster.Converges());
}

// Whoever sends but hears nothing is of no use to the others, nor they to it.
TEST(Cluster, OnlyThoseWhoHearEachOtherCountAsVoters) {
  Cluster cluster;
  const auto voters = [&cluster](NodeId node) {
    return cluster.HostOf(node, "k").shard()->stats().voters;
  };
  cluster.RunFor(Seconds(2));
  EXPECT_EQ(voters(n1), 3u);
  for (const NodeId other : {n2, n3}) cluster.BlockOneWay(other, n1);
  cluster.RunFor(Seconds(7));
  EXPECT_EQ(voters(n1), 1u);
  EXPECT_EQ(voters(n2), 2u);
  cluster.HealNetwork();
  cluster.RunFor(Seconds(2));
  EXPECT_EQ(voters(n1), 3u);
}

TEST(Cluster, TwoClocksThatDifferDecideNothing) {
  Cluster cluster;
  EXPECT_EQ(cluster.Ask(n1, "SET k v PXAT 1"), "OK");  // long ago
  EXPECT_EQ(cluster.Ask(n1, "SET k v PXAT 9000000000000"), "OK");
  cluster.CrashAll();
  cluster.JumpWall(n2, Seconds(3600));
  for (const NodeId node : {n1, n2}) {
    cluster.Start(node);
    cluster.AwaitServing(node);
  }
  cluster.RunFor(Seconds(1));
  EXPECT_EQ(cluster.Ask(n1, "GET k"), "\"v\"");
  EXPECT_EQ(cluster.Ask(n1, "SET other v"), "OK");
  for (const char* line : {"SET k v EX 10", "EXPIRE k 10", "PTTL k"}) {
    EXPECT_THAT(cluster.Ask(n1, line), testing::HasSubstr("CLOCKS not done")) << line;
  }
  cluster.Start(n3);
  cluster.AwaitServing(n3);
  cluster.RunFor(Seconds(1));
  EXPECT_EQ(cluster.Ask(n1, "SET k v EX 10"), "OK");
}

// Node 3 has missed the last write of one key, and asks for all of them at once.
void ExpectSharedReads(uint32_t bundle_items_max) {
  constexpr int kKeys = 20, kMissed = 7;
  WorldOptions options = Cluster::Options(3, false);
  options.shard->bundle_items_max = bundle_items_max;
  Cluster cluster(options, 1);
  const auto key = [](int i) { return "k" + std::to_string(i); };
  for (int i = 0; i < kKeys; ++i) ASSERT_EQ(cluster.Ask(n1, "INCR " + key(i)), "(integer) 1");
  cluster.RunFor(Milliseconds(100));
  for (const NodeId other : {n1, n2}) cluster.network().SetBlocked(other, n3, true);
  ASSERT_EQ(cluster.Ask(n1, "INCR " + key(kMissed)), "(integer) 2");
  cluster.RunFor(Milliseconds(100));
  for (const NodeId other : {n1, n2}) {
    cluster.network().ResetConnection(other, n3);
    cluster.network().SetBlocked(other, n3, false);
  }
  cluster.RunFor(Milliseconds(100));
  size_t bundles = 0, unchanged = 0;
  cluster.set_on_message([&](const Hop&, const Message& sent) {
    if (const std::vector<Message>& items = cluster.sent_items(); !items.empty()) {
      bundles += &sent == &items.back() && std::holds_alternative<ReadQuery>(sent.body);
      unchanged += std::holds_alternative<ReadReply>(sent.body);
    }
    bundles += std::holds_alternative<ReadBundle>(sent.body);
    if (const auto* reply = std::get_if<UnchangedBundle>(&sent.body))
      unchanged += reply->queries.size();
  });
  std::vector<Cluster::Answer> answers;
  for (int i = 0; i < kKeys; ++i) answers.push_back(cluster.Begin(n3, "GET " + key(i)));
  cluster.RunFor(Milliseconds(100));
  cluster.set_on_message(nullptr);
  for (int i = 0; const Cluster::Answer& answer : answers) {
    ASSERT_TRUE(answer->has_value() && (*answer)->outcome == Outcome::kOk) << i;
    EXPECT_EQ((*answer)->replies[0].text, i++ == kMissed ? "2" : "1");
  }
  EXPECT_EQ(bundles, 1u);
  EXPECT_EQ(unchanged, kKeys - 1u);
}

TEST(Cluster, ManyReadsShareTheirMessagesAndEachSeesTheLastWrite) {
  ExpectSharedReads(kBundleItemsMax);
}
TEST(Cluster, ManyReadsShareTheirMessagesWithoutRowsToo) { ExpectSharedReads(0); }

// Each of the three nodes without a replica needs one read for its long poll.
TEST(ForwardedWaiters, DoNotReadTheirKeyAfterAWriteToAnother) {
  constexpr uint64_t kWrites = 20;
  Cluster cluster(6);
  cluster.RunFor(Seconds(1));
  for (const NodeId node : cluster.nodes()) {
    Request request;
    request.object = "t";
    request.waiter = node.value();
    request.commands = {std::get<model::Command>(model::ParseCommand({"BLPOP", "{t}queue", "2"}))};
    cluster.HostOf(node, "t").Submit(std::move(request), [](const Result&) {});
  }
  cluster.RunFor(Milliseconds(50));
  const uint64_t before = cluster.stats().reads;
  for (uint64_t i = 0; i < kWrites; ++i) {
    cluster.Begin(n1, "INCR {t}other");
    cluster.RunFor(Milliseconds(20));
  }
  EXPECT_GE(cluster.stats().reads - before, kWrites * 3);
  EXPECT_LE(cluster.stats().reads - before, kWrites * 4);
}

}  // namespace
}  // namespace paxosstore::sim
