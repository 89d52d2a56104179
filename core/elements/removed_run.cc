#include "core/elements/removed_run.h"

#include <utility>

#include "core/base/threshold.h"

namespace paxosstore {
namespace {

// Stepping over a shorter run is cheaper than a seek, so it is not worth remembering.
constexpr auto kLongRun = THRESHOLD(kRemovedRun, uint64_t{8});

}  // namespace

const std::string* RemovedRun::Pass(std::string_view name) {
  if (++length_ == 1) first_ = name;
  if (length_ < kLongRun) return nullptr;
  if (const auto* range = empty_->Find(name); range != nullptr) {
    bound_ = back_ ? range->first : range->second;
    return &bound_;
  }
  bound_ = name;
  if (!back_) bound_ += '\0';
  return nullptr;
}

void RemovedRun::End() {
  if (std::exchange(length_, 0) < kLongRun) return;
  back_ ? empty_->Add(bound_, first_ + '\0') : empty_->Add(first_, bound_);
}

}  // namespace paxosstore
