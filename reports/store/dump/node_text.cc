#include "reports/store/dump/node_text.h"

#include <paxsim/sim_disk.h>

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/replica/context/shard_stats.h"
#include "sim/lib/reports/units.h"
#include "sim/store/oracles/probe/aside.h"
#include "sim/store/oracles/probe/crash_image.h"
#include "sim/store/oracles/probe/image_recovery.h"
#include "sim/store/run/trace/trace_book.h"
#include "sim/store/shards/world.h"

namespace paxosstore::reports {
namespace {

std::string Armed(const sim::DiskModel::Armed& armed) {
  const std::pair<uint32_t, std::string_view> next[] = {
      {armed.failed_syncs, "sync fails"},
      {armed.lying_syncs, "sync lies"},
      {armed.failed_reads, "read fails"},
      {armed.misreads, "read returns wrong bytes"},
      {armed.lost_writes, "write is lost"},
      {armed.lost_tails, "write is lost permanently"},
      {armed.misdirected_writes, "write is misdirected"},
  };
  std::string text;
  for (const auto& [count, what] : next) {
    if (count == 0) continue;
    text += (text.empty() ? "" : ", ") + ("the next " + std::string(what));
    if (count > 1) text += " (" + std::to_string(count) + " times)";
  }
  return text;
}

std::string Condition(const sim::DiskModel& disk, Instant now) {
  std::string text = disk.damaged() ? "damaged: some data that it reported durable has changed"
                                    : "keeps what it reported durable";
  if (disk.armed().full) text += "; full";
  if (disk.stalled_until() > now) text += "; stalled until " + ToString(disk.stalled_until());
  const std::string armed = Armed(disk.armed());
  if (!armed.empty()) text += "; armed: " + armed;
  return text;
}

// What the cache has of the file and the platter does not.
std::string Unsynced(const sim::SimDiskFile& file) {
  uint64_t operations = 0, bytes = 0;
  file.ForEachUnsynced([&](const sim::SimDiskFile::Unsynced& operation) {
    ++operations;
    bytes += operation.length;
  });
  if (operations == 0) return "all synced";
  return Count(operations, "write") + " not synced, " + Count(bytes, "byte") +
         (file.lied_to() ? ", falsely reported as synced" : "");
}

const sim::SimDiskFile* Find(const sim::SimDirectory::Names& names, const std::string& name) {
  const auto it = names.find(name);
  return it == names.end() ? nullptr : it->second.get();
}

std::string FileText(const sim::SimDirectory& directory, const std::string& name) {
  const sim::SimDiskFile* const cached = Find(directory.cached(), name);
  const sim::SimDiskFile* const durable = Find(directory.durable(), name);
  if (cached == nullptr) return "removed; a power loss may bring it back";
  std::string text = absl::StrFormat("%s bytes, durable %s; %s", Grouped(cached->size()),
                                     Grouped(cached->platter_size()), Unsynced(*cached));
  if (durable == nullptr) return text + "; its name is not durable";
  return durable == cached ? text : text + "; on the platter its name refers to another file";
}

// Several lines, indented.
std::string DiskText(const sim::DiskModel& disk, Instant now) {
  const sim::SimDirectory& directory = disk.directory();
  std::set<std::string> names;
  for (const auto& [name, file] : directory.cached()) names.insert(name);
  for (const auto& [name, file] : directory.durable()) names.insert(name);
  std::string text = "    disk " + Condition(disk, now) + "\n";
  for (const std::string& name : names) {
    text += absl::StrFormat("      %-16s %s\n", name, FileText(directory, name));
  }
  return text;
}

std::string Words(const ValuePtr& value) {
  if (value == nullptr) return "none";
  return ToString(value->id) + ", " + sim::PayloadInWords(value->payload);
}

std::string Words(const LogState& state) {
  std::string text = state.chosen.value() == 0 ? "nothing chosen"
                                               : "version " + ToString(state.chosen) + ", value " +
                                                     Words(state.chosen_value);
  const AcceptorState& pending = state.pending;
  if (pending == AcceptorState{}) return text + "; nothing pending";
  text += "; entry " + ToString(state.chosen.Next()) + " pending: promised " +
          ToString(pending.promised);
  if (pending.accepted.IsNone()) return text + ", nothing accepted";
  return text + ", accepted at " + ToString(pending.accepted) + " value " + Words(pending.value);
}

bool IsEmpty(const LogState& state) {
  return state.chosen.value() == 0 && state.pending == AcceptorState{};
}

// What the platter holds, read by the store's own recovery.
class Platter {
 public:
  Platter(const sim::DiskModel& disk, const storage::StoreOptions& options)
      : recovery_(Image(disk), options) {}

  const absl::Status& status() const { return recovery_.status(); }
  // REQUIRES: status() is OK.
  std::string Of(const std::string& object) {
    const absl::StatusOr<LogState> state = recovery_.store().Load(object);
    return state.ok() ? Words(*state) : "unreadable: " + std::string(state.status().message());
  }

