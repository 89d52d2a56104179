#include "core/replica/requests/request_queue.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/prefetch.h"
#include "core/base/sometimes.h"
#include "core/cluster/members_object.h"
#include "core/cluster/object_gate.h"
#include "core/model/seed.h"

namespace paxosstore {
namespace {

constexpr size_t kSpareOpsMax = 2048;

// Whether the result evidently belongs to a different request. The answer to a request with an id
// may be a remembered one, and a client may have reused the id.
bool IsAnswerToAnother(const Request& request, const Result& result) {
  if (request.id.client == ClientId(0) || result.outcome != Outcome::kOk) return false;
  if (result.replies.empty()) return request.unchanged.empty();
  return result.replies.size() != request.commands.size();
}

}  // namespace

OpPtr RequestQueue::NewOp(Request& request, ResultFn& done) {
  if (spare_.empty()) spare_.push_back(std::make_unique<Op>());
  OpPtr op = std::move(spare_.back());
  spare_.pop_back();
  static_cast<OpState&>(*op) = {};
  MoveAndRecycle(request, op->request);
  op->done = std::move(done);
  for (model::Command& command : op->request.commands) {
    if (NeedsSeed(command)) AddSeed(command, core_->seam.random->Next(Draw::kClient));
    op->writes |= command.MayWrite();
  }
  return op;
}

void RequestQueue::Add(Object& object, OpPtr op) {
  CHECK(op->done != nullptr);
  Open(*op, core_->Now());
  DECISION(object.name, "queues {} behind {} requests", op->request, object.requests.queued.size());
  object.requests.queued.push_back(std::move(op));
  core_->scheduler->OnActivity(object);
  Reschedule(object);
}

void RequestQueue::Reschedule(Object& object) {
  if (object.requests.scheduled) return;
  object.requests.scheduled = true;
  dirty_.push_back(&object);
  PostAdvance();
}

void RequestQueue::PostAdvance() {
  if (posted_) return;
  posted_ = true;
  core_->seam.executor->Post(core_->Guarded([this] { AdvanceDirty(); }));
}

void RequestQueue::AdvanceDirty() {
  posted_ = false;
  cost_ = {};
  const std::vector<Object*> dirty = std::exchange(dirty_, {});
  for (size_t i = 0; i < dirty.size(); ++i) {
    if (i > 0 && MustYield() && !core_->failed) {
      dirty_.insert(dirty_.begin(), dirty.begin() + static_cast<ptrdiff_t>(i), dirty.end());
      return PostAdvance();
    }
    if (i + 1 < dirty.size()) Prefetch(dirty[i + 1]);
    dirty[i]->requests.scheduled = false;
    if (!core_->failed) core_->scheduler->Advance(*dirty[i]);
  }
}

void RequestQueue::PutBack(Object& object, std::vector<OpPtr> ops) {
  for (auto op = ops.rbegin(); op != ops.rend(); ++op) {
    (*op)->proposed = false;
    (*op)->proposed_at.reset();
    (*op)->key_counts = {};
    if ((*op)->done == nullptr) {
      SOMETIMES(kTimedOutAndLost);
      Finish(std::move(*op), Result{Outcome::kUnknown, {}, EntryId(), {}});
    }
  }
  std::erase(ops, nullptr);
  object.requests.queued.insert(object.requests.queued.begin(),
                                std::make_move_iterator(ops.begin()),
                                std::make_move_iterator(ops.end()));
}

void RequestQueue::Finish(OpPtr op, Result result) {
  CHECK_GT(size_, 0u);
  --size_;
  if (op->evaluation != nullptr) op->evaluation.reset();
  const bool is_measured = result.outcome == Outcome::kOk && !IsInternalObject(op->request.object);
  if (is_measured) core_->metrics.keys.Add(op->key_counts);
  if (op->expire) return;
  if (op->takes_over || op->merged) {
    if (op->done != nullptr) Answer(*op, std::move(result));
    return;
  }
  if (IsAnswerToAnother(op->request, result)) {
    result = {Outcome::kRefused,
              {},
              EntryId(),
              "this request id was used for another request",
              /*for_good=*/true};
  }
  if (const ObjectGate* const gate = core_->seam.gate) gate->Review(op->request, result);
  const Instant now = core_->TimeOfTurn();
  const Instant arrived = op->deadline - core_->options.request_timeout;
  core_->repair.NoteClient();
  if (is_measured && op->writes && op->proposed_at.has_value()) {
    core_->metrics.queue.Record(*op->proposed_at - arrived);
    core_->metrics.consensus.Record(now - *op->proposed_at);
  }
  ShardStats& stats = core_->stats;
  if (result.outcome == Outcome::kOk) ++(op->writes ? stats.writes : stats.reads);
  if (result.outcome == Outcome::kUnknown) ++stats.unknown;
  if (result.outcome == Outcome::kRefused) ++stats.refused;
  // A request without a callback has timed out and was answered already.
  if (op->done != nullptr) Answer(*op, std::move(result));
  if (spare_.size() == kSpareOpsMax) return;
  ReleaseLargeBuffers(op->request);
  spare_.push_back(std::move(op));
}

void RequestQueue::Answer(Op& op, Result&& result) {
  CHECK(op.done != nullptr);
  if (op.in_doubt) AnswerDelegated(op, result);
  DECISION_IF(!op.request.commands.empty(), op.request.object, "answers {}: {}", op.request,
              result);
  CHECK(!op.proposed || result.outcome == Outcome::kUnknown);
  if (op.request.id.client != ClientId(0)) result.token = std::max(result.token, Token());
  Answer(std::move(op.done), std::move(result));
  op.done = nullptr;
}

// Corrects the result of a write that was sent to the object's owner, and ends its parts if it is a
// merged one.
void RequestQueue::AnswerDelegated(Op& op, Result& result) {
  const bool is_ok = result.outcome == Outcome::kOk;
  if (!is_ok && !PLANTED_BUG(kDelegatedWriteRefused))
    result = {Outcome::kUnknown, {}, EntryId(), std::move(result.reason)};
  auto reply = result.replies.begin();
  for (OpPtr& part : std::exchange(op.parts, {})) {
    Result own{is_ok || part->writes ? result.outcome : Outcome::kRefused,
               {},
               result.version,
               result.reason};
    // A transaction that was aborted has no replies.
    while (reply != result.replies.end() && own.replies.size() < part->request.commands.size())
      own.replies.push_back(std::move(*reply++));
    Finish(std::move(part), std::move(own));
  }
}

void RequestQueue::Refuse(OpPtr op, Outcome outcome, std::string reason) {
  CHECK(outcome != Outcome::kOk);
  Finish(std::move(op), Result{outcome, {}, EntryId(), std::move(reason)});
}

void RequestQueue::RefuseLater(ResultFn done, std::string reason) {
  ++core_->stats.refused;
  core_->seam.executor->Post([done = std::move(done), reason = std::move(reason)]() mutable {
    std::move(done)(Result{Outcome::kRefused, {}, EntryId(), std::move(reason)});
  });
}

uint64_t RequestQueue::Token() const {
  if (core_->seam.store->data_format() < kDataFormatOfTokens) return 0;
  int64_t now_ms = clock_->TimeOrNone();
  if (now_ms == model::kNoTime) now_ms = core_->seam.clock->WallNow().ms;
  return static_cast<uint64_t>(std::max<int64_t>(now_ms, 1)) * 1000;
}

void RequestQueue::HandOutResults() {
  if (finished_.empty()) return;
  auto hand_out = [this, alive = core_->alive, finished = std::exchange(finished_, {})]() mutable {
    for (auto& [done, result] : finished) {
      if (!*alive) return;  // a callback may destroy this shard
      std::move(done)(std::move(result));
    }
    finished.clear();
    if (*alive && finished_.empty() && finished.capacity() <= kSpareOpsMax)
      finished_.swap(finished);
  };
  // Submit itself finishes nothing, unless it finds that the store has failed.
  if (!core_->failed) return hand_out();
  core_->seam.executor->Post(std::move(hand_out));
}

}  // namespace paxosstore
