// What each kind of fault does to a world, when the injector carries it out.
#include <gtest/gtest.h>

#include "core/replica/context/shard_stats.h"
#include "sim/store/run/faults/fault_table.h"
#include "sim/store/run/faults/store_injector.h"
#include "tests/sim/store/world/scripted_world.h"

namespace paxosstore::sim {
namespace {

const NodeId n1(1), n2(2), n3(3);

WorldOptions Options() {
  WorldOptions options;
  options.store.segment_bytes = 64 << 10;
  options.objects = {"k"};
  return options;
}

// A cluster that serves, and a plan whose times count from there.
class FaultyRun {
 public:
  explicit FaultyRun(FaultPlan plan) : world_(1, Options()) {
    world_.StartAll();
    world_.RunFor(Milliseconds(100));
    for (Fault& fault : plan) fault.at = world_.now() + (fault.at - Instant{});
    injector_.emplace(&world_, std::move(plan));
  }
  ~FaultyRun() { EXPECT_FALSE(world_.judge().failed()) << world_.judge().failure()->what; }

  ScriptedWorld& world() { return world_; }
  uint64_t count(FaultKind kind) const { return CountOf(injector_->counts(), kind.name()); }
  void Write(NodeId node) {
    Request request;
    request.commands.push_back(
        std::get<model::Command>(model::ParseCommand({"SET", "k", std::to_string(++writes_)})));
    request.object = "k";
    world_.HostOf(node, "k").Submit(std::move(request), [](Result) {});
  }

