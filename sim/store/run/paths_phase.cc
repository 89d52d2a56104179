// The phase of a run that measures the cost of uncontended requests (end_phases.h). Each short path
// of the store falls back to a longer one with the same answer, so only its cost shows that it
// works. ARCHITECTURE.md gives the costs that this file expects.
#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "absl/cleanup/cleanup.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/run/end_phases.h"

namespace paxosstore::sim {
namespace {

class PathsPhase {
 public:
  PathsPhase(World& world, NodeId absent) : world_(world), absent_(absent) {}

  void Run() {
    world_.set_on_message([this](const Hop&, const Message& message) {
      const auto* paxos = std::get_if<PaxosMessage>(&message.body);
      if (paxos != nullptr && ValueBytes(*paxos) >= kLargeValueBytes) ++large_copies_;
    });
    const absl::Cleanup stop_listening = [this] { world_.set_on_message(nullptr); };
    const size_t events_before = world_.queue().pending();
    for (int i = 0; i < (absent_ == NodeId() ? kCases : kCases / 2); ++i) Check(DrawCase());
    if (absent_ != NodeId()) return;
    // The log and an engine of each node may have a timer for their background work.
    const auto are_timers_gone = [&] {
      return world_.queue().pending() <= events_before + world_.nodes().size() * 2;
    };
    world_.RunUntil(are_timers_gone, Seconds(10));
    if (!are_timers_gone()) world_.Abort(kShortPathsName, "answered requests have left timers");
  }

 private:
  static constexpr int kCases = 8, kSteps = 10, kCaseTrials = 6;
  static constexpr size_t kManyKeys = 24, kLargeValueBytes = 20 << 10, kRowBytesMax = 1000;
  // Commit notices arrive within the short rest, and objects become rows within the long one.
  static constexpr Duration kShortRest = Milliseconds(5), kLongRest = Milliseconds(150);

  enum class Data : uint8_t { kString, kHash, kLargeString };
  enum class Path : uint8_t { kRead, kFast, kFirstEntry, kUnanimous, kOrdinary };
  // In each step, one node reads or writes all keys of the case at the same moment.
  struct Step {
    NodeId node;
    bool writes = false, rests = false;
  };
  struct Case {
    Data data = Data::kString;
    size_t keys = 1;
    Placement::Nodes replicas;  // The preferred replica comes first.
    NodeId first;               // the first of them that is not absent
    std::vector<Step> steps;
  };

  std::string NewKey() {
    return "path:" + ToString(absent_) + ":" + std::to_string(++last_number_);
  }
  Placement::Nodes ReplicasOf(const std::string& key) const {
    return world_.placement().OrderOf(key, world_.NewestOf(ShardId()));
  }

  Case DrawCase() {
    Case drawn;
    constexpr Data kData[] = {Data::kString, Data::kHash, Data::kLargeString, Data::kString};
    drawn.data = kData[random_.Below(std::size(kData))];
    if (drawn.data != Data::kLargeString && random_.Below(2) == 0) drawn.keys = kManyKeys;
    drawn.replicas = ReplicasOf(NewKey());
    NodeId node = drawn.first = drawn.replicas[drawn.replicas[0] == absent_ ? 1 : 0];
    for (int i = 0; i < kSteps; ++i) {
      if (random_.Below(2) == 0) node = world_.nodes()[random_.Below(world_.nodes().size())];
      if (node == absent_) node = drawn.first;
      // The second step always writes, so that the keys exist in the end.
      drawn.steps.push_back({node, random_.Below(3) != 0 || i == 1, random_.Below(4) == 0});
    }
    return drawn;
  }

