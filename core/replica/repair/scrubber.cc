#include "core/replica/repair/scrubber.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "core/base/cost.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

// The byte budget of one step. A step may exceed it by one object; later steps are then skipped
// until the excess is paid off.
constexpr auto kBytesAtOnce = THRESHOLD(kScrubbedBytes, uint64_t{4} << 20);
// One step of rebuilding fingerprints looks at this many objects at most.
constexpr auto kRebuiltAtOnce = THRESHOLD(kRebuiltFingerprints, uint64_t{64});

}  // namespace

void Scrubber::Step() {
  if (!std::exchange(has_stepped_, true)) RebuildFingerprints(UINT64_MAX);
  if (PLANTED_BUG(kNothingScrubbed)) return;
  core_->seam.store->ScrubTail();
  bytes_ -= kBytesAtOnce.Cap(bytes_);
  if (bytes_ == 0 && std::exchange(left_, core_->options.scrub_objects) == 0) ReadNext();
}

void Scrubber::ReadNext() {
  core_->seam.executor->Post(core_->Guarded([this] {
    const std::optional<std::string_view> name = round_.Next(*core_->seam.store);
    if (name.has_value() && groups_->Of(*name) != nullptr) {
      const std::string object(*name);
      bytes_ += core_->seam.store->Scrub(object);
      if (!core_->failed) on_read_(object);
    }
    left_ = name.has_value() && bytes_ < kBytesAtOnce ? left_ - 1 : 0;
    if (left_ > 0) ReadNext();
  }));
}

// Reads those objects with a number below `end` (StoredObjects::NameOf) that lack a fingerprint.
// The numbers descend, because a removal can only lower the number of another object. If a read
// fails, the fingerprint is computed when the regular scrubbing reaches the object.
void Scrubber::RebuildFingerprints(uint64_t end) {
  if (end == 0 || core_->seam.store->SummaryOfRange(Places()).unknown == 0) return;
  core_->repair.Run([this, end] {
    EntryStore& store = *core_->seam.store;
    uint64_t number = end, bytes = 0;
    for (uint64_t seen = 0; seen < kRebuiltAtOnce && bytes <= kBytesAtOnce.value() / 16; ++seen) {
      number = std::min(number, store.counts().objects);
      if (number == 0 || core_->failed) return;
      const std::string name(store.NameOf(--number));
      if (store.SummaryOf(name)->fingerprint != 0 || groups_->Of(name) == nullptr) continue;
      SOMETIMES(kFingerprintRebuilt);
      Spend(kRecordCost);
      bytes += store.Scrub(name);
    }
    RebuildFingerprints(number);
  });
}

}  // namespace paxosstore
