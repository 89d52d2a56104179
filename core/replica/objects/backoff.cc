#include "core/replica/objects/backoff.h"

#include <algorithm>
#include <cstdint>

#include "core/base/buggify.h"
#include "core/base/planted_bug.h"
#include "core/replica/objects/planted_jitter.h"

namespace paxosstore {
Duration BackoffDelay(const ShardOptions& options, Random& random, const Object& object,
                      bool preferred, Duration mean) {
  if (PLANTED_BUG(kFixedBackoff)) return options.backoff;
  if (BUGGIFY(kNoBackoff)) return {};
  if (preferred) mean = mean / 4;
  mean = mean + PlantedJitter(object);
  const auto spread = static_cast<uint64_t>(std::max<int64_t>(mean.ns, 1));
  return mean / 2 + Nanoseconds(static_cast<int64_t>(random.Below(Draw::kBackoff, spread)));
}

Duration TimeForWinner(const ShardOptions& options, Duration round_trip) {
  if (round_trip <= options.backoff || PLANTED_BUG(kBackoffIgnoresDistance)) return {};
  return std::min(round_trip, std::max(options.resend_after, options.request_timeout / 8)) * 2;
}

}  // namespace paxosstore