  // Background work or the memory of a fault may disturb a step. So a case fails only if the same
  // step is too costly in all trials.
  void Check(const Case& one) {
    world_.judge().tally(kShortPathsName).Judged(kSteps);
    std::vector<std::string> problems = Try(one);
    for (int trial = 1;; ++trial) {
      const auto found = std::ranges::find_if(problems, [](auto& text) { return !text.empty(); });
      if (found == problems.end()) return;
      if (trial == kCaseTrials) world_.Abort(kShortPathsName, *found);
      world_.RunFor(random_.Between(kLongRest, Seconds(1)));
      const std::vector<std::string> again = Try(one);
      for (size_t i = 0; i < again.size(); ++i) {
        if (again[i].empty()) problems[i].clear();
      }
    }
  }

  // Runs the case on new keys. Returns what was wrong with each step and with the memory in the
  // end; an empty string stands for nothing.
  std::vector<std::string> Try(const Case& one) {
    std::vector<std::string> keys, problems;
    while (keys.size() < one.keys) {
      if (std::string key = NewKey(); ReplicasOf(key) == one.replicas) keys.push_back(key);
    }
    const Shard& replica = *world_.host(one.first, ShardId()).shard();
    const uint64_t memory_before = replica.stats().resident_bytes;
    NodeId owner;
    for (const Step& step : one.steps) {
      const bool holds = std::ranges::count(one.replicas, step.node) > 0;
      const NodeId proposer = holds ? step.node : one.first;
      const Path path = step.writes ? PathOfWrite(one, proposer, owner) : Path::kRead;
      if (step.writes) owner = proposer;
      std::string& problem = problems.emplace_back(Measure(one, step, keys, path, !holds));
      if (!problem.empty())
        problem = CommandOf(one, step, keys[0])[0] + " of " + std::to_string(keys.size()) +
                  " keys from " + keys[0] + " at n" + ToString(step.node) + " " + problem;
      if (step.rests) world_.RunFor(kLongRest);
    }
    world_.RunFor(kLongRest);
    const uint64_t memory = replica.stats().resident_bytes;
    std::string& problem = problems.emplace_back();
    if (memory < memory_before + (one.data == Data::kLargeString ? kLargeValueBytes : 1))
      problem = keys[0] + " is not counted as resident, although memory is free";
    if (HasRows(one) && memory > memory_before + kRowBytesMax * keys.size())
      problem = "the quiet string " + keys[0] + " takes more memory than a row";
    return problems;
  }

  Path PathOfWrite(const Case& one, NodeId proposer, NodeId owner) const {
    if (proposer == owner) return Path::kFast;
    if (one.replicas.size() == 3 && std::ranges::count(one.replicas, absent_) == 0 &&
        options_.shard->unanimous_writes)
      return Path::kUnanimous;
    return owner == NodeId() && proposer == one.replicas[0] ? Path::kFirstEntry : Path::kOrdinary;
  }

  bool HasRows(const Case& one) const {
    return one.data == Data::kString && options_.old_protocol == 0 &&
           options_.shard->bundle_items_max >= kManyKeys;
  }

  std::vector<std::string> CommandOf(const Case& one, const Step& step, const std::string& key) {
    if (!step.writes) return {one.data == Data::kHash ? "HGETALL" : "GET", key};
    std::string value = std::to_string(++last_number_);
    if (one.data == Data::kHash) return {"HSET", key, "field", value};
    if (one.data == Data::kLargeString) value.resize(kLargeValueBytes, '.');
    return {"SET", key, value};
  }

  // Returns the most frames that the nodes may exchange for the requests of one case.
  // A read asks as many replicas as a majority needs. A write exchanges three messages with each
  // replica, or five with a prepare, and one more is allowed. A forwarder may add a probe.
  uint64_t FramesMax(const Case& one, Path path, bool is_forwarded) const {
    const uint64_t others = one.replicas.size() - 1;
    const bool is_short = path == Path::kFast || path == Path::kUnanimous;
    const uint64_t frames = others * (path == Path::kRead ? 1 : is_short ? 4 : 6);
    if (is_forwarded) return (frames + 4) * one.keys;
    const bool shares_frames =
        path == Path::kRead ? HasRows(one) || one.data == Data::kHash : HasRows(one) && is_short;
    return shares_frames ? frames : frames * one.keys;
  }

