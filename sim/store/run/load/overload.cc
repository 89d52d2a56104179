// The part of the load phase in which open-loop clients ask for more than the capacity.
#include <algorithm>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/run/load/load_clients.h"
#include "sim/store/run/load/load_phase.h"

namespace paxosstore::sim {
namespace {

// All rates in this class are requests a second, for the whole cluster.
class Overload {
 public:
  Overload(World& world, StoreInjector& injector, const LoadSpec& spec)
      : world_(world), injector_(injector), spec_(spec) {}

  void Run() {
    clients_.AllowRefusals();
    const uint64_t writes_before = world_.stats().writes;
    // The capacity is the best rate of three numbers of clients, because more clients make both the
    // batches and the queues longer.
    for (const uint32_t share : {16, 4, 1})
      capacity_ = std::max(capacity_, MeasureClosedLoop(spec_.in_flight / share));
    RunBurst();
    RunSlowdown();
    CheckRepeats(world_.stats().writes - writes_before);
  }

 private:
  static constexpr Duration kMeasuredFor = Milliseconds(500);
  // A burst outlasts the usual time-out of requests.
  static constexpr Duration kBurstLength = Seconds(4), kSlowdownLength = Seconds(2);
  static constexpr Duration kRecoveryTime = Seconds(4);
  static constexpr uint32_t kSlowdownFactor = 8;

  // Returns the rate of answers while each node has `each` requests in progress.
  int64_t MeasureClosedLoop(uint32_t each) {
    const Instant began = world_.now();
    const uint64_t before = clients_.served();
    for (const NodeId node : world_.nodes()) {
      for (uint32_t i = 0; i < each; ++i) KeepSending(node, began + kMeasuredFor);
    }
    clients_.Drain();
    FinishQueuedWork();
    return RateSince(began, clients_.served() - before);
  }

  // Runs until each thread has been idle once. A part of a write's work follows its answer.
  void FinishQueuedWork() {
    const Instant limit = world_.now() + kMeasuredFor;
    std::vector<const Host*> busy;
    for (const NodeId node : world_.nodes()) {
      for (const Host* host : world_.hosts(node)) busy.push_back(host);
    }
    while (!busy.empty() && world_.now() < limit) {
      world_.RunFor(Milliseconds(1));
      std::erase_if(busy, [this](const Host* host) {
        return world_.queue().busy_until(host->actor()) < world_.now();
      });
    }
  }

  // Sends one request after the other, until `end` or until one is refused.
  void KeepSending(NodeId node, Instant end) {
    if (world_.now() >= end) return;
    SendOne(node, [this, node, end](const model::Reply&) { KeepSending(node, end); });
  }

  // Checks the rate at which the requests of a burst are served. Answers arrive in batches, so a
  // fixed end of the measurement could just miss one. The rate is therefore the best average from
  // the start of the burst to its end or to any later answer.
  void RunBurst() {
    const Instant began = world_.now();
    uint64_t served = 0;
    int64_t rate = 0;
    Offer(capacity_ * 3, kBurstLength, [&](const model::Reply&) {
      ++served;
      if (world_.now() >= began + kBurstLength) rate = std::max(rate, RateSince(began, served));
    });
    rate = std::max(rate, RateSince(began, served));
    ExpectRecovery("burst");
    const std::string figures = absl::StrCat("the capacity is ", capacity_, " requests a second; ",
                                             rate, " are served at three times that load");
    world_.Remark(NodeId(), figures);
    world_.judge().tally(kOverloadName).Judged();
    if (rate * 10 < capacity_ * 7) world_.Abort(kOverloadName, figures);
  }

  // Checks that few requests reach several replicas. Such repeats also lower the measured capacity,
  // so the rate of the burst does not show them. A write to a hot key may also go to its owner.
  void CheckRepeats(uint64_t taken) {
    const std::string figures =
        absl::StrCat("the replicas have taken ", taken, " writes for ", sent_, " requests");
    world_.Remark(NodeId(), figures);
    const uint64_t needed = sent_ * (spec_.burst == LoadSpec::Burst::kHotKey ? 2 : 1);
    if (taken * 2 > needed * 3) world_.Abort(kOverloadName, figures);
  }

  void RunSlowdown() {
    std::vector<NodeId> slow = world_.nodes();
    slow.resize(1 + random_.Below(slow.size()));
    clients_.set_exemption("a processor has been slowed down");
    InjectSlowness(world_, injector_, slow, spec_.slowness * kSlowdownFactor);
    Offer(capacity_ / 2, kSlowdownLength, nullptr);
    InjectSlowness(world_, injector_, slow, spec_.slowness);
    ExpectRecovery("slowdown");
  }

  // Offers half of the capacity until the cluster serves it, with queues that are at most half
  // full.
  void ExpectRecovery(const char* cause) {
    world_.judge().tally(kRecoveryName).Judged();
    const Instant began = world_.now();
    while (true) {
      const uint64_t before = clients_.served();
      const uint64_t offered = Offer(capacity_ / 2, kMeasuredFor, nullptr);
      const uint64_t served = clients_.served() - before;
      const std::string figures =
          absl::StrCat(ToString(world_.now() - began), " after the ", cause, ", ", served,
                       " requests are served for ", offered, " new ones, and ", clients_.open(),
                       " wait; the load is half of the capacity");
      world_.Remark(NodeId(), figures);
      const bool has_short_queues = clients_.open() <= world_.nodes().size() * spec_.in_flight / 2;
      if (served * 10 >= offered * 9 && has_short_queues) return clients_.Drain();
      if (world_.now() - began >= kRecoveryTime) world_.Abort(kRecoveryName, figures);
    }
  }

  // Sends requests to random nodes at `rate`, without waiting for answers. Returns their number.
  // Like the server of a real node, it keeps those above LoadSpec::in_flight from the shards.
  uint64_t Offer(int64_t rate, Duration length, const LoadClients::ReplyFn& on_reply) {
    uint64_t offered = 0;
    for (const Instant end = world_.now() + length; world_.now() < end; ++offered) {
      const NodeId node = world_.nodes()[random_.Below(world_.nodes().size())];
      if (clients_.open(node) < spec_.in_flight) SendOne(node, on_reply);
      world_.RunFor(random_.Between({}, Seconds(2) / std::max<int64_t>(rate, 1)));
    }
    return offered;
  }

  void SendOne(NodeId node, const LoadClients::ReplyFn& on_reply) {
    ++sent_;
    if (spec_.burst == LoadSpec::Burst::kHotKey)
      return clients_.Send(node, "load:hot", {"INCR", "load:hot"}, on_reply);
    // With this many keys, few requests compete for one.
    const uint64_t keys = world_.nodes().size() * spec_.in_flight * 16;
    const std::string key = absl::StrCat("load:", random_.Below(keys));
    if (spec_.burst == LoadSpec::Burst::kHashes)
      return clients_.Send(node, key, {"HINCRBY", key, "field", "1"}, on_reply);
    clients_.Send(node, key, {"INCR", key}, on_reply);
  }

  int64_t RateSince(Instant began, uint64_t count) const {
    return static_cast<int64_t>(count) * Seconds(1).ns / (world_.now() - began).ns;
  }

  World& world_;
  StoreInjector& injector_;
  const LoadSpec& spec_;
  LoadClients clients_{world_};
  RandomStream random_{SubSeed(world_.seed(), "overload"), nullptr};
  int64_t capacity_ = 0;
  uint64_t sent_ = 0;
};

}  // namespace

void RunOverload(World& world, StoreInjector& injector, const LoadSpec& spec) {
  Overload(world, injector, spec).Run();
}

}  // namespace paxosstore::sim
