#include "sim/store/oracles/backlog_limit.h"

#include <utility>

#include "sim/store/oracles/budgets.h"

namespace paxosstore::sim {
namespace {

// Beside its value, a record that waits for the disk takes at least this much memory.
constexpr uint64_t kRecordBytesMin = 256;
// A replica always finishes its own proposal. It may have to accept at the entry of that proposal,
// and at the entry of the message that notifies it of the outcome.
constexpr uint32_t kEntriesBeyondLimitMax = 2;
// A proposal takes about this much memory, with its object, its timer and its messages.
constexpr uint64_t kProposalBytes = 4096;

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

ResultFn BacklogLimit::Checked(const Request& request, std::function<Instant()> now,
                               ResultFn done) {
  if (!MayWrite(request) || MayWait(request)) return done;
  const Instant due = now() + request_timeout_;
  return [this, object = request.object, waiting = timed_out_.size(), due, now = std::move(now),
          done = std::move(done)](Result result) mutable {
    if (waiting * kProposalBytes > bytes_max_ && result.outcome != Outcome::kRefused) {
      judge_->Fail(kBudgetsName, "n" + ToString(node_) + " took a write of " + object +
                                     ", although it kept " + std::to_string(waiting) +
                                     " proposals that had timed out");
    }
    // Buggify may time a request out early, while the other requests of its proposal still wait.
    const bool timed_out = result.reason.starts_with("timed out") && now() >= due;
    if (result.outcome == Outcome::kUnknown && timed_out) timed_out_.insert(object);
    std::move(done)(std::move(result));
  };
}

void BacklogLimit::OnChosen(std::string_view object) {
  if (const auto found = timed_out_.find(object); found != timed_out_.end())
    timed_out_.erase(found);
}

}  // namespace paxosstore::sim
