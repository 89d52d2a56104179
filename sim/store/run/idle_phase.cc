#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/cleanup/cleanup.h"
#include "core/base/slots.h"
#include "core/cluster/members_object.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/oracles/idle.h"
#include "sim/store/oracles/shadow/store_shadow.h"
#include "sim/store/run/background_times.h"
#include "sim/store/run/end_phases.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kIdleCheckEvery = Milliseconds(125);
// This time is allowed in addition to the background rounds. Keys may expire, and engines flush and
// merge.
constexpr Duration kIdleSlack = Seconds(30);
// Waiting for tombstones that live longer than this would cost too many events.
constexpr Duration kAwaitedLifetimeMax = Seconds(1);
// The store keeps the tombstones of a slot that has more than this many records per tombstone.
constexpr uint64_t kRecordsForEachTombstoneMax = 16;

std::optional<std::string> FindInCounters(const ShardStats& stats, const ShardOptions& options) {
  if (stats.shards_incomplete > 0) return "does not report itself as complete";
  if (stats.shards_stalled > 0) return "reports a stalled disk";
  if (stats.objects_recovering > 0) return "counts objects as recovering";
  if (stats.objects_diverged > 0) return "counts objects as diverged";
  if (stats.objects_behind > 0) return "counts objects as behind";
  if (stats.resident_objects > options.resident_objects_max ||
      stats.resident_bytes > options.resident_bytes_max) {
    return "keeps " + std::to_string(stats.resident_objects) + " unused objects of " +
           std::to_string(stats.resident_bytes) + " bytes in memory";
  }
  return std::nullopt;
}

std::optional<std::string> FindTombstone(const EntryStore& store) {
  struct Slot {
    uint64_t records = 0;
    std::vector<std::string> tombstones;
  };
  std::map<uint32_t, Slot> slots;
  store.Visit("", store.counts().objects, [&](const EntryStore::Summary& summary) {
    if (IsInternalObject(summary.object)) return;
    Slot& slot = slots[SlotOfObject(summary.object)];
    ++slot.records;
    if (summary.tombstone) slot.tombstones.emplace_back(summary.object);
  });
  for (const auto& [number, slot] : slots) {
    if (slot.records <= slot.tombstones.size() * kRecordsForEachTombstoneMax)
      return "keeps the tombstone of " + slot.tombstones.front();
  }
  return std::nullopt;
}

// Anti-entropy and the scrubber visit every record. Afterwards the log alone is enough for a
// restart: it can be read, and it says which entries are chosen.
std::optional<std::string> FindUnvisitedRecord(const EntryStore& store, const Shard& shard) {
  std::vector<std::string> names;
  store.Visit("", store.counts().objects,
              [&](const EntryStore::Summary& summary) { names.emplace_back(summary.object); });
  for (const std::string& name : names) {
    const absl::StatusOr<LogState> stored = store.Load(name);
    if (!stored.ok()) return "has not repaired its damaged record of " + name;
    if (stored->chosen != shard.Inspect(name).chosen)
      return "has not stored which entry of " + name + " is chosen";
  }
  return std::nullopt;
}

std::optional<std::string> FindWorkOf(ReplicaHost& host, const WorldOptions& options) {
  if (host.shard() == nullptr) return "does not serve";
  const DiskModel::QuietReads quiet(&host.disk());
  const EntryStore& store = host.entries();
  if (auto work = FindInCounters(host.shard()->stats(), *options.shard)) return work;
  if (options.shard->tombstone_lifetime <= kAwaitedLifetimeMax) {
    if (auto work = FindTombstone(store)) return work;
  }
  if (options.nodes == 1) return std::nullopt;  // A single replica runs no anti-entropy.
  const Quarantine damaged = store.quarantine();
  if (!damaged.files.empty()) return "keeps the damaged file " + damaged.files.front();
  return FindUnvisitedRecord(store, *host.shard());
}

// Finds background work that is not finished. It is enough to see each member without such work
// once, because a periodic task may keep a few objects in memory at any given moment.
class BackgroundWork {
 public:
  std::optional<std::string> Find(World& world) {
    for (const ShardId shard : world.shards()) {
      for (const NodeId node : world.MembersOf(shard)) {
        if (finished_.contains({node, shard})) continue;
        if (const auto work = FindWorkOf(world.host(node, shard), world.options()))
          return "n" + ToString(node) + "/s" + ToString(shard) + " " + *work;
        finished_.emplace(node, shard);
      }
    }
    return world.FindDivergence();
  }

 private:
  std::set<std::pair<NodeId, ShardId>> finished_;
};

// Detects which disks were written to or synced since the last call.
class DiskActivity {
 public:
  std::optional<std::string> Find(World& world) {
    std::optional<std::string> found;
    for (const NodeId node : world.nodes()) {
      for (const ShardId shard : world.shards()) {
        const DiskCounters& counters = world.host(node, shard).disk().counters();
        const uint64_t operations = counters.writes + counters.syncs;
        if (std::exchange(seen_[{node, shard}], operations) != operations)
          found = "n" + ToString(node) + "/s" + ToString(shard) + " writes to its disk";
      }
    }
    return found;
  }

 private:
  std::map<std::pair<NodeId, ShardId>, uint64_t> seen_;
};

