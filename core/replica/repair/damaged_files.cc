#include "core/replica/repair/damaged_files.h"

#include "core/base/decision.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

// One step checks at most this many of the objects in `missing_`.
constexpr auto kLookedAtMax = THRESHOLD(kDamagedObjects, 256);

}  // namespace

void DamagedFiles::Poll() {
  if (phase_ != Phase::kNothing) return;
  files_ = core_->seam.store->quarantine();
  if (files_.files.empty()) return;
  if (CROSSES(kQuarantineBytes, files_.bytes > core_->options.quarantine_bytes_max)) {
    return core_->Fail(absl::FailedPreconditionError(
        std::to_string(files_.bytes) + " bytes of damaged files are in quarantine (the first is " +
        files_.files[0] +
        "), and their content is not yet restored from the other nodes; check this node's disk"));
  }
  DECISION(kWholeNode, "looks for what it has lost with the damaged files {}", files_.files);
  phase_ = Phase::kLooking;
}

void DamagedFiles::NoteMissing(std::string_view name, EntryId chosen) {
  if (phase_ == Phase::kLooking) missing_[std::string(name)] = chosen;
}

void DamagedFiles::Check(bool all_seen) {
  if (phase_ == Phase::kLooking && all_seen) phase_ = Phase::kWaiting;
  if (phase_ != Phase::kWaiting || members_->generations.rejoining()) return;
  for (int i = 0; i < kLookedAtMax && !missing_.empty(); ++i) {
    const auto first = missing_.begin();
    if (!IsBack(first->first, first->second)) return;
    if (core_->failed) return;
    missing_.erase(first);
  }
  if (!missing_.empty() || !members_->generations->knows_all) return;
  SOMETIMES(kQuarantineEmptied);
  DECISION(kWholeNode, "deletes the damaged files {}: their content is restored", files_.files);
  core_->seam.store->EmptyQuarantine(files_.files);
  files_ = {};
  phase_ = Phase::kNothing;
}

bool DamagedFiles::IsBack(const std::string& name, EntryId chosen) {
  // The object's slot may have moved to other nodes in the meantime.
  if (members_->groups.Of(name) == nullptr) return true;
  const Object* object = objects_->Get(name);
  if (object == nullptr || object->log().recovering()) return false;
  const ValuePtr& value = object->log().chosen_value();
  const bool has = value != nullptr && value->elements != Value::Elements::kNone;
  return !has || core_->seam.engine->Applied(name) >= chosen;
}

}  // namespace paxosstore
