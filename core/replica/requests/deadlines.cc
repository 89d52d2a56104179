#include "core/replica/requests/deadlines.h"

#include <string>
#include <utility>
#include <vector>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"

namespace paxosstore {
namespace {

// The estimated memory overhead of a proposal: its object, its timer and the messages that it
// resends.
constexpr uint64_t kBytesOfAnyProposal = 4096;

std::vector<NodeId> NodesOf(const Group& group) {
  return {group.Nodes().begin(), group.Nodes().end()};
}

// Returns whether an entry of the object was chosen recently, which shows that a quorum answers.
bool Advances(const Object& object, const ShardCore& core) {
  return core.Now() - object.chosen_at() < core.options.request_timeout / 2;
}

// Returns whether the object's queue advances, because this replica has recently won an entry.
bool WinsEntries(const Object& object, const ShardCore& core) {
  const ValuePtr& newest = object.log().chosen_value();
  return Advances(object, core) && newest != nullptr && newest->id.proposer == core.seam.self;
}

// Returns why the object's proposal or read has not ended. `is_loaded` says whether events wait
// long for the thread of a replica.
const char* WhyUndecided(const Object& object, const ShardCore& core, bool is_loaded) {
  if (is_loaded) return "the nodes that hold the key are overloaded";
  if (object.IsContended() && Advances(object, core)) return "other nodes are writing the same key";
  if (object.HasBatch() && object.writes_in_flight() > 0) return "the disk of this node is slow";
  return "no quorum answered";
}

// Returns what the object's queued requests wait for.
const char* WhyQueued(const Object& object, const ShardCore& core, bool is_loaded) {
  if (object.log().recovering()) return "this node is recovering the key from the other nodes";
  if (object.AwaitsCopy()) return "this node is copying the key from another node";
  if (object.IsEvaluating()) return "a command on this key takes too long";
  if (object.IsApplying()) return "this node is applying a large write to the key";
  if (core.backlog.bytes() > core.options.backlog_bytes_max / 2)
    return "the disk of this node is slow";
  if (Advances(object, core) && !object.IsContended())
    return "too many requests are waiting for this key";
  return object.requests.scheduled ? "this node is overloaded"
                                   : WhyUndecided(object, core, is_loaded);
}

}  // namespace

void Deadlines::Update(Object& object) {
  const bool active = object.HasQueued() || object.HasBatch() || object.protocol.reading();
  if (active == IsLinked<ActiveTag>(object)) return;
  if (!active) return Unlink<ActiveTag>(object);
  active_.push_back(object);
  Arm();
}

bool Deadlines::Hangs(const Group& group) const {
  if (timed_out_.empty() || PLANTED_BUG(kProposalsPileUp)) return false;
  const auto found = timed_out_.find(NodesOf(group));
  return found != timed_out_.end() && found->second > core_->options.backlog_bytes_max / 8;
}

void Deadlines::Arm() {
  if (armed_) return;
  armed_ = true;
  core_->seam.executor->After(core_->options.request_timeout / 8,
                              core_->Guarded([this] { Poll(); }));
}

void Deadlines::Poll() {
  armed_ = false;
  timed_out_.clear();
  for (auto at = active_.begin(); at != active_.end();) {
    Object& object = *at;
    ++at;
    Expire(object);
    Update(object);
  }
  if (!active_.empty() && !PLANTED_BUG(kDeadlinesAskedOnce)) Arm();
  DECISION_IF(!active_.empty(), kWholeNode,
              "has checked the deadlines, and requests remain open (checks again: {})", armed_);
}

// Ends the object's requests that have timed out. A proposed request may still be chosen, so its
// outcome is unknown. All other requests have certainly not taken effect.
void Deadlines::Expire(Object& object) {
  const Instant now = core_->Now();
  const Duration timeout = core_->options.request_timeout;
  const bool is_loaded = load_->Delays(object.log().group());
  const bool progresses =
      object.requests.progress_at > now - timeout || is_loaded || WinsEntries(object, *core_);
  const auto late = [&](const OpPtr& op) {
    SOMETIMES_IF(progresses && op->deadline <= now, kDeadlineExtended);
    return (progresses ? queue_->LastDeadline(*op) : op->deadline) <= now || BUGGIFY(kEarlyTimeout);
  };
  const bool was_evaluating = object.IsEvaluating();
  const char* const why_queued = WhyQueued(object, *core_, is_loaded);
  const char* const why_undecided = WhyUndecided(object, *core_, is_loaded);
  auto first_kept = object.requests.queued.begin();
  for (; first_kept != object.requests.queued.end() && late(*first_kept); ++first_kept) {
    SOMETIMES(kTimedOutInQueue);
    DECISION(object.name, "times out {} in the queue", (*first_kept)->request);
    queue_->Refuse(std::move(*first_kept), Outcome::kRefused,
                   std::string("timed out before it was proposed: ") + why_queued);
  }
  object.requests.queued.erase(object.requests.queued.begin(), first_kept);
  if (was_evaluating && !object.IsEvaluating()) queue_->Reschedule(object);
  // Reads may have waited behind a write that was held back.
  if (object.HasQueued() && core_->backlog.IsHalfFull()) queue_->Reschedule(object);
  if (object.protocol.reading()) {
    std::vector<OpPtr>& ops = object.requests.reading;
    const bool settles = ops.empty();
    for (OpPtr& op : ops) {
      if (!late(op)) continue;
      SOMETIMES(kTimedOutReading);
      DECISION(object.name, "times out {}, which waits for a read quorum", op->request);
      queue_->Refuse(std::move(op), Outcome::kRefused, std::string("timed out: ") + why_undecided);
    }
    std::erase(ops, nullptr);
    if (ops.empty() && !settles) object.protocol.AbandonRead();
    if (!object.protocol.reading() && object.HasQueued()) queue_->Reschedule(object);
  }
  if (!object.HasBatch()) return;
  for (OpPtr& op : object.requests.batch->ops) {
    if (op->done == nullptr || !late(op)) continue;
    SOMETIMES(kTimedOutProposed);
    const Outcome outcome = MUTATE(kTimeoutReportedAsRefusal, Outcome::kUnknown, Outcome::kRefused);
    DECISION(object.name, "times out {}, which is proposed for entry {}, as {}", op->request,
             object.requests.batch->entry, outcome);
    // A request that was proposed only recently has spent its time in the queue.
    const bool is_recent = op->proposed_at > now - timeout / 2;
    const std::string why = is_recent ? why_queued : why_undecided;
    queue_->Answer(*op, Result{outcome, {}, EntryId(), "timed out: " + why});
  }
  if (object.requests.batch->ops.front()->done == nullptr)
    timed_out_[NodesOf(object.log().group())] += kBytesOfAnyProposal + object.requests.batch->bytes;
}

}  // namespace paxosstore
