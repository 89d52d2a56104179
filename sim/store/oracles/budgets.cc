#include "sim/store/oracles/budgets.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/elements/element_batch.h"
#include "core/paxos/acceptor_state.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/shard.h"
#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

std::optional<std::string> Over(const char* what, uint64_t spent, uint64_t budget) {
  if (spent <= budget) return std::nullopt;
  return std::to_string(spent) + " " + what + ", and " + std::to_string(budget) + " are allowed";
}

// Beside its value, a record that waits for the disk takes at least this much memory.
constexpr uint64_t kRecordBytesMin = 256;
// A replica always finishes its own proposal. It may have to accept at the entry of that proposal,
// and at the entry of the message that notifies it of the outcome.
constexpr uint32_t kEntriesBeyondLimitMax = 2;
// A proposal takes about this much memory, with its object, its timer and its messages.
constexpr uint64_t kProposalBytes = 4096;

// BacklogLimit checks how much data accumulates in the memory of a replica. It counts the bytes
// itself, and compares them with ShardOptions::backlog_bytes_max.
//
// - Whatever a replica accepts while its disk is stalled stays in memory. Beyond the limit, the
//   replica must stop following the writes of the others.
// - A proposal that has timed out stays in memory until its entry is chosen. Beyond the limit, the
//   replica must refuse new writes.
class BacklogLimit final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  using Oracle::Oracle;

  void OnState(NodeId node, const ObjectTrack& object, EntryId entry,
               const AcceptorState& state) override {
    ObservedReplica& self = cluster().replica(node, object);
    const Instant stalled_until = self.disk().stalled_until();
    if (stalled_until <= Now() || self.is_guest()) return;
    Stall& stall = stalls_[self];
    if (stall.until != stalled_until) stall = {stalled_until};
    if (state.value == nullptr || state.accepted != state.promised) return;
    Accepted& accepted = stall.objects[object.name];
    if (std::exchange(accepted.newest, entry) == entry) return;
    tally("backlog").Judged();
    if (stall.bytes > bytes_max_ && ++accepted.beyond_limit > kEntriesBeyondLimitMax) {
      Fail("n" + ToString(node) + " keeps accepting values of " + object.name + ", although " +
           std::to_string(stall.bytes) + " bytes wait for its disk and the limit is " +
           std::to_string(bytes_max_));
    }
    stall.bytes += kRecordBytesMin + StringBytes(*state.value);
  }

  // The second rule applies if the replica serves the request itself. Each group has its own limit.
  void OnRequest(const ServedCall& call, const Request& request) override {
    if (call.replica->is_guest() || !call.replica->holds() || !MayWrite(request) ||
        MayWait(request))
      return;
    const std::vector<NodeId> group = cluster().HoldersOf(call.object);
    if (std::ranges::count(group, call.replica->node()) == 0) return;
    waiting_[call.ticket] = std::ranges::count_if(
        timed_out_[*call.replica],
        [&](const std::string& other) { return cluster().HoldersOf(other) == group; });
  }

  void OnResult(const ServedCall& call, const Result& result) override {
    const auto write = waiting_.extract(call.ticket);
    if (write.empty()) return;
    const bool has_changed = cluster().NewestOf(call.replica->shard_id()).changed();
    if (!Judges(tally("backlog"), has_changed ? kMembersChanged : nullptr)) return;
    const size_t waiting = write.mapped();
    if (waiting * kProposalBytes > bytes_max_ && result.outcome != Outcome::kRefused) {
      Fail("n" + ToString(call.replica->node()) + " took a write of " + call.object +
           ", although it kept " + std::to_string(waiting) + " proposals that had timed out");
    }
    // Buggify may time a request out early, while the other requests of its proposal still wait.
    const bool timed_out = result.reason.starts_with("timed out") &&
                           Now() >= call.at + options_.shard->request_timeout;
    if (result.outcome == Outcome::kUnknown && timed_out)
      timed_out_[*call.replica].insert(call.object);
  }

  void OnChosen(NodeId node, const ObjectTrack& object, EntryId, const Value&) override {
    timed_out_[cluster().replica(node, object)].erase(object.name);
  }

  void OnProcessEnd(ObservedReplica& self) override {
    stalls_[self] = {};
    timed_out_[self].clear();
  }

 private:
  struct Accepted {
    EntryId newest;
    // The number of entries of the object that were accepted after the limit was reached.
    uint32_t beyond_limit = 0;
  };
  // What a replica has accepted during the current stall of its disk.
  struct Stall {
    Instant until;
    uint64_t bytes = 0;
    std::map<std::string, Accepted> objects = {};
  };

  const WorldOptions& options_ = cluster().options();
  const uint64_t bytes_max_ = options_.shard->backlog_bytes_max;
  PerReplica<Stall> stalls_;
  PerReplica<std::set<std::string>> timed_out_;  // the objects whose proposal has timed out
  // For each open write, by ticket, the number of proposals that had timed out before it.
  std::map<uint64_t, size_t> waiting_;
};
STORE_ORACLE_PART(BacklogLimit, kBudgetsName);

