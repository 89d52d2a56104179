// The failover phase of a run (end_phases.h).
#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/replica/requests/evaluator.h"
#include "sim/store/run/end_phases.h"

namespace paxosstore::sim {
namespace {

// The phase uses latencies at which a round trip is long compared with the store's shortest
// time-out, and a write to the log is short even if it begins a new segment.
constexpr Duration kOneWayMin = Microseconds(1400), kOneWayMax = Microseconds(1800);
constexpr Duration kSteadySync = Microseconds(10);
constexpr Duration kLogWritesMax = Microseconds(400);
// The nodes learn from this many requests how long an answer usually takes.
constexpr int kWarmUpRequests = 24;
// A case fails only if the failover is too slow in each of this many trials.
constexpr int kTrials = 3;
constexpr Duration kRestAfterRequest = Milliseconds(20);
constexpr Duration kReconnectMax = Seconds(1);
// A token may be a second ahead, so two clocks with smaller errors cannot make a request expire.
constexpr int64_t kClockErrorMaxMs = 400;

// One failover case. The node `asked` receives a request just after the node `dead` has stopped.
// The node `writer` has written the key before.
struct FailoverCase {
  std::string key;
  NodeId asked, dead, writer;
  bool writes = false;
  // If this is true, `dead` keeps running, and only the connection to it breaks under the request.
  bool breaks = false;
};

class FailoverPhase {
 public:
  FailoverPhase(World& world, StoreInjector& injector) : world_(world), injector_(injector) {}

  void Run(int cases) {
    SetSteadyLatencies(world_, injector_, one_way_);
    for (int number = 0; number < cases; ++number) {
      FailoverCase one = DrawCase(number);
      Check(one);
      one.breaks = !one.writes && std::ranges::count(world_.HoldersOf(one.key), one.asked) == 0;
      if (one.breaks) Check(one);
    }
    RestoreLatencies(world_, injector_);
  }

 private:
  FailoverCase DrawCase(int number) {
    FailoverCase drawn;
    drawn.key = "failover:" + std::to_string(random_.Below(100)) + ":" + std::to_string(number);
    const std::vector<NodeId> holders = world_.HoldersOf(drawn.key);
    drawn.dead = holders[random_.Below(holders.size())];
    std::vector<NodeId> others = world_.nodes();
    const Configuration& members = world_.NewestOf(world_.placement().ShardOfObject(drawn.key));
    std::erase_if(others,
                  [&](NodeId node) { return node == drawn.dead || members.WasRemoved(node); });
    drawn.asked = others[random_.Below(others.size())];
    drawn.writer = random_.Below(4) == 0 ? drawn.asked : drawn.dead;
    drawn.writes = random_.Below(2) == 0;
    return drawn;
  }

  // Returns the extra time that a request may take because a node has stopped. A read at a replica
  // only asks one more replica. Any other request may need one round trip to notice the silence,
  // and one to prepare or to reach a second replica. The store never times out in less than a
  // millisecond.
  Duration DelayMax(const FailoverCase& one) {
    const Duration round_trip = one_way_ * 2;
    // A forwarding node needs no time-out to notice a broken connection.
    if (one.breaks) return round_trip * 3 / 4;
    if (!one.writes && std::ranges::count(world_.HoldersOf(one.key), one.asked) > 0)
      return round_trip * 5 / 4;
    return round_trip * 2 + Milliseconds(1) + kLogWritesMax;
  }

  void Check(const FailoverCase& one) {
    paxsim::Tally& tally = world_.judge().tally(kFailoverName);
    Duration delay;
    for (int trial = 0; trial < kTrials; ++trial) {
      RestartAll();
      if (tally.ExemptIf(!CanVote(one), "a replica has found damage at its restart")) return;
      delay = MeasureDelay(one);
      if (delay <= DelayMax(one)) return tally.Judged();
      if (tally.ExemptIf(last_reason_ == kTokenAhead && SeveralClocksAreWrong(),
                         "several wrong clocks have made the write expire"))
        return;
    }
    world_.Abort(kFailoverName, std::string(one.writes ? "a write" : "a read") + " at n" +
                                    ToString(one.asked) + " takes " + ToString(delay) +
                                    " longer when n" + ToString(one.dead) +
                                    (one.breaks ? " is disconnected; " : " has stopped; ") +
                                    ToString(DelayMax(one)) + " are allowed");
  }

  // Wrong clocks may make a request expire, but a single one must do no harm (docs/OPERATIONS.md).
  bool SeveralClocksAreWrong() {
    const int64_t true_ms = SimClock::kWallStart.ms + world_.now().ns / 1'000'000;
    const auto is_wrong = [&](NodeId node) {
      return std::abs(world_.clock(node).WallNow().ms - true_ms) > kClockErrorMaxMs;
    };
    return std::ranges::count_if(world_.nodes(), is_wrong) > 1;
  }

