#include "core/replica/requests/sliced_evaluation.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "core/model/key_table.h"
#include "core/replica/elements/applier.h"
#include "core/replica/requests/evaluator.h"

namespace paxosstore {
namespace {

// A slice of a read visits `read_elements_max` elements divided by this number, so that it delays
// other requests even less than the largest ordinary read does.
constexpr uint32_t kPieces = 4;

}  // namespace

SlicedEvaluation::SlicedEvaluation(const ShardCore* core, const ShardClock& clock,
                                   const Object& object, const Op& op)
    : core_(core),
      version_(object.log().chosen()),
      damaged_before_(core->stats.damaged_elements),
      state_(object.decoded.state),
      view_(HasElements(object.log().chosen_value()) ? core->engine.Snapshot(object.name)
                                                     : nullptr),
      elements_(view_.get()) {
  CHECK(object.decoded.entry == version_ && !object.decoded.changed);
  op_.request = op.request;
  clock.Stamp(state_);
  Evaluator::DescribeNextEntry(*core, object, state_);
  if (!op.writes) elements_.SetPace(std::max(core->options.read_elements_max / kPieces, 1u));
}

void SlicedEvaluation::Run() {
  changed_ = Evaluator::RunCommands(op_, state_, elements_, replies_);
  changed_ |= Evaluator::RecordWatches(op_.request, state_);
  if (!changed_ || !elements_.status().ok() || !KeepWorking()) return;
  if (state_.keys.size() > 1) MoveKeysToElements(state_, elements_);
  effects_ = Encode(elements_.Batch());
}

std::vector<model::Reply> SlicedEvaluation::TakeReplies(Op& op) {
  op.key_counts = op_.key_counts;
  return std::move(replies_);
}

bool SlicedEvaluation::Fits(const Object& object) const {
  // Damage in the snapshot says nothing about elements that have been replaced since.
  if (!elements_.status().ok() && core_->stats.damaged_elements != damaged_before_) return false;
  return RULE(object.log().chosen() == version_, kLongWriteOnOldEntry) && !object.decoded.changed;
}

bool SlicedEvaluation::MoveInto(Object& object) {
  object.decoded.state = std::move(state_);
  object.decoded.elements = std::move(elements_);
  object.decoded.elements.Rebase(&object.held);
  if (changed_) object.decoded.effects.emplace(std::move(effects_));
  return changed_;
}

}  // namespace paxosstore