 private:
  ScriptedWorld world_;
  std::optional<StoreInjector> injector_;
  int writes_ = 0;
};

constexpr Instant At(int64_t ms) { return Instant{} + Milliseconds(ms); }

TEST(Injector, ACrashBeforeASyncStrikesBetweenItsBeginAndItsEnd) {
  FaultyRun run({{.at = At(1), .kind = faults::kCrashBeforeSync, .node = n1}});
  run.world().RunFor(Milliseconds(500));  // nothing is written: not even a seal
  ASSERT_TRUE(run.world().running(n1));
  const uint64_t syncs = run.world().host(n1, ShardId(0)).disk().counters().syncs;
  run.Write(n1);
  ASSERT_TRUE(run.world().RunUntil([&] { return !run.world().running(n1); }, Milliseconds(50)));
  EXPECT_EQ(run.world().host(n1, ShardId(0)).disk().counters().syncs, syncs);
  EXPECT_EQ(run.count(faults::kCrashBeforeSync), 1u);
}

TEST(Injector, ACrashDuringAStartStrikesSoLongAfterItsBegin) {
  FaultyRun run(
      {{.at = At(1), .kind = faults::kCrash, .node = n2},
       {.at = At(2), .kind = faults::kCrashDuringStart, .node = n2, .length = Microseconds(150)},
       {.at = At(10), .kind = faults::kRestart, .node = n2},
       {.at = At(20), .kind = faults::kRestart, .node = n2}});
  const Instant begin = run.world().now();
  run.world().RunTo(begin + Microseconds(10'140));
  EXPECT_TRUE(run.world().running(n2));
  EXPECT_FALSE(run.world().serving(n2));
  run.world().RunTo(begin + Microseconds(10'160));
  EXPECT_FALSE(run.world().running(n2));
  run.world().RunTo(begin + Milliseconds(40));
  EXPECT_TRUE(run.world().serving(n2)) << "once only";
}

TEST(Injector, AZoneCrashesAsOne) {
  FaultyRun run({{.at = At(1), .kind = faults::kCrashZone, .nodes = 0b101}});
  run.world().RunFor(Milliseconds(2));
  EXPECT_FALSE(run.world().running(n1));
  EXPECT_TRUE(run.world().running(n2));
  EXPECT_FALSE(run.world().running(n3));
}

TEST(Injector, ALinkIsCutAndRestoredByItself) {
  FaultyRun run({{.at = At(1), .kind = faults::kCutLink, .node = n1, .nodes = 0b100},
                 {.at = At(5), .kind = faults::kRestoreLink, .node = n1, .nodes = 0b100}});
  NetworkModel& network = run.world().network();
  run.world().RunFor(Milliseconds(2));
  EXPECT_TRUE(network.blocked(n1, n3) && network.blocked(n3, n1));
  EXPECT_FALSE(network.blocked(n1, n2) || network.blocked(n2, n3));
  run.world().RunFor(Milliseconds(4));
  EXPECT_FALSE(network.blocked(n1, n3) || network.blocked(n3, n1));
}

TEST(Injector, ASlowDiskStaysSlowWhileItsReadsFail) {
  FaultyRun run({{.at = At(1), .kind = faults::kSlowDisk, .node = n1, .length = Milliseconds(90)},
                 {.at = At(2), .kind = faults::kReadErrors, .node = n1, .amount = 30},
                 {.at = At(3), .kind = faults::kSlowDisk, .node = n1}});
  const auto options = [&] { return run.world().host(n1, ShardId(0)).disk().options(); };
  run.world().RunFor(Milliseconds(2));
  EXPECT_EQ(options().sync_latency.jitter, Milliseconds(90));
  EXPECT_EQ(options().read_errors.numerator, 30u);
  run.world().RunFor(Milliseconds(2));
  EXPECT_EQ(options().sync_latency.jitter, Options().disk.sync_latency.jitter);
  EXPECT_EQ(options().read_errors.numerator, 30u);
}

TEST(Injector, RotWaitsForNothingAndIsCountedWhereItStruck) {
  FaultyRun run({{.at = At(300), .kind = faults::kBitRot, .node = n3, .amount = 2}});
  run.Write(n1);
  run.world().RunFor(Milliseconds(400));
  EXPECT_EQ(run.world().disk_counters().flipped_bits, 2u);
  EXPECT_FALSE(run.world().undamaged(n3));
  EXPECT_TRUE(run.world().undamaged(n1));
}

TEST(Injector, APlannedStopFinishesAnOpenWriteAndPutsOffTheRestart) {
  FaultyRun run({{.at = At(0), .kind = faults::kStopProcess, .node = n1},
                 {.at = At(1), .kind = faults::kRestart, .node = n1}});
  run.Write(n1);
  run.world().RunFor(Milliseconds(50));
  ReplicaHost& host = run.world().HostOf(n1, "k");
  EXPECT_TRUE(host.stopping());
  EXPECT_EQ(host.stats().writes, 1u);
  run.world().RunFor(Seconds(1));
  EXPECT_EQ(host.starts(), 2u);
  EXPECT_TRUE(run.world().serving(n1));
}

TEST(Injector, EveryDiskAndLinkFaultIsCarriedOutUnderItsOwnName) {
  FaultPlan plan;
  for (size_t i = 0; i < StoreFaultKinds().size(); ++i) {
    const FaultKind kind = StoreFaultKinds()[i];
    if (ExceedsPromise(kind) || NeedsWholeNodes(kind)) continue;
    if (RowOfKind(kind).handler != nullptr) continue;  // A handler may inject other kinds too.
    plan.push_back({.at = At(static_cast<int64_t>(i + 1)),
                    .kind = kind,
                    .node = n2,
                    .nodes = 0b001,
                    .length = Milliseconds(1),
                    .amount = 1});
  }
  const FaultPlan copy = plan;
  FaultyRun run(std::move(plan));
  run.world().RunFor(Seconds(1));
  for (const Fault& fault : copy) EXPECT_EQ(run.count(fault.kind), 1u) << ToString(fault);
}

TEST(Injector, AFaultOfOneDirectionLeavesTheOtherAloneAndEndsByItself) {
  LinkOptions lossy;
  lossy.loss = {1, 2};
  FaultyRun run({{.at = At(1),
                  .kind = faults::kBlockLink,
                  .node = n1,
                  .nodes = 0b010,
                  .lasts = Milliseconds(5)},
                 {.at = At(1),
                  .kind = faults::kBadLink,
                  .node = n1,
                  .nodes = 0b100,
                  .links = lossy,
                  .lasts = Milliseconds(5)}});
  NetworkModel& network = run.world().network();
  run.world().RunFor(Milliseconds(2));
  EXPECT_TRUE(network.blocked(n1, n2));
  EXPECT_FALSE(network.blocked(n2, n1));
  EXPECT_EQ(network.link(n1, n3).loss.numerator, 1u);
  EXPECT_EQ(network.link(n3, n1).loss.numerator, 0u);
  run.world().RunFor(Milliseconds(5));
  EXPECT_FALSE(network.blocked(n1, n2));
  EXPECT_EQ(network.link(n1, n3).loss.numerator, 0u);
}

TEST(Injector, ARepeatedCrashStrikesTheNodeThatMeetsItsConditionInSuccessiveLives) {
  FaultyRun run(
      {{.at = At(1), .kind = faults::kCrash, .node = n2, .lasts = Milliseconds(10)},
       {.at = At(1),
        .kind = faults::kKillProcess,
        .when = {.milestone = milestones::kStarts, .delay = Microseconds(50), .repeats = 2},
        .lasts = Milliseconds(10)}});
  run.world().RunFor(Seconds(1));
  EXPECT_EQ(run.count(faults::kKillProcess), 3u);
  EXPECT_EQ(run.world().host(n2, ShardId(0)).starts(), 5u);
  EXPECT_TRUE(run.world().serving(n2));
}

}  // namespace
}  // namespace paxosstore::sim
