#include "core/replica/requests/hash_converter.h"

#include "core/model/command.h"

namespace paxosstore {
namespace {

// This pause leaves the thread and the object's log to clients.
constexpr Duration kBetweenConversionSteps = Milliseconds(5);

}  // namespace

void HashConverter::Convert(const std::string& object, std::string key) {
  if (step_.has_value()) return;
  step_ = Request{object, {model::ConvertHash(std::move(key))}, {}};
  ScheduleStep();
}

void HashConverter::ScheduleStep() {
  core_->seam.executor->After(kBetweenConversionSteps, core_->Guarded([this] {
    if (stopped_) return;
    submit_(Request(*step_), [this, alive = core_->alive](const Result& result) {
      if (!*alive) return;
      const bool has_more = result.outcome == Outcome::kOk && result.replies.at(0).integer == 1;
      has_more ? ScheduleStep() : step_.reset();
    });
  }));
}

}  // namespace paxosstore
