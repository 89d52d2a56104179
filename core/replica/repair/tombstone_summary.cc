#include "core/replica/repair/tombstone_summary.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore {

bool TombstoneSummary::Add(const ObjectLog& log) {
  const ValuePtr& value = log.chosen_value();
  if (value == nullptr) return true;
  absl::StatusOr<RequestWindow> window = RequestWindow::Decode(value->window);
  absl::StatusOr<model::ObjectState> state = model::DecodeObjectState(value->payload);
  if (!window.ok() || !state.ok()) return false;
  TombstoneSummary one;
  one.version_ = log.chosen();
  one.window_ = *std::move(window);
  one.state_ = *std::move(state);
  if (!value->skips()) one.window_.RememberProposal(value->id);
  Add(one);
  return true;
}

void TombstoneSummary::Add(const TombstoneSummary& other) {
  version_ = std::max(version_, other.version_);
  if (!PLANTED_BUG(kSkipForgetsRequests)) window_.Absorb(other.window_);
  state_.stamp_ms = std::max(state_.stamp_ms, other.state_.stamp_ms);
  state_.last_collection = std::max(state_.last_collection, other.state_.last_collection);
  state_.script_time_us = std::max(state_.script_time_us, other.state_.script_time_us);
}

bool TombstoneSummary::IsCoveredBy(const ObjectLog& default_log) const {
  TombstoneSummary kept;
  if (default_log.chosen() <= version_ || !kept.Add(default_log)) return false;
  TombstoneSummary both = kept;
  both.Add(*this);
  return both.window_ == kept.window_ && both.state_ == kept.state_;
}

ValuePtr TombstoneSummary::MakeSkip(ProposalId id) const {
  auto value = std::make_shared<Value>();
  value->id = id;
  value->window = window_.Encode();
  value->payload = model::Encode(state_);
  value->skip_to = version_.Next();
  DECISION(kWholeNode,
           "sums up tombstones up to entry {} in value {}, with a request floor of entry {}",
           version_, id, window_.floor());
  return value;
}

}  // namespace paxosstore
