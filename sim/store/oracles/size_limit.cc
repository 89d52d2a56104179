// Oracle "size limit": no log entry adds more data than ShardOptions::object_bytes_max. A simple
// write is refused as too large only if it is too large for a state that the object had during
// the request, and a removal never is.
#include <algorithm>
#include <map>
#include <set>

#include "core/elements/element_batch.h"
#include "core/model/command_table.h"
#include "core/paxos/value.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

// An entry of a string needs less than this in addition to the bytes of its key and its value.
constexpr uint64_t kEntryOverheadMax = 256;
// docs/OPERATIONS.md allows a restore to write 64 MiB at once, and other requests 16 MiB.
constexpr uint64_t kRestoredEntryFactor = 4;

// Returns an upper bound for the bytes that the request adds to the object's entry, or nullopt if
// its arguments do not give one.
std::optional<uint64_t> AddedBytesMax(const Request& request) {
  uint64_t elements = 0;
  for (const model::Command& command : request.commands) {
    const std::string_view name = command.spec->name;
    if ((name == "append" || name == "set") && command.args[0] == request.object) continue;
    if (name != "set" && name != "mset" && name != "hset" && name != "lpush" && name != "rpush")
      return std::nullopt;
    elements += command.args.size();
  }
  // The name of a key or an element may be stored twice.
  return elements == 0 ? BytesOf(request) : 2 * BytesOf(request) + elements * kEntryOverheadMax;
}

bool IsRemoval(const model::Command& command) {
  constexpr std::string_view kNames[] = {
      "del",  "unlink", "getdel", "hdel", "lpop", "rpop",  "lmpop",        "lrem",      "ltrim",
      "srem", "spop",   "zmpop",  "xack", "xdel", "xtrim", "table.delete", "table.drop"};
  const std::string_view name = command.spec->name;
  return name.starts_with("zrem") || name.starts_with("zpop") ||
         std::ranges::count(kNames, name) > 0;
}

// Returns whether Redis would refuse the command when its memory is full.
bool NeedsMemory(const model::Command& command) {
  return (command.spec->flags & model::kFlagDenyOom) != 0;
}

// Returns the size that `effects` would have without its deletions.
uint64_t BytesOfPuts(std::string_view effects) {
  absl::StatusOr<ElementBatch> batch = DecodeElementBatch(effects);
  if (!batch.ok()) return effects.size();
  std::erase_if(batch->ops, [](const ElementOp& op) { return op.kind != ElementOp::Kind::kPut; });
  return Encode(*batch).size();
}

class SizeLimit final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kThisBuild;
  using Oracle::Oracle;

  void OnProposing(const Value& value, const Request& request,
                   const std::vector<model::Reply>&) override {
    if (value.payload.size() + value.effects.size() > bytes_max_) {
      adds_nothing_.try_emplace({request.object, value.id}, true).first->second &=
          std::ranges::none_of(request.commands, NeedsMemory);
    }
    if (!restored_.contains(request.object)) return;
    only_restores_.try_emplace({request.object, value.id}, true).first->second &= request.restores;
  }

  void OnChosen(NodeId, const ObjectTrack& object, EntryId entry, const Value& value) override {
    std::map<EntryId, uint64_t>& entries = bytes_[object.name];
    const uint64_t bytes = value.payload.size() + value.effects.size();
    if (!entries.emplace(entry, bytes).second) return;
    tally().Judged();
    if (bytes <= bytes_max_) return;
    const bool restores = only_restores_[{object.name, value.id}];
    uint64_t allowed = bytes_max_ * (restores ? kRestoredEntryFactor : 1);
    if (const auto before = entries.find(entry.Previous()); before != entries.end())
      allowed = std::max(allowed, before->second);
    if (bytes <= allowed) return;
    const uint64_t added = adds_nothing_[{object.name, value.id}] ? 0 : BytesOfPuts(value.effects);
    if (!tally().ExemptIf(value.payload.size() + added <= allowed, "the excess adds no data")) {
      Fail(object.name + " has grown to " + std::to_string(bytes) + " bytes at entry " +
           ToString(entry) + ", and the limit is " + std::to_string(bytes_max_));
    }
  }

  void OnRequest(const ServedCall& call, const Request& request) override {
    if (request.restores) restored_.insert(request.object);
    if (std::ranges::all_of(request.commands, IsRemoval)) removals_.insert(call.ticket);
    const std::optional<uint64_t> added = AddedBytesMax(request);
    if (!added.has_value()) return;
    const std::map<EntryId, uint64_t>& entries = bytes_[request.object];
    writes_[call.ticket] = {entries.empty() ? EntryId() : entries.rbegin()->first, *added};
  }

  void OnResult(const ServedCall& call, const Result& result) override {
    if (removals_.erase(call.ticket) > 0) {
      tally("removals").Judged();
      if (result.reason.find("would hold more than") != std::string::npos ||
          result.reason.find("too many elements") != std::string::npos)
        Fail("a removal from " + call.object + " is refused: " + result.reason);
    }
    const auto write = writes_.extract(call.ticket);
    if (!write.empty() && result.reason.find("would change too many") != std::string::npos)
      Fail("a write that adds data to " + call.object + " is not told the limit: " + result.reason);
    if (write.empty() || !result.for_good ||
        result.reason.find("would hold more than") == std::string::npos)
      return;
    tally("refusals").Judged();
    const auto [at_start, added] = write.mapped();
    const std::map<EntryId, uint64_t>& entries = bytes_[call.object];
    uint64_t largest = 0;
    for (auto one = entries.lower_bound(at_start); one != entries.end(); ++one) {
      largest = std::max(largest, one->second);
    }
    if (largest + added + kEntryOverheadMax <= bytes_max_) {
      Fail("a write of " + std::to_string(added) + " bytes to " + call.object +
           " is refused as too large, but the object has had at most " + std::to_string(largest) +
           " bytes since it arrived, and the limit is " + std::to_string(bytes_max_));
    }
  }

 private:
  const uint64_t bytes_max_ = cluster().options().shard->object_bytes_max;
  // The size in bytes of each chosen entry, by object.
  std::map<std::string, std::map<EntryId, uint64_t>, std::less<>> bytes_;
  // For each open write, by ticket: the newest entry at its arrival, and its size in bytes.
  std::map<uint64_t, std::pair<EntryId, uint64_t>> writes_;
  std::set<std::string> restored_;  // the objects for which a client has sent a part of a backup
  // For each value that was proposed for these objects, whether all its requests load a backup.
  std::map<std::pair<std::string, ProposalId>, bool> only_restores_;
  // For each proposed value above the limit, whether none of its commands may add data.
  std::map<std::pair<std::string, ProposalId>, bool> adds_nothing_;
  std::set<uint64_t> removals_;  // the tickets of the open requests that only remove data
};
STORE_ORACLE(SizeLimit, "size limit",
             "No log entry grows beyond the size limit, and no write is refused as too large for a "
             "state that the object no longer has.");

}  // namespace
}  // namespace paxosstore::sim
