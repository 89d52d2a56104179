#include "sim/store/oracles/size_limit.h"

#include <algorithm>
#include <utility>

#include "core/model/command_table.h"
#include "core/model/limits.h"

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

}  // namespace

SizeLimit::SizeLimit(Judge* judge, uint64_t bytes_max)
    : judge_(judge), bytes_max_(bytes_max), active_(bytes_max < model::kObjectBytesMax) {}

void SizeLimit::OnChosen(std::string_view object, EntryId entry, const Value& value) {
  if (!active_) return;
  std::map<EntryId, uint64_t>& entries = bytes_[std::string(object)];
  const uint64_t bytes = entries[entry] = value.payload.size() + value.effects.size();
  if (bytes <= bytes_max_) return;
  const auto before = entries.find(entry.Previous());
  if (before == entries.end() ? entry == EntryId(1) : before->second <= bytes_max_) {
    judge_->Fail(kName, std::string(object) + " has grown to " + std::to_string(bytes) +
                            " bytes at entry " + ToString(entry) + ", and the limit is " +
                            std::to_string(bytes_max_));
  }
}

ResultFn SizeLimit::Checked(const Request& request, ResultFn done) {
  if (!active_ || !OnlyAppendsToString(request)) return done;
  const std::map<EntryId, uint64_t>& entries = bytes_[request.object];
  const EntryId at_start = entries.empty() ? EntryId() : entries.rbegin()->first;
  return [this, &entries, at_start, object = request.object, added = BytesOf(request),
          done = std::move(done)](Result result) mutable {
    if (result.for_good && result.reason.find("would hold more than") != std::string::npos) {
      uint64_t largest = 0;
      for (auto one = entries.lower_bound(at_start); one != entries.end(); ++one) {
        largest = std::max(largest, one->second);
      }
      if (largest + added + kEntryOverheadMax <= bytes_max_) {
        judge_->Fail(kName, "a write of " + std::to_string(added) + " bytes to " + object +
                                " is refused as too large, but the object has had at most " +
                                std::to_string(largest) +
                                " bytes since it arrived, and the limit is " +
                                std::to_string(bytes_max_));
      }
    }
    std::move(done)(std::move(result));
  };
}

}  // namespace paxosstore::sim
