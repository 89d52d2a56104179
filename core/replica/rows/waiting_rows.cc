#include "core/replica/rows/waiting_rows.h"

#include <algorithm>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/sometimes.h"
#include "core/replica/objects/commit_notices.h"

namespace paxosstore {
namespace {

// With fewer active rows than this, a write is unlikely to find a bundle that it can share.
constexpr size_t kBusyRowsMin = 16;
// This wait suffices for a commit notice that is only delayed by its sender.
constexpr Duration kShortestRowWait = CommitNotices::kDelay * 2;

}  // namespace

bool WaitingRows::Add(ActiveRow& active, const StoredRow& row, Duration write_time) {
  const Op& first = *active.queued.front();
  const NodeId proposer = row.promised.replica;
  if (active.wait.is_over || !first.writes || !first.suits_row) return false;
  if (row.memory == nullptr || row.recovering || row.has_elements) return false;
  // A row learns only of a vote whose bundle is remembered.
  if (!row.accepted.IsNone() && !row.memory->bundled) return false;
  if (proposer == core_->seam.self || !active.group->Contains(proposer) ||
      members_->health.IsSilent(proposer))
    return false;
  if (active_->size() < kBusyRowsMin && !BUGGIFY(kLoneRowWaits)) return false;
  // The proposer may have to wait for a third vote, prepare, and ask for votes again.
  const Duration limit =
      std::min(kShortestRowWait + write_time * 5, members_->health.ResendTimeout(*active.group));
  const Instant now = core_->TimeOfTurn();
  // Only an Object times requests out, and it needs time to serve them.
  if (now + limit + core_->options.request_timeout / 2 > first.deadline) return false;
  DECISION(active.name, "waits as a row for up to {}: ballot {} is in progress", limit,
           row.promised);
  active.stage = ActiveRow::Stage::kWaiting;
  active.wait.since = now;
  active.wait.limit = limit;
  rows_.push_back(&active);
  Arm();
  return true;
}

void WaitingRows::ResumeDue() {
  const Instant now = core_->TimeOfTurn();
  const bool has_other_work = active_->size() > rows_.size();
  std::erase_if(rows_, [&](ActiveRow* active) {
    ActiveRow::Wait& wait = active->wait;
    if (!wait.is_over && now - wait.since < (has_other_work ? wait.limit : kShortestRowWait))
      return false;
    SOMETIMES_IF(wait.is_over, kRowAwaitedEntry);
    wait.is_over = true;
    resume_(*active);
    return true;
  });
}

// A commit notice does not resume its rows at once, because they would form tiny bundles.
void WaitingRows::Arm() {
  if (rows_.empty() || std::exchange(armed_, true)) return;
  core_->seam.executor->After(CommitNotices::kDelay, core_->Guarded([this] {
    armed_ = false;
    ResumeDue();
    Arm();
  }));
}

}  // namespace paxosstore
