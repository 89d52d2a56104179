#include "core/replica/repair/scrubber.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "core/base/planted_bug.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

// The byte budget of one step. A step may exceed it by one object; later steps are then skipped
// until the excess is paid off.
constexpr auto kBytesAtOnce = THRESHOLD(kScrubbedBytes, uint64_t{4} << 20);

}  // namespace

void Scrubber::Step() {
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

}  // namespace paxosstore
