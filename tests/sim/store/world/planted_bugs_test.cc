// What happens in the background, or where a disk is full, shows in no client's history: scripted
// clusters ask for it. Each check passes, and fails with its planted bug.
#include <paxsim/buggify.h>

#include <algorithm>
#include <map>

#include "core/base/planted_bug.h"
#include "core/replica/context/shard_options.h"
#include "sim/lib/machines/network_faults.h"
#include "sim/store/shards/disk_verbs.h"
#include "storage/entries/memory_file.h"
#include "tests/nightly/nightly.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

constexpr bool kRepair = true;

// What is wrong; empty: nothing.
using Check = std::string (*)(uint64_t seed);

std::string AFullDiskTakesNoData(uint64_t seed) {
  Cluster cluster(3, seed);
  EXPECT_EQ(cluster.Ask(n1, "SET k v"), "OK");
  SetDiskFull(cluster, n1, true);
  EXPECT_EQ(cluster.Ask(n2, "SET k v"), "OK");  // n1 looks at its disk when it writes
  if (cluster.Ask(n1, "SET k w") == "OK") return "data is taken";
  if (cluster.Ask(n1, "GET k") != "\"v\"") return "nothing can be read";
  if (cluster.Ask(n1, "DEL k") != "(integer) 1") return "nothing can be deleted";
  if (cluster.Ask(n2, "SET k w") != "OK") return "the others take nothing either";
  SetDiskFull(cluster, n1, false);
  if (cluster.Ask(n1, "SET k x") != "OK") return "it does not notice that there is space";
  return {};
}

// Alone, and together with others that fit.
std::string AnObjectStopsGrowing(uint64_t seed) {
  Cluster cluster(3, seed);
  cluster.MayFail();
  const std::string half(20 << 10, 'x');
  if (cluster.Ask(n1, "APPEND k " + half) != "(integer) 20480") return "what fits is refused";
  const std::vector<Result> results = cluster.DoAtOnce(n1, "APPEND k " + half, 3);
  for (const Result& result : results) {
    if (result.outcome != Outcome::kRefused || !result.for_good) return "it grows on";
  }
  if (cluster.Ask(n2, "STRLEN k") != "(integer) 20480") return "a refused write was done";
  if (cluster.Ask(n1, "APPEND k y") != "(integer) 20481") return "what fits is refused later";
  return cluster.judge().failure().value_or(Failure()).what;
}

// What n2 knew of the loss of n1 is gone with a file. If nobody notices, both ignore each other.
std::string AMissingFileIsNoticed(uint64_t seed) {
  Cluster cluster(3, seed, kRepair);
  cluster.MayFail();
  if (cluster.Ask(n1, "SET k v") != "OK") return "nothing works";
  const auto rejoined = [&cluster](NodeId node) {
    if (!cluster.serving(node)) return false;
    ReplicaHost& host = cluster.HostOf(node, "k");
    return host.generations().knows_all && !host.shard()->Inspect("k").recovering;
  };
  WipeDisk(cluster, n1);
  cluster.Start(n1);
  if (!cluster.RunUntil([&] { return rejoined(n1); }, Seconds(60))) return "n1 does not rejoin";
  RemoveFile(cluster, n2, "memory");
  cluster.Start(n2);
  if (!cluster.RunUntil([&] { return rejoined(n2); }, Seconds(60))) return "n2 does not rejoin";
  cluster.Crash(n3);
  if (cluster.Ask(n1, "SET k w") != "OK") return "two of three do not suffice";
  return cluster.Ask(n2, "GET k") == "\"w\"" ? "" : "nothing can be read";
}

// The file in which the node's log ends.
std::string EndOfLog(Cluster& cluster, NodeId node) {
  const DiskModel& disk = cluster.HostOf(node, "k").disk();
  const std::string bytes = *disk.DurableContents("memory", 0, disk.DurableDataEnd("memory"));
  return storage::SlotName(storage::DecodeMemory(bytes)->log_end.slots.front().slot);
}

// They start without n2.
std::string WhatN1AndN3Forget(Cluster& cluster) {
  cluster.Start(n1);
  cluster.Start(n3);
  cluster.RunFor(Seconds(1));
  if (cluster.judge().failed()) return cluster.judge().failure()->what;
  return cluster.Ask(n3, "GET k") == "\"old\"" ? "a write is forgotten" : "";
}

