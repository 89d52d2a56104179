#include "sim/oracles/backlog_limit.h"

#include <utility>

#include "sim/oracles/budgets.h"

namespace paxosstore::sim {
namespace {

// Beside its value, a record that waits for the disk takes at least this much memory.
constexpr uint64_t kRecordBytesMin = 256;
// A replica always finishes its own proposal. It may have to accept at the entry of that proposal,
// and at the entry of the message that tells it the outcome.
constexpr uint32_t kEntriesBeyondLimitMax = 2;

}  // namespace

void BacklogLimit::OnStalledWrite(std::string_view object, EntryId entry,
                                  const AcceptorState& state, Instant stalled_until) {
  if (std::exchange(stalled_until_, stalled_until) != stalled_until) {
    bytes_ = 0;
    objects_.clear();
  }
  if (state.value == nullptr || state.accepted != state.promised) return;
  Accepted& accepted = objects_[std::string(object)];
  if (std::exchange(accepted.newest, entry) == entry) return;
  if (bytes_ > bytes_max_ && ++accepted.beyond_limit > kEntriesBeyondLimitMax) {
    judge_->Fail(kBudgetsName, "n" + ToString(node_) + " keeps accepting values of " +
                                   std::string(object) + ", although " + std::to_string(bytes_) +
                                   " bytes wait for its disk and the limit is " +
                                   std::to_string(bytes_max_));
  }
  bytes_ += kRecordBytesMin + StringBytes(*state.value);
}

}  // namespace paxosstore::sim
