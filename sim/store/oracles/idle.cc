#include "sim/store/oracles/idle.h"

#include <algorithm>
#include <optional>
#include <variant>

#include "core/replica/context/shard_options.h"

namespace paxosstore::sim {
namespace {

// A replica sends a periodic message by its own timer, and may also send it as a reply.
constexpr int64_t kMessagesPerPeriodMax = 2;

template <typename... Bodies>
bool IsOneOf(const Message& message) {
  return (std::holds_alternative<Bodies>(message.body) || ...);
}

// Returns the interval at which an idle cluster sends `message`, or nullopt if it never does.
std::optional<Duration> PeriodOf(const Message& message, const ShardOptions& options) {
  if (IsOneOf<Heartbeat, MembersNotice>(message)) return options.heartbeat_every;
  // Equal replicas exchange only fingerprints.
  const auto* const query = std::get_if<RangeQuery>(&message.body);
  const auto* const page = std::get_if<RangeReply>(&message.body);
  if ((query != nullptr && !query->versions.empty()) || (page != nullptr && !page->entries.empty()))
    return std::nullopt;
  if (IsOneOf<VersionDigest, VersionDigestReply, RangeQuery, RangeReply, CompareQuery,
              CompareReply>(message))
    return options.anti_entropy_every;
  return std::nullopt;
}

}  // namespace

void Idle::OnSend(const Hop& hop, const Message& message, Instant now) {
  const std::optional<Duration> period = PeriodOf(message, options_);
  if (period.has_value()) {
    const int64_t periods = (now - quiet_since_).ns / period->ns + 1;
    if (++sent_[{hop.Key(), message.body.index()}] <= periods * kMessagesPerPeriodMax) return;
  }
  OnActivity("n" + ToString(hop.from) + " sends to n" + ToString(hop.to) +
                 (period.has_value() ? " too often: " : ": ") + ToString(message),
             now);
}

void Idle::OnActivity(std::string what, Instant now) {
  last_activity_ = std::move(what);
  quiet_since_ = now;
  sent_.clear();
}

bool Idle::IsQuiet(Instant now) const {
  // The wait before a retry doubles up to 16 times its first length.
  return now - quiet_since_ > std::max({options_.heartbeat_every, options_.anti_entropy_every,
                                        options_.settle_after, options_.resend_after * 16});
}

}  // namespace paxosstore::sim