// An engine may exceed the backlog limit by this factor and this slack. It counts more bytes for a
// change than the backlog does, and one batch may be large.
constexpr uint64_t kUnflushedFactor = 4, kUnflushedSlackBytes = 16 << 10;

// Returns about how many bytes of memory a storage engine needs for the changes of one log entry.
// An engine applies an entry as a whole, and may store the object's name with each element.
uint64_t BytesInEngine(std::string_view object, const Value& value) {
  constexpr uint64_t kOverheadPerElement = 64;
  const absl::StatusOr<ElementBatch> batch = DecodeElementBatch(value.effects);
  const uint64_t elements = batch.ok() ? batch->ops.size() : 0;
  return value.effects.size() + elements * (object.size() + kOverheadPerElement);
}

// StorageUse checks what the stores of a replica hold, each time that the replica learns an entry.
//
// 1. The changes that an engine keeps only in memory stay in proportion to `backlog_bytes_max`.
// 2. On a nearly full disk the replica stores at once which entry is chosen, so that the log can
//    free the value before that entry.
class StorageUse final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  void OnChosen(NodeId node, const ObjectTrack& track, EntryId entry, const Value& value) override {
    const std::string& object = track.name;
    const bool is_nearly_full = options_.disk.free_bytes < options_.store.free_bytes_min * 2;
    const bool limits_engine = value.elements != Value::Elements::kNone &&
                               options_.shard->backlog_bytes_max < ShardOptions().backlog_bytes_max;
    if ((!is_nearly_full && !limits_engine) || value.skips()) return;
    if (limits_engine) largest_entry_ = std::max(largest_entry_, BytesInEngine(object, value));
    if (!Judges(tally("storage"), FindExemption(node, track))) return;
    cluster().AfterEvent([=, this, name = std::string(object)] {
      // Rule 1 does not apply on a nearly full disk. A replica does not wait for its engines there,
      // because they may need further deletions before they can flush.
      is_nearly_full ? CheckMarked(node, name, entry) : CheckEngine(node, name);
    });
  }

 private:
  Exemption FindExemption(NodeId node, const ObjectTrack& track) {
    if (cluster().NewestOf(track.members.shard).changed()) return kMembersChanged;
    if (cluster().health().HealthyFrom(node).has_value())
      return "the node may be copying what it missed in a fault";
    return DisturbanceSince(cluster(), Now());
  }

  void CheckMarked(NodeId node, const std::string& object, EntryId entry) {
    const auto stored = cluster().replica(node, object).entries().SummaryOf(object);
    if (!stored.has_value() || stored->chosen >= entry) return;
    Fail("n" + ToString(node) + " has a nearly full disk, but has not stored that entry " +
         ToString(entry) + " of " + object + " is chosen");
  }

  void CheckEngine(NodeId node, const std::string& object) {
    const uint64_t unflushed = cluster().replica(node, object).engine().stats().unflushed_bytes;
    const uint64_t limit = options_.shard->backlog_bytes_max;
    if (unflushed <= limit * kUnflushedFactor + std::max(kUnflushedSlackBytes, largest_entry_))
      return;
    Fail("the engines of n" + ToString(node) + " keep " + std::to_string(unflushed) +
         " bytes only in memory, and the limit is " + std::to_string(limit));
  }

  uint64_t largest_entry_ = 0;  // The maximum of BytesInEngine over all chosen entries.
  const WorldOptions& options_ = cluster().options();
};
STORE_ORACLE_PART(StorageUse, kBudgetsName);

}  // namespace

std::optional<std::string> OverBudget(const Spent& spent) {
  const auto seconds = static_cast<uint64_t>(spent.time.ns / 1'000'000'000) + 1;
  // After a membership change, each node sends every other node two notices, and asks it for a list
  // of its objects, which takes two more messages.
  const uint64_t for_changes = 4 * spent.changes * spent.nodes * spent.nodes;
  if (auto over = Over("messages", spent.messages,
                       for_changes + 60 * spent.operations + 300 * spent.shards * seconds +
                           50 * spent.objects * (spent.shards + spent.starts))) {
    return over;
  }
  // Two proposers that lack a quorum preempt each other for as long as the outage lasts. The budget
  // allows one round for every 128 initial backoffs.
  const auto for_outages = static_cast<uint64_t>(spent.time.ns / (spent.backoff.ns * 128 + 1));
  if (auto over =
          Over("rounds of one entry", spent.highest_round, 100 + 2 * spent.starts + for_outages))
    return over;
  return Over("objects in memory beyond those that may stay", spent.resident_beyond, 500);
}

uint64_t HighestRound(const Ledger& ledger) {
  uint64_t highest = 0;
  for (const ObjectTrack& object : ledger.objects()) {
    for (const EntryTrack& entry : object.entries) {
      for (const Ballot& promise : entry.durable_promise) {
        if (promise.IsOrdinary())
          highest = std::max(highest, promise.round % kRoundsOfConfiguration);
      }
    }
  }
  return highest;
}

}  // namespace paxosstore::sim
