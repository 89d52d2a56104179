#include "core/replica/objects/planted_jitter.h"

#include <cstdint>

#include "absl/hash/hash.h"
#include "core/base/planted_bug.h"

namespace paxosstore {

// Two processes draw the same jitter once in a million times. Then the bug does not show.
constexpr uint64_t kJitterMask = (1 << 20) - 1;

Duration PlantedJitter([[maybe_unused]] const Object& object) {
  if (PLANTED_BUG(kCounterOutlivesRun)) {
    static thread_local int64_t drawn = 0;
    return Nanoseconds(++drawn);
  }
  if (PLANTED_BUG(kHashOrderDecides)) {
    return Nanoseconds(static_cast<int64_t>(absl::HashOf(object.name) & kJitterMask));
  }
  if (PLANTED_BUG(kAddressDecides)) {
    return Nanoseconds(
        static_cast<int64_t>(reinterpret_cast<uintptr_t>(&object) >> 12 & kJitterMask));
  }
  return {};
}

}  // namespace paxosstore