  std::string Measure(const Case& one, const Step& step, const std::vector<std::string>& keys,
                      Path path, bool is_forwarded) {
    std::vector<std::vector<std::string>> commands;
    for (const std::string& key : keys) commands.push_back(CommandOf(one, step, key));
    const ShardStats before = world_.stats();
    const uint64_t frames_before = world_.network().total().sent;
    large_copies_ = 0;
    const Duration took = TimeCommands(world_, step.node, std::move(commands));
    world_.RunFor(kShortRest);

    const int64_t round_trips = took.ns / (options_.link.latency.base.ns * 2);
    if (round_trips > (path == Path::kOrdinary ? 2 : 1) + (is_forwarded ? 1 : 0))
      return "takes " + std::to_string(round_trips) + " round trips";
    const uint64_t frames = world_.network().total().sent - frames_before;
    if (frames > FramesMax(one, path, is_forwarded))
      return "takes " + std::to_string(frames) + " messages";
    if (large_copies_ >= one.replicas.size()) return "sends its value to a replica twice";
    const ObjectTrack& object = world_.oracles().ledger().Of(keys.back());
    for (const NodeId node : one.replicas) {
      if (node != absent_ && object.nodes[IndexOf(node)].known_chosen < object.NewestChosen())
        return "leaves n" + ToString(node) + " without a commit notice";
    }
    return CompareCounters(before, path, keys.size());
  }

  std::string CompareCounters(ShardStats expected, Path path, uint64_t requests) const {
    (path == Path::kRead ? expected.reads : expected.writes) += requests;
    (path == Path::kRead ? expected.quick_reads : expected.entries_proposed) += requests;
    if (path == Path::kFast || path == Path::kFirstEntry) expected.fast_proposals += requests;
    if (path == Path::kUnanimous) expected.unanimous_proposals += requests;
    if (path == Path::kOrdinary) expected.prepares += requests;
    const ShardStats seen = world_.stats();
    for (const ShardCounter& counter : kShardCounters) {
      // Background work changes the counters of the later groups.
      if (counter.group > CounterGroup::kReads) continue;
      if (seen.*counter.value != expected.*counter.value)
        return "leaves the counter " + std::string(counter.name) + " at " +
               std::to_string(seen.*counter.value) + " instead of " +
               std::to_string(expected.*counter.value);
    }
    return seen.resends + seen.copies == expected.resends + expected.copies
               ? ""
               : "causes a resend or a copy";
  }

  World& world_;
  const NodeId absent_;
  const WorldOptions& options_ = world_.options();
  RandomStream random_{SubSeed(world_.seed(), "paths phase", absent_.value()), nullptr};
  uint64_t last_number_ = 0, large_copies_ = 0;
};

}  // namespace

Duration TimeCommands(World& world, NodeId node, std::vector<std::vector<std::string>> commands) {
  const Instant began = world.now();
  const auto open = std::make_shared<size_t>(commands.size());
  for (std::vector<std::string>& words : commands) {
    Request request;
    request.object = words[1];
    request.commands.push_back(std::get<model::Command>(model::ParseCommand(std::move(words))));
    ReplicaHost& host = world.HostOf(node, request.object);
    if (!host.serves()) continue;
    host.Submit(std::move(request), [open](const Result& result) {
      if (result.outcome == Outcome::kOk) --*open;
    });
  }
  world.RunUntil([&] { return *open == 0; }, RequestBoundOf(world.options()));
  return world.now() - began;
}

bool HasIdealTiming(const WorldOptions& options) {
  return options.disk.sync_latency.base == kIdealSync &&
         options.link.latency.jitter == Duration() && options.nodes >= 3 && options.shards == 1;
}

void RunPathsPhase(World& world, NodeId absent) { PathsPhase(world, absent).Run(); }

}  // namespace paxosstore::sim
