// The failover phase of a run (end_phases.h).
#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/run/end_phases.h"

namespace paxosstore::sim {
namespace {

constexpr int kCases = 10;
// The nodes learn from this many requests how long an answer usually takes.
constexpr int kWarmUpRequests = 24;
// A case fails only if the failover is too slow in each of this many trials.
constexpr int kTrials = 3;
constexpr Duration kRestAfterRequest = Milliseconds(20);

// One failover case. The node `asked` receives a request just after the node `dead` has stopped.
// The node `writer` has written the key before.
struct FailoverCase {
  std::string key;
  NodeId asked, dead, writer;
  bool writes = false;
};

class FailoverPhase {
 public:
  FailoverPhase(World& world, StoreInjector& injector) : world_(world), injector_(injector) {}

  void Run() {
    for (int number = 0; number < kCases; ++number) Check(DrawCase(number));
  }

 private:
  FailoverCase DrawCase(int number) {
    FailoverCase drawn;
    drawn.key = "failover:" + std::to_string(number);
    const std::vector<NodeId> holders = world_.HoldersOf(drawn.key);
    drawn.dead = holders[random_.Below(holders.size())];
    std::vector<NodeId> others = world_.nodes();
    std::erase(others, drawn.dead);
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
    const Duration round_trip = world_.options().link.latency.base * 2;
    const LatencyModel& sync = world_.options().disk.sync_latency;
    if (!one.writes && std::ranges::count(world_.HoldersOf(one.key), one.asked) > 0)
      return round_trip * 5 / 4;
    return round_trip * 2 + Milliseconds(1) + (sync.base + sync.jitter) * 4;
  }

  void Check(const FailoverCase& one) {
    Duration delay;
    for (int trial = 0; trial < kTrials; ++trial) {
      delay = MeasureDelay(one);
      if (delay <= DelayMax(one)) return;
    }
    world_.Abort(kFailoverName, std::string(one.writes ? "a write" : "a read") + " at n" +
                                    ToString(one.asked) + " takes " + ToString(delay) +
                                    " longer when n" + ToString(one.dead) + " has stopped; " +
                                    ToString(DelayMax(one)) + " are allowed");
  }

  // Returns how much longer the request takes when a node has stopped.
  // All nodes restart first, so that no earlier fault affects their round-trip estimates.
  Duration MeasureDelay(const FailoverCase& one) {
    for (const NodeId node : world_.nodes()) Inject(faults::kKillProcess, node);
    for (const NodeId node : world_.nodes()) Inject(faults::kRestart, node);
    world_.RunFor(random_.Between(Seconds(1), Seconds(2)));
    Duration usual;
    for (int i = 0; i < kWarmUpRequests; ++i) {
      Time(one.writer, one.key, /*writes=*/true);
      usual = Time(one.asked, one.key, one.writes);
    }
    Time(one.writer, one.key, /*writes=*/true);
    Inject(faults::kPause, one.dead);
    const Duration took = Time(one.asked, one.key, one.writes);
    Inject(faults::kResume, one.dead);
    return took - usual;
  }

  // Returns how long the node takes to answer a request. The oracle "all requests end" bounds this
  // time.
  Duration Time(NodeId node, const std::string& key, bool writes) {
    std::vector<std::string> words = {writes ? "SET" : "GET", key};
    if (writes) words.push_back("value");
    Request request;
    request.object = key;
    request.commands.push_back(std::get<model::Command>(model::ParseCommand(std::move(words))));
    const auto took = std::make_shared<std::optional<Duration>>();
    world_.HostOf(node, key).Submit(std::move(request),
                                    [took, world = &world_, began = world_.now()](const Result&) {
                                      *took = world->now() - began;
                                    });
    for (bool had_answer = false; !had_answer;) {
      had_answer = took->has_value();
      world_.RunFor(kRestAfterRequest);
    }
    return **took;
  }

  void Inject(FaultKind kind, NodeId node) {
    injector_.Inject({.at = world_.now(), .kind = kind, .node = node});
  }

  World& world_;
  StoreInjector& injector_;
  RandomStream random_{SubSeed(world_.seed(), "failover phase"), nullptr};
};

}  // namespace

bool SuitsFailoverPhase(const WorldOptions& options) {
  const LatencyModel& link = options.link.latency;
  return options.nodes >= 3 && options.initial_members == 0 && link.jitter == Duration() &&
         link.base <= Milliseconds(2) && options.disk.sync_latency.jitter == Duration();
}

void RunFailoverPhase(World& world, StoreInjector& injector) {
  if (SuitsFailoverPhase(world.options())) FailoverPhase(world, injector).Run();
}

}  // namespace paxosstore::sim