// n1 knows alone that k has changed, and loses the file that says so. n3 is of before, and knows
// little of n1's log.
std::string TheEndOfALogIsMissed(uint64_t seed) {
  Cluster cluster(3, seed, kRepair);
  cluster.MayFail();
  for (int i = 0; i < 20; ++i) {
    if (cluster.Ask(n1, "SET k" + std::to_string(i) + " " + std::string(1000, 'v')) != "OK") {
      return "nothing works";
    }
  }
  if (cluster.Ask(n1, "SET k old") != "OK") return "nothing works";
  cluster.RunFor(Milliseconds(300));
  cluster.Crash(n3);
  const std::string before = EndOfLog(cluster, n1);
  for (int i = 0; EndOfLog(cluster, n1) == before; ++i) {
    if (cluster.Ask(n1, "SET f" + std::to_string(i) + " " + std::string(1000, 'w')) != "OK") {
      return "two of three do not suffice";
    }
  }
  if (cluster.Ask(n1, "SET k new") != "OK") return "two of three do not suffice";
  cluster.RunFor(Milliseconds(300));
  cluster.Crash(n2);
  RemoveFile(cluster, n1, EndOfLog(cluster, n1));
  return WhatN1AndN3Forget(cluster);
}

// The same, but the file is there, as it was before the write.
std::string AnOldEndOfALogIsMissed(uint64_t seed) {
  Cluster cluster(3, seed, kRepair);
  cluster.MayFail();
  if (cluster.Ask(n1, "SET k old") != "OK") return "nothing works";
  cluster.RunFor(Milliseconds(300));
  cluster.Crash(n3);
  SnapshotDisk(cluster, n1);
  if (cluster.Ask(n1, "SET k new") != "OK") return "two of three do not suffice";
  cluster.RunFor(Seconds(2));
  cluster.Crash(n2);
  cluster.Crash(n1);
  cluster.HostOf(n1, "k").disk().LoseFile(EndOfLog(cluster, n1), true);
  return WhatN1AndN3Forget(cluster);
}

// Else an object whose last entry the others have lost rests on elements that nobody has.
std::string TheLogSaysFirstWhyElementsGo(uint64_t seed) {
  Cluster cluster(3, seed);
  StorageEngine& engine = cluster.HostOf(n1, "k").engine();
  const auto flush = [&] {
    cluster.RunFor(Milliseconds(30));
    engine.Flush([](const absl::Status&) {});
    cluster.RunFor(Milliseconds(20));
  };
  for (int i = 0; i < 40; ++i) {  // more than the log keeps of what the engine has
    EXPECT_EQ(cluster.Ask(n1, "HSET k f" + std::to_string(i) + " v"), "(integer) 1");
  }
  flush();
  EXPECT_EQ(cluster.Ask(n1, "DEL k"), "(integer) 1");
  flush();
  cluster.CrashAll();
  cluster.Start(n1);
  cluster.AwaitServing(n1);
  const LogState log = cluster.HostOf(n1, "k").shard()->Inspect("k");
  const bool has_elements = log.chosen_value->elements != Value::Elements::kNone;
  const bool are_here = cluster.HostOf(n1, "k").engine().Applied("k") != EntryId();
  return has_elements && !are_here ? "the elements are gone, and the log does not say why" : "";
}

// Else the space comes back only once anti-entropy has gone by.
std::string NearlyFullDisksKnowWhatIsDeleted(uint64_t seed) {
  Cluster cluster(3, seed);
  for (const NodeId node : cluster.nodes()) {
    cluster.HostOf(node, "k").disk().set_free_bytes(cluster.options().store.free_bytes_min);
  }
  EXPECT_EQ(cluster.Ask(n1, "SET k v"), "OK");
  EXPECT_EQ(cluster.Ask(n1, "DEL k"), "(integer) 1");
  cluster.RunFor(Milliseconds(20));
  cluster.CrashAll();
  cluster.Start(n1);
  cluster.AwaitServing(n1);
  const LogState log = cluster.HostOf(n1, "k").shard()->Inspect("k");
  return log.chosen_value->live_keys == 0 ? "" : "the log still holds what was deleted";
}

