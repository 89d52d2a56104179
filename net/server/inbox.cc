#include "net/server/inbox.h"

#include <algorithm>
#include <string_view>

#include "core/base/codec.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore::net {

Inbox::Received Inbox::Receive(const RelaySegment& segment) {
  Received received;
  DECISION_IF(!segment.bytes.empty(), kWholeNode,
              "gets {} relayed bytes at offset {}, and expects offset {} (same stream: {})",
              segment.bytes.size(), segment.offset, next_, segment.stream == stream_);
  if (segment.stream == stream_) {
    received.gap = segment.offset > next_;
  } else {
    // The peer's previous process may have announced more bytes than have arrived. The new stream
    // may begin above 0 without a gap, if this node's previous process acknowledged the earlier
    // bytes.
    received.gap = last_end_ > next_ || segment.dropped_upto > 0;
    stream_ = segment.stream;
    first_end_ = segment.end;
    next_ = segment.offset;
    partial_.clear();
  }
  last_end_ = segment.end;
  if (segment.offset > next_) {
    next_ = segment.offset;
    partial_.clear();
  }
  if (PLANTED_BUG(kRelayedTwice)) next_ = segment.offset;
  // After a reconnection the peer retransmits unacknowledged bytes. Skip the duplicates.
  if (const uint64_t repeated = next_ - segment.offset; repeated < segment.bytes.size()) {
    partial_.append(segment.bytes, repeated);
    next_ = segment.offset + segment.bytes.size();
  }
  std::string_view rest = partial_;
  for (Decoder in(rest);; rest = in.rest()) {
    const std::string_view channel = in.Bytes();
    const std::string_view message = in.Bytes();
    if (!in.ok()) break;
    const bool is_sharded =
        std::ranges::binary_search(segment.shard_ends, next_ - in.rest().size());
    const auto kind = is_sharded ? SubscriptionKind::kShardChannel : SubscriptionKind::kChannel;
    received.publications.push_back({kind, std::string(channel), std::string(message)});
  }
  if (rest.size() < partial_.size()) std::string(rest).swap(partial_);
  DECISION_IF(received.gap || !segment.bytes.empty(), kWholeNode,
              "takes {} relayed messages, up to offset {} (after a gap: {})",
              received.publications.size(), next_, received.gap);
  received.ack = {stream_, next_};
  return received;
}

}  // namespace paxosstore::net