// Detects work that causes neither messages nor writes: timers that fire too often, and loads of
// objects that need no attention.
class LocalActivity {
 public:
  LocalActivity(World& world, Idle& idle) : world_(world), idle_(idle) {
    for (const NodeId node : world.nodes()) {
      for (const ShardId shard : world.shards())
        hosts_[world.host(node, shard).actor()].replica = &world.replica(node, shard);
    }
  }

  // A message may wake its receiver.
  void OnSend(const Hop& hop) { ++hosts_.at(world_.host(hop.to, hop.shard).actor()).allowed; }

  // Runs the world for kIdleCheckEvery, and reports the activities in that time to `idle`.
  void Run() {
    for (auto& [actor, one] : hosts_) {
      one.allowed = std::clamp<int64_t>(one.allowed, 0, kSpareWakeUps) + TimersMax();
      if (one.replica->shadow() != nullptr)
        one.replica->shadow()->log().on_load = std::bind_front(&LocalActivity::OnLoad, this);
    }
    const absl::Cleanup stop_listening = [this] {
      for (auto& [actor, one] : hosts_) {
        if (one.replica->shadow() != nullptr) one.replica->shadow()->log().on_load = nullptr;
      }
    };
    const auto after_event = [this] {
      CountWakeUp();
      return false;
    };
    (void)world_.RunUntil(after_event, kIdleCheckEvery);
  }

 private:
  // A shard may save up this many wake-ups for messages in transit and for rare timers.
  static constexpr int64_t kSpareWakeUps = 64;

  struct Watched {
    ObservedReplica* replica = nullptr;
    Instant woke_at;
    int64_t allowed = kSpareWakeUps;  // The shard may still wake up this many times.
  };

  // Returns twice the number of periodic timers of a shard in kIdleCheckEvery.
  int64_t TimersMax() const {
    const ShardOptions& options = *world_.options().shard;
    const Duration expiry = Milliseconds(100), demotion = Milliseconds(50);
    const Duration collection = std::max(options.tombstone_lifetime / 16, Milliseconds(10));
    int64_t timers = 0;
    for (const Duration period :
         {expiry, demotion, collection, options.heartbeat_every / 2, options.anti_entropy_every})
      timers += kIdleCheckEvery.ns / period.ns + 1;
    return 2 * timers;
  }

  // The events of one millisecond count as one wake-up, because a task may run in many pieces.
  void CountWakeUp() {
    const auto found = hosts_.find(world_.queue().running());
    if (found == hosts_.end() || world_.now() - found->second.woke_at < Milliseconds(1)) return;
    found->second.woke_at = world_.now();
    if (--found->second.allowed < 0) Report("wakes up more often than its periodic tasks need");
  }

  // Background tasks may load tombstones, collections, and objects that expire or are unsettled.
  void OnLoad(std::string_view object, const LogState& state) {
    const Value* const value = state.chosen_value.get();
    if (value == nullptr || value->live_keys == 0 || value->elements != Value::Elements::kNone ||
        value->expiry.keys > 0 || !state.pending.promised.IsNone() || IsInternalObject(object))
      return;
    Report("loads the unused object " + std::string(object));
  }

  void Report(const std::string& what) {
    idle_.OnActivity(world_.queue().NameOf(world_.queue().running()) + " " + what, world_.now());
  }

  World& world_;
  Idle& idle_;
  std::map<ActorId, Watched> hosts_;
};

Duration IdleTimeMax(World& world) {
  const BackgroundTimes times = BackgroundTimesOf(world);
  const bool collects = world.options().shard->tombstone_lifetime <= kAwaitedLifetimeMax;
  return kIdleSlack + times.Convergence() + times.scrub_round * 2 +
         (collects ? times.collection : Duration());
}

}  // namespace

Exemption FindObstacleToEndPhases(World& world) {
  if (world.options().guests != nullptr) return kOtherBuild;
  if (!world.majority_undamaged()) return kMajorityDamaged;
  const auto is_undamaged = [&](NodeId node) { return world.undamaged(node); };
  return std::ranges::all_of(world.nodes(), is_undamaged) ? nullptr
                                                          : "a disk is damaged, and repair is off";
}

void RunIdlePhase(World& world) {
  const Duration allowed = IdleTimeMax(world);
  const Instant deadline = world.now() + allowed;
  Idle idle(*world.options().shard, world.now());
  LocalActivity local(world, idle);
  world.set_on_message([&](const Hop& hop, const Message& message) {
    idle.OnSend(hop, message, world.now());
    local.OnSend(hop);
  });
  const absl::Cleanup stop_listening = [&world] { world.set_on_message(nullptr); };
  DiskActivity disks;
  disks.Find(world);
  // Finished work may disturb the quiet, and a key that expires makes new work. So each of the two
  // promises has to hold at some moment, and the second one no earlier than the first.
  BackgroundWork background;
  std::optional<std::string> work = background.Find(world);
  while (work.has_value() || !idle.IsQuiet(world.now())) {
    if (world.now() >= deadline) {
      world.Abort(work.has_value() ? kBackgroundWorkEndsName : kIdleName,
                  "after " + ToString(allowed) + " without clients, " +
                      work.value_or(idle.last_activity()));
    }
    local.Run();
    if (auto write = disks.Find(world)) idle.OnActivity(*std::move(write), world.now());
    if (work.has_value()) work = background.Find(world);
  }
}

}  // namespace paxosstore::sim