// n1 has accepted what n2 told a client to be done; then n2 and n3 lose their disks. Only the
// operator can say that what is left has to do, and while that happens n1 is cut off.
std::string OneGoesAheadWhenAKeyIsRecovered(uint64_t seed) {
  Cluster cluster(3, seed, kRepair);
  cluster.MayFail();
  if (cluster.Ask(n1, "SET k old") != "OK") return "nothing works";
  cluster.RunFor(Milliseconds(300));
  cluster.Crash(n3);
  if (cluster.Ask(n2, "SET k new") != "OK") return "two of three do not suffice";
  for (const NodeId node : {n2, n3}) WipeDisk(cluster, node);
  for (const NodeId node : {n2, n3}) cluster.Start(node);
  cluster.RunFor(Seconds(5));
  if (cluster.Ask(n1, "GET k") == "\"old\"") return "what may be lost is passed over";
  const auto recovered = [&cluster] {
    bool recovering = false;
    for (const NodeId node : cluster.nodes()) {
      recovering = cluster.HostOf(node, "k").shard()->Recover("k") || recovering;
    }
    return !recovering;
  };
  recovered();
  cluster.RunFor(Milliseconds(5));
  cluster.Isolate(n1);
  if (cluster.Ask(n2, "GET k") == "\"old\"") return "what n1 has accepted is passed over";
  cluster.HealNetwork();
  for (int i = 0; i < 20 && !recovered(); ++i) cluster.RunFor(Milliseconds(500));
  return cluster.Ask(n2, "GET k") == "\"new\"" ? "" : "k does not come back";
}

// n2 begins on an empty folder; later its old one is back. If nobody tells it, the others ignore it
// for ever.
std::string AnOldFolderIsNoticed(uint64_t seed) {
  Cluster cluster(3, seed, kRepair);
  cluster.MayFail();
  if (cluster.Ask(n1, "SET k v") != "OK") return "nothing works";
  cluster.RunFor(Milliseconds(300));
  SnapshotDisk(cluster, n2);
  WipeDisk(cluster, n2);
  const auto votes = [&cluster](uint32_t generation) {
    if (!cluster.serving(n2)) return false;
    ReplicaHost& host = cluster.HostOf(n2, "k");
    return host.generations().own >= Generation(generation) &&
           !host.shard()->Inspect("k").recovering;
  };
  cluster.Start(n2);
  if (!cluster.RunUntil([&] { return votes(1); }, Seconds(60))) return "n2 does not rejoin";
  cluster.RunFor(Seconds(2));
  ReturnOldDisk(cluster, n2);
  cluster.Start(n2);
  if (!cluster.RunUntil([&] { return votes(2); }, Seconds(60))) return "n2 is ignored";
  cluster.Crash(n3);
  return cluster.Ask(n1, "SET k w") == "OK" ? "" : "two of three do not suffice";
}

// n1 is replaced. Its old disk boots again, and meets only n2, which has lost its disk too.
std::string AReplacedMachineStaysFenced(uint64_t seed) {
  Cluster cluster(3, seed, kRepair);
  cluster.MayFail();
  cluster.WriteSome("v");
  const auto has_rejoined = [&cluster](NodeId node) {
    return cluster.serving(node) && cluster.HostOf(node, "k").generations().own != Generation();
  };
  SnapshotDisk(cluster, n1);
  WipeDisk(cluster, n1);
  cluster.Start(n1);
  if (!cluster.RunUntil([&] { return has_rejoined(n1); }, Seconds(5))) return "n1 does not rejoin";
  cluster.RunFor(Seconds(2));
  ReturnOldDisk(cluster, n1);
  WipeDisk(cluster, n2);
  cluster.RunFor(Seconds(1));
  cluster.BlockOneWay(n1, n3);
  cluster.BlockOneWay(n3, n1);
  cluster.StartAll();
  if (cluster.RunUntil([&] { return has_rejoined(n2); }, Seconds(10))) return "n2 trusts it";
  return cluster.HostOf(n1, "k").generations().knows_all ? "the old disk still votes" : "";
}

std::string NoClockDecidesAlone(uint64_t seed) {
  Cluster cluster(3, seed);
  cluster.MayFail();
  cluster.JumpWall(n1, Seconds(3600));
  cluster.RunFor(Seconds(2));
  if (cluster.Ask(n2, "SET k v EX 600") != "OK") return "a time to live is refused";
  if (cluster.Ask(n1, "GET k") != "\"v\"") return "a key goes before its time";
  if (cluster.Ask(n1, "SET lock me EX 2") != "OK") return "a lock is refused";
  cluster.RunFor(Seconds(3));
  if (cluster.Ask(n2, "SET lock me NX EX 2") != "OK") return "a key stays beyond its time";
  return cluster.judge().failure().value_or(Failure()).what;
}

