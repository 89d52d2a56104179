#include "core/replica/requests/long_reads.h"

#include <paxsim/runtime/fiber.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/replica/requests/evaluator.h"

namespace paxosstore {
namespace {

// The pause between two pieces (evaluation steps) of long reads. It lets other requests finish
// without waiting for the next piece.
constexpr Duration kBetweenPieces = Microseconds(20);
// At most this many long reads take turns. Further ones wait, because each read keeps its partial
// result in memory.
constexpr auto kTakeTurns = THRESHOLD(kLongReads, size_t{4});
// A piece is `read_elements_max` divided by this number, so that it delays other requests even less
// than the largest ordinary read does.
constexpr uint32_t kPieces = 4;

}  // namespace

class LongReads::Read final : public ReadPace {
 public:
  Read(const Object& object, ShardCore* core, paxsim::FiberStackPtr stack, OpPtr its_op)
      : op(std::move(its_op)),
        name(object.name),
        version(object.log().chosen()),
        state_(object.decoded.state),
        view_(core->seam.engine->Snapshot(name)),
        elements_(view_.get()),
        fiber_(std::move(stack), [this] { Run(); }) {
    elements_.SetPace(std::max(core->options.read_elements_max / kPieces, 1u), this);
  }
  ~Read() { GiveUp(); }

  // Aborts the read: its paused commands are resumed, get no further elements, and return. These
  // commands belong to `op`, so call this before `op` is moved or freed.
  void GiveUp() {
    given_up_ = true;
    while (!fiber_.done()) fiber_.Resume();
  }

  // Evaluates the next piece. Returns false if it was the last one.
  bool GoOn() {
    begun = true;
    fiber_.Resume();
    return !fiber_.done();
  }
  const ElementOverlay& elements() const { return elements_; }
  // REQUIRES: the last piece has been evaluated.
  paxsim::FiberStackPtr TakeStack() { return fiber_.TakeStack(); }

  OpPtr op;
  const std::string name;
  const EntryId version;
  std::vector<model::Reply> replies;
  bool begun = false;
  bool changed = false;
  bool overtaken = false;  // A later read of the same connection has been evaluated.

 private:
  bool ReadOn() override {
    if (!given_up_) fiber_.Pause();
    return !given_up_;
  }
  void Run() {
    if (!given_up_) changed = Evaluator::RunCommands(*op, state_, elements_, replies);
  }

  model::ObjectState state_;
  const std::unique_ptr<ElementView> view_;
  ElementOverlay elements_;
  bool given_up_ = false;
  paxsim::Fiber fiber_;
};

LongReads::LongReads(ShardCore* core, Objects* objects, RequestQueue* queue)
    : core_(core), objects_(objects), queue_(queue) {}
LongReads::~LongReads() = default;

void LongReads::Start(const Object& object, OpPtr op) {
  CHECK(!object.decoded.changed);
  SOMETIMES(kReadInPieces);
  reads_.push_back(std::make_unique<Read>(object, core_, std::move(spare_stack_), std::move(op)));
  Schedule();
}

void LongReads::OnLaterRead(const Request& later) {
  if (later.connection == 0) return;
  for (const auto& read : reads_)
    read->overtaken |=
        read->op->request.connection == later.connection && read->name == later.object;
}

void LongReads::RefuseAll(const std::string& reason) {
  for (const auto& read : std::exchange(reads_, {})) {
    SOMETIMES(kLongReadGivenUp);
    read->GiveUp();
    queue_->Refuse(std::move(read->op), Outcome::kRefused, reason);
  }
}

LongReads::State LongReads::StateOf(uint64_t forward_id) const {
  const auto found = std::ranges::find(reads_, forward_id, [](const std::unique_ptr<Read>& read) {
    return read->op->request.forward_id;
  });
  if (forward_id == 0 || found == reads_.end()) return State::kUnknown;
  return (*found)->begun ? State::kBegun : State::kWaits;
}

void LongReads::Schedule() {
  if (posted_ || reads_.empty()) return;
  posted_ = true;
  core_->seam.executor->After(kBetweenPieces, core_->Guarded([this] {
    posted_ = false;
    Step();
    Schedule();
  }));
}

void LongReads::Step() {
  CHECK(!reads_.empty());
  std::unique_ptr<Read> read = std::move(reads_.front());
  reads_.pop_front();
  if (!read->begun && read->op->deadline <= core_->Now()) {
    return queue_->Refuse(std::move(read->op), Outcome::kRefused,
                          "timed out behind other large reads");
  }
  if (!CROSSES(kReadElements, read->GoOn())) return Finish(*read);
  const size_t place = kTakeTurns.Cap(reads_.size() + 1) - 1;
  reads_.insert(reads_.begin() + static_cast<ptrdiff_t>(place), std::move(read));
}

void LongReads::Finish(Read& read) {
  spare_stack_ = read.TakeStack();
  if (read.elements().gave_up())
    return queue_->Finish(std::move(read.op), Evaluator::TooMuchMade());
  if (read.elements().status().ok() && !read.changed) {
    return queue_->Finish(std::move(read.op),
                          Result{Outcome::kOk, std::move(read.replies), read.version, {}});
  }
  // An element was damaged, or a key has expired. The ordinary read path handles both cases. But
  // the read must not see the effects of requests that arrived after it, nor a later time than
  // the reads behind it in its pipeline.
  Object* const object = objects_->Get(read.name);
  if (read.overtaken || object == nullptr || object->log().chosen() != read.version ||
      object->HasQueued() || object->HasBatch() || !object->requests.reading.empty()) {
    return queue_->Finish(std::move(read.op), Evaluator::Overtaken());
  }
  read.op->pieces = Op::Pieces::kOne;
  read.op->first_read_at = read.version;
  std::vector<OpPtr> again;
  again.push_back(std::move(read.op));
  queue_->PutBack(*object, std::move(again));
  queue_->Reschedule(*object);
}

}  // namespace paxosstore