  // After the restart, no earlier fault affects the nodes' estimates of round trips.
  void RestartAll() {
    for (const NodeId node : world_.nodes()) Inject(faults::kKillProcess, node);
    for (const NodeId node : world_.nodes()) Inject(faults::kRestart, node);
    world_.RunFor(random_.Between(Seconds(1), Seconds(2)));
  }

  bool CanVote(const FailoverCase& one) {
    return std::ranges::all_of(world_.HoldersOf(one.key), [&](NodeId node) {
      const ObservedReplica& holder = world_.replica(node, one.key);
      return holder.IsUnharmed() || HasAllVotes(holder);
    });
  }

  // Returns how much longer the request takes when a node has stopped.
  Duration MeasureDelay(const FailoverCase& one) {
    Duration usual;
    for (int i = 0; i < kWarmUpRequests; ++i) {
      Time(one.writer, one.key, /*writes=*/true);
      usual = Time(one.asked, one.key, one.writes);
    }
    Time(one.writer, one.key, /*writes=*/true);
    if (one.breaks) return TimeWithBreak(one) - usual;
    Inject(faults::kPause, one.dead);
    const Duration took = Time(one.asked, one.key, one.writes);
    Inject(faults::kResume, one.dead);
    return took - usual;
  }

  Duration TimeWithBreak(const FailoverCase& one) {
    world_.queue().Schedule(
        world_.now() + one_way_ / 8, kWorld, EventKind::kFault, [&world = world_, one] {
          world.network().ResetConnection(one.asked, one.dead);
          world.health().BeginFault(one.asked, NodeFault::kCutOff, world.now() + kReconnectMax);
        });
    const Duration took = Time(one.asked, one.key, one.writes);
    world_.RunFor(kReconnectMax);
    return took;
  }

  // Returns how long the node takes to carry out a request, or the time limit of requests if it
  // does not.
  Duration Time(NodeId node, const std::string& key, bool writes) {
    std::vector<std::string> words = {writes ? "SET" : "GET", key};
    if (writes) words.push_back("value");
    Request request;
    request.object = key;
    request.commands.push_back(std::get<model::Command>(model::ParseCommand(std::move(words))));
    const Duration limit = RequestBoundOf(world_.options());
    ReplicaHost& host = world_.HostOf(node, key);
    if (!host.serves()) return limit;
    const Instant began = world_.now();
    const auto answer = std::make_shared<std::optional<Result>>();
    host.Submit(std::move(request), [answer](const Result& result) { *answer = result; });
    world_.RunUntil([&] { return answer->has_value(); }, limit);
    const bool is_done = answer->has_value() && (*answer)->outcome == Outcome::kOk;
    const Duration took = is_done ? world_.now() - began : limit;
    last_reason_ = answer->has_value() ? (*answer)->reason : "";
    world_.RunFor(kRestAfterRequest);
    return took;
  }

  void Inject(FaultKind kind, NodeId node) {
    injector_.Inject({.at = world_.now(), .kind = kind, .node = node});
  }

  World& world_;
  StoreInjector& injector_;
  std::string last_reason_;  // why the last request has failed, if it has
  RandomStream random_{SubSeed(world_.seed(), "failover phase"), nullptr};
  const Duration one_way_ = random_.Between(kOneWayMin, kOneWayMax);
};

void SetLatencies(World& world, StoreInjector& injector, const LinkOptions& links,
                  const LatencyModel& sync) {
  injector.Inject({.at = world.now(), .kind = faults::kLinks, .links = links});
  DiskOptions disk = world.options().disk;
  disk.sync_latency = sync;
  for (const NodeId node : world.nodes()) world.SetDisk(node, disk);
}

}  // namespace

void SetSteadyLatencies(World& world, StoreInjector& injector, Duration one_way) {
  SetLatencies(world, injector,
               {.latency = {one_way, {}, {}, {}}, .loss = {}, .duplicate = {}, .reorder = {}},
               {kSteadySync, {}, {}, {}});
}

void RestoreLatencies(World& world, StoreInjector& injector) {
  SetLatencies(world, injector, world.options().link, world.options().disk.sync_latency);
}

bool SuitsFailoverPhase(const WorldOptions& options) {
  return options.nodes >= 3 && options.between_regions == Duration();
}

void RunFailoverPhase(World& world, StoreInjector& injector, int cases) {
  FailoverPhase(world, injector).Run(cases);
}

}  // namespace paxosstore::sim