// Of one file nobody knows any more what it is.
std::string DamagedFilesAreKept(uint64_t seed) {
  Cluster cluster(3, seed, kRepair);
  cluster.WriteSome("v");
  cluster.Crash(n3);
  DiskModel& disk = cluster.HostOf(n3, "k").disk();
  EXPECT_TRUE(disk.FlipBit("log-000001", 9, 1).ok());
  const auto damaged = [&disk] {
    return std::ranges::count_if(disk.DurableNames(),
                                 [](const auto& name) { return name.starts_with("damaged-"); });
  };
  cluster.Start(n3);
  if (!cluster.RunUntil([&] { return damaged() > 0; }, Milliseconds(500))) return "it is deleted";
  EXPECT_TRUE(cluster.Converges());
  if (!cluster.RunUntil([&] { return damaged() == 0; }, Seconds(60))) return "it stays for ever";
  return cluster.Ask(n3, "GET k") == "\"v4\"" ? "" : "something is lost";
}

// Much more than a step of anti-entropy looks at.
std::string ARestartedNodeKnowsWhatItHas(uint64_t seed) {
  constexpr uint64_t kKeys = 2000;
  Cluster cluster(3, seed);
  for (uint64_t i = 0; i < kKeys; ++i) cluster.Begin(n1, "SET k" + std::to_string(i) + " v");
  cluster.RunFor(Seconds(1));
  cluster.Restart(n2);
  cluster.AwaitServing(n2);
  cluster.RunFor(Seconds(2));
  const uint64_t keys = cluster.HostOf(n2, "k").shard()->live_keys();
  return keys == kKeys ? "" : "it counts " + std::to_string(keys);
}

