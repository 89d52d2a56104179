// Oracle "size limit": no log entry grows beyond ShardOptions::object_bytes_max, and a write to a
// string is refused as too large only if it is too large for a state that the object had during
// the request.
#include <algorithm>
#include <map>
#include <set>

#include "core/model/command_table.h"
#include "core/model/limits.h"
#include "core/paxos/value.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

// An entry of a string needs less than this in addition to the bytes of its key and its value.
constexpr uint64_t kEntryOverheadMax = 256;

// Returns true if the new value has no more bytes than the old one and the arguments together.
bool OnlyAppendsToString(const Request& request) {
  return std::ranges::all_of(request.commands, [&](const model::Command& command) {
    const std::string_view name = command.spec->name;
    return (name == "append" || name == "set") && command.args[0] == request.object;
  });
}

class SizeLimit final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kThisBuild;
  using Oracle::Oracle;

  void OnProposing(const Value& value, const Request& request,
                   const std::vector<model::Reply>&) override {
    if (active_ && request.restores) restoring_.insert(value.id);
  }

  void OnChosen(NodeId, const ObjectTrack& object, EntryId entry, const Value& value) override {
    if (!active_) return;
    std::map<EntryId, uint64_t>& entries = bytes_[object.name];
    const uint64_t bytes = entries[entry] = value.payload.size() + value.effects.size();
    if (bytes <= bytes_max_ * (restoring_.contains(value.id) ? model::kRestoreSizeFactor : 1))
      return;
    const auto before = entries.find(entry.Previous());
    if (before == entries.end() ? entry == EntryId(1) : before->second <= bytes_max_) {
      Fail(object.name + " has grown to " + std::to_string(bytes) + " bytes at entry " +
           ToString(entry) + ", and the limit is " + std::to_string(bytes_max_));
    }
  }

  void OnRequest(const ServedCall& call, const Request& request) override {
    if (!active_ || !OnlyAppendsToString(request)) return;
    const std::map<EntryId, uint64_t>& entries = bytes_[request.object];
    writes_[call.ticket] = {entries.empty() ? EntryId() : entries.rbegin()->first,
                            BytesOf(request)};
  }

  void OnResult(const ServedCall& call, const Result& result) override {
    const auto write = writes_.extract(call.ticket);
    if (write.empty() || !result.for_good ||
        result.reason.find("would hold more than") == std::string::npos)
      return;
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
  // Simulated clients never reach the default limit.
  const bool active_ = bytes_max_ < model::kObjectBytesMax;
  // The size in bytes of each chosen entry, by object.
  std::map<std::string, std::map<EntryId, uint64_t>, std::less<>> bytes_;
  // For each open write, by ticket: the newest entry at its arrival, and its size in bytes.
  std::map<uint64_t, std::pair<EntryId, uint64_t>> writes_;
  std::set<ProposalId> restoring_;  // the values that load a backup, and so may be larger
};
STORE_ORACLE(SizeLimit, "size limit",
             "No log entry grows beyond the size limit, and no write is refused as too large for a "
             "state that the object no longer has.");

}  // namespace
}  // namespace paxosstore::sim