 private:
  static sim::DiskImage Image(const sim::DiskModel& disk) {
    sim::Choices everything_unsynced_is_lost;
    return sim::BuildCrashImage(disk.directory(), everything_unsynced_is_lost).files;
  }

  const sim::Aside aside_;
  sim::ImageRecovery recovery_;
};

std::optional<LogState> InMemory(sim::ReplicaHost& host, const std::string& object) {
  if (host.shard() == nullptr) return std::nullopt;
  const sim::DiskModel::QuietReads quiet(&host.disk());
  return host.shard()->Inspect(object);
}

std::string ObjectText(sim::ReplicaHost& host, Platter& platter, const std::string& object) {
  const std::optional<LogState> memory = InMemory(host, object);
  const std::string held = memory.has_value() ? Words(*memory) : "";
  const std::string durable = platter.status().ok() ? platter.Of(object) : std::string("see above");
  const bool unknown = durable == Words(LogState{});
  if (unknown && (!memory.has_value() || IsEmpty(*memory))) return "";
  std::string text = "      " + object;
  if (memory.has_value()) {
    text += host.shard()->IsResident(object) ? ", resident\n        memory   "
                                             : ", not resident\n        store    ";
    text += held;
  }
  return text + "\n        platter  " + (durable == held ? "the same" : durable) + "\n";
}

// Several lines, indented. The platter shows what a start would find after a power cut now that
// loses everything unsynced. The store's own recovery reads it.
std::string ReplicaText(sim::World& world, NodeId node, ShardId shard) {
  sim::ReplicaHost& host = world.host(node, shard);
  Platter platter(host.disk(), world.options().store);
  std::string text;
  for (const sim::ObjectTrack& object : world.oracles().ledger().objects()) {
    if (world.placement().ShardOfObject(object.name) != shard) continue;
    text += ObjectText(host, platter, object.name);
  }
  std::string head = "    objects\n";
  if (!platter.status().ok()) {
    head +=
        "      the platter cannot be recovered: " + std::string(platter.status().message()) + "\n";
  }
  return head + (text.empty() ? "      none\n" : text);
}

std::string Names(const std::vector<NodeId>& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += (text.empty() ? "n" : ", n") + ToString(node);
  return text;
}

std::string_view ProcessState(const sim::World& world, NodeId node) {
  if (!world.running(node)) return "down";
  if (world.paused(node)) return "paused";
  return world.serving(node) ? "serving" : "starting: its store is not open yet";
}

// Of one shard; nothing of one that does not serve.
std::string QueueText(const sim::ReplicaHost& host) {
  if (host.shard() == nullptr) return "";
  const ShardStats stats = host.shard()->stats();
  return "; " + Count(stats.queued, "request") + " not answered yet, " +
         Count(stats.resident_objects, "object") + " resident";
}

std::string ClockText(const sim::World& world, NodeId node) {
  const sim::SimClock& clock = world.clock(node);
  const int64_t ahead_us = (clock.Now() - world.now()).ns / 1000;
  const int64_t wall_ms =
      clock.WallNow().ms - sim::SimClock::kWallStart.ms - world.now().ns / 1'000'000;
  return absl::StrFormat("%s, %+d µs from the true time, drifts by %+d ppm; wall clock %+d ms",
                         ToString(clock.Now()), ahead_us, clock.drift().value(), wall_ms);
}

std::string LinkText(sim::World& world, NodeId node) {
  std::vector<NodeId> to, from;
  for (const NodeId other : world.nodes()) {
    if (other == node) continue;
    if (world.network().blocked(node, other)) to.push_back(other);
    if (world.network().blocked(other, node)) from.push_back(other);
  }
  if (to.empty() && from.empty()) return "all open";
  std::string text;
  if (!to.empty()) text = "blocked to " + Names(to);
  if (!from.empty()) text += (text.empty() ? "" : "; ") + ("blocked from " + Names(from));
  return text;
}

}  // namespace

std::string NodeText(sim::World& world, NodeId node) {
  std::string text = "n" + ToString(node) + " at " + ToString(world.now()) + "\n";
  text += "  process  " + std::string(ProcessState(world, node)) + "; started " +
          Count(world.host(node, ShardId(0)).starts(), "time") + "\n";
  text += "  clock    " + ClockText(world, node) + "\n";
  text += "  links    " + LinkText(world, node) + "\n";
  for (uint32_t s = 0; s < world.placement().shards(); ++s) {
    sim::ReplicaHost& host = world.host(node, ShardId(s));
    text += "  shard " + std::to_string(s) + QueueText(host) + "\n";
    text += DiskText(host.disk(), world.now());
    text += ReplicaText(world, node, ShardId(s));
  }
  return text;
}

}  // namespace paxosstore::reports