// It takes a third of a second to each of the others.
std::string ALargeValueIsSentOnce(uint64_t seed) {
  Cluster cluster(3, seed);
  EXPECT_EQ(cluster.Ask(n1, "SET k v"), "OK");
  int copies = 0;
  cluster.oracles().set_tap([&copies](const Report& report) {
    const auto* send = std::get_if<SendReport>(&report);
    if (send == nullptr || send->from != n1) return;
    const auto* message = std::get_if<PaxosMessage>(&send->message.body);
    if (message != nullptr && ValueBytes(*message) > 20'000) ++copies;
  });
  LimitBandwidth(cluster, n1, 100'000);
  cluster.MayFail();
  const std::string answer = cluster.Ask(n1, "SET k " + std::string(30'000, 'x'));
  if (cluster.judge().failed()) return cluster.judge().failure()->what;
  EXPECT_EQ(answer, "OK");
  return copies == 2 ? "" : std::to_string(copies) + " copies for two nodes";
}

std::string ExpiredKeysGo(uint64_t seed) {
  Cluster cluster(3, seed);
  cluster.RunFor(Milliseconds(200));
  for (int i = 0; i < 50; ++i) {
    EXPECT_EQ(cluster.Ask(n1, "SET k" + std::to_string(i) + " v EX " + (i < 40 ? "2" : "9")), "OK");
  }
  const auto keys = [&cluster](NodeId node) {
    return cluster.HostOf(node, "k").shard()->live_keys();
  };
  if (keys(n1) != 50) return "keys are miscounted";
  cluster.RunFor(Seconds(4));
  if (keys(n1) != 10 || keys(n2) != 10) return "expired keys stay";
  cluster.Crash(n3);
  cluster.RunFor(Seconds(9));
  return keys(n1) == 0 ? "" : "those of the replica that is down stay";
}

// The third one is not to fill what is left of them.
std::string TwoFullDisksOfThreeCanBeEmptied(uint64_t seed) {
  Cluster cluster(3, seed);
  EXPECT_EQ(cluster.Ask(n1, "SET k v"), "OK");
  for (const NodeId node : {n1, n2}) SetDiskFull(cluster, node, true);
  cluster.RunFor(Seconds(2));
  if (cluster.Ask(n3, "SET k longer") == "OK") return "data is taken";
  for (const NodeId node : cluster.nodes()) {
    if (cluster.Ask(node, "GET k") != "\"v\"") return "nothing can be read";
  }
  if (cluster.Ask(n2, "DEL k") != "(integer) 1") return "nothing can be deleted";
  for (const NodeId node : {n1, n2}) SetDiskFull(cluster, node, false);
  cluster.RunFor(Seconds(2));
  return cluster.Ask(n3, "SET k w") == "OK" ? "" : "nobody notices that there is space";
}

// Rot in the log of an object that nobody asks for. Some hits something that is not needed any
// more.
std::string RotIsLookedFor(uint64_t seed) {
  const SometimesCounter sometimes;
  for (uint64_t i = 0; i < 30; ++i) {
    Cluster cluster(3, seed * 30 + i, kRepair);
    EXPECT_EQ(cluster.Ask(n1, "SET k v"), "OK");
    EXPECT_EQ(cluster.Ask(n1, "SET other w"), "OK");
    cluster.RunFor(Milliseconds(300));
    EXPECT_TRUE(RotDisk(cluster, n3, 3));
    cluster.RunFor(Seconds(5));
  }
  const Counts passed = sometimes.counts();
  const uint64_t found = CountOf(passed, "ObjectRecalled") + CountOf(passed, "ObjectForgotten");
  return found > 0 ? "" : "nobody has found any";
}

// An engine gives up what it finds damaged when it opens; the log has not all of it any more.
std::string ElementsComeUnasked(uint64_t seed) {
  Cluster cluster(3, seed);
  for (int i = 0; i < 50; ++i) {
    EXPECT_EQ(cluster.Ask(n1, "HSET k f" + std::to_string(i) + " v"), "(integer) 1");
  }
  cluster.RunFor(Seconds(3));
  StorageEngine& engine = cluster.HostOf(n3, "k").engine();
  const EntryId applied = engine.Applied("k");
  EXPECT_TRUE(engine.Drop("k").ok());
  cluster.RunFor(Seconds(5));
  return engine.Applied("k") == applied ? "" : "n3 has none";
}

// n3 has fallen behind and asks for what has changed; then its engine finds damage and gives up the
// rest.
std::string AChangeRestsOnWhatIsHere(uint64_t seed) {
  Cluster cluster(3, seed);
  const auto set_fields = [&](int from, int to) {
    for (int i = from; i < to; ++i) {
      EXPECT_EQ(cluster.Ask(n1, "HSET k f" + std::to_string(i) + " v"), "(integer) 1");
    }
  };
  set_fields(0, 30);
  cluster.RunFor(Milliseconds(300));
  cluster.Isolate(n3);
  set_fields(30, 33);
  cluster.HealNetwork();
  const Cluster::Answer answer = cluster.Begin(n3, "HLEN k");
  cluster.RunFor(Microseconds(static_cast<int64_t>(seed) * 50));
  EXPECT_TRUE(cluster.HostOf(n3, "k").engine().Drop("k").ok());
  EXPECT_TRUE(cluster.RunUntil([&] { return answer->has_value(); }, Seconds(10)));
  const std::string fields = cluster.Ask(n3, "HGETALL k");
  return std::count(fields.begin(), fields.end(), 'f') == 33 ? "" : "fields are missing: " + fields;
}

// n3 has promised something to n1, and forgets it. n1's process is killed as well, but what it sent
// before may still be under way.
std::string WhatWasPromisedIsPromisedAgain(uint64_t seed) {
  WorldOptions options = Cluster::Options(3, kRepair);
  options.shard->unanimous_writes = false;  // n1 has to prepare
  Cluster cluster(options, seed);
  cluster.MayFail();  // The failure of an oracle makes the last RunUntil return false.
  EXPECT_EQ(cluster.Ask(n2, "SET k v"), "OK");
  cluster.RunFor(Milliseconds(300));
  std::map<NodeId, Ballot> promised;
  cluster.oracles().set_tap([&promised](const Report& report) {
    const auto* durable = std::get_if<DurableReport>(&report);
    if (durable == nullptr || durable->record.kind != EntryRecord::Kind::kPromise) return;
    promised[durable->node] = std::max(promised[durable->node], durable->record.promised);
  });
  cluster.Isolate(n1);
  cluster.Begin(n1, "SET k w");
  EXPECT_TRUE(cluster.RunUntil([&] { return promised.contains(n1); }, Seconds(1)));
  cluster.KillProcess(n1);
  WipeDisk(cluster, n3);
  cluster.HealNetwork();
  cluster.Start(n1);
  cluster.Start(n3);
  const auto is_bound = [&] { return promised[n3] >= promised[n1]; };
  return cluster.RunUntil(is_bound, Seconds(10)) ? "" : "n3 is bound by nothing";
}

// n2 has never heard of the object; n1 and n3 had chosen its first entry, and n3 has forgotten it.
std::string NobodyIsBelievedAlone(uint64_t seed) {
  Cluster cluster(3, seed, kRepair);
  cluster.MayFail();
  cluster.Isolate(n2);
  EXPECT_EQ(cluster.Ask(n1, "SET k first"), "OK");
  WipeDisk(cluster, n3);
  cluster.HealNetwork();
  SetLinkCut(cluster, n1, n2, true);
  cluster.Start(n3);
  // All have put aside what n3 had said, and its inventory is about to begin.
  ReplicaHost& host = cluster.HostOf(n3, "k");
  EXPECT_TRUE(
      cluster.RunUntil([&] { return host.holds() && host.generations().announced; }, Seconds(5)));
  SetLinkCut(cluster, n1, n3, true);
  cluster.RunFor(Seconds(3));
  EXPECT_NE(cluster.Ask(n2, "SET k second"), "OK");
  return cluster.judge().failed() ? cluster.judge().failure()->what : "";
}

struct Case {
  PlantedBug bug;
  const char* name;
  Check check;
};

class ClusterBug : public testing::TestWithParam<Case> {
 protected:
  ~ClusterBug() override { internal_planted_bug::active = PlantedBug::kNone; }
};

TEST_P(ClusterBug, FailsACheckThatPassesWithoutIt) {
  for (uint64_t seed = 1; seed <= ShortOrNightly(2, 20); ++seed)
    ASSERT_EQ(GetParam().check(seed), "") << seed;
  internal_planted_bug::active = GetParam().bug;
  for (uint64_t seed = 1; seed <= 100; ++seed) {
    if (!GetParam().check(seed).empty()) return;
  }
  FAIL() << GetParam().name << " makes no difference";
}

#define CASE(bug, check) \
  Case { BugNamed(#bug), #bug, check }
INSTANTIATE_TEST_SUITE_P(
    All, ClusterBug,
    testing::Values(
        CASE(kFullDiskIgnored, AFullDiskTakesNoData),
        CASE(kObjectsGrowForEver, AnObjectStopsGrowing),
        CASE(kOldMemoryBelieved, AMissingFileIsNoticed),
        CASE(kLogEndNotMissed, TheEndOfALogIsMissed),
        CASE(kEndOfLogNotNamed, AnOldEndOfALogIsMissed),
        CASE(kDroppedBeforeMarked, TheLogSaysFirstWhyElementsGo),
        CASE(kMarkedOnlyWhenFull, NearlyFullDisksKnowWhatIsDeleted),
        CASE(kAllMakeDo, OneGoesAheadWhenAKeyIsRecovered),
        CASE(kOldFolderBelieved, AnOldFolderIsNoticed), CASE(kOwnClockDecides, NoClockDecidesAlone),
        CASE(kFencesForgotten, AReplacedMachineStaysFenced),
        CASE(kDamagedFilesRemoved, DamagedFilesAreKept),
        CASE(kAntiEntropyNeverHurries, ARestartedNodeKnowsWhatItHas),
        CASE(kLargeSentAgain, ALargeValueIsSentOnce), CASE(kExpiredOnlyIfAsked, ExpiredKeysGo),
        CASE(kOthersRoomIgnored, TwoFullDisksOfThreeCanBeEmptied),
        CASE(kNothingScrubbed, RotIsLookedFor), CASE(kBehindUntilAsked, ElementsComeUnasked),
        CASE(kCopyRestsOnNothing, AChangeRestsOnWhatIsHere),
        CASE(kRecoveryIgnoresPromises, WhatWasPromisedIsPromisedAgain),
        CASE(kInventoryOfOne, NobodyIsBelievedAlone)),
    [](const auto& one) { return std::string(one.param.name); });

}  // namespace
}  // namespace paxosstore::sim
