// The messages with which nodes relay pub/sub traffic (net/server/relay.h), and ask for each
// other's health (net/server/stop_check.h).
//
// Everything that is published at one process forms a stream of bytes. Each publication is one
// record in it: the channel and then the message, both as PutBytes writes them. Offsets in the
// stream serve as sequence numbers.
#ifndef PAXOSSTORE_CORE_WIRE_RELAY_MESSAGE_H_
#define PAXOSSTORE_CORE_WIRE_RELAY_MESSAGE_H_

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

namespace paxosstore {

// The first protocol version that has CountUpdate, CountAck and RelaySegment::shard_ends.
inline constexpr uint16_t kProtocolOfCounts = 8;
// The first protocol version that has HealthQuery and HealthReply.
inline constexpr uint16_t kProtocolOfHealth = 9;

// What SUBSCRIBE, PSUBSCRIBE and SSUBSCRIBE subscribe to. The numbers are sent between nodes.
enum class SubscriptionKind : uint8_t { kChannel = 0, kPattern = 1, kShardChannel = 2 };
inline constexpr size_t kSubscriptionKinds = 3;

// A part of the byte stream of pub/sub messages published at the sender. The first segment on a
// connection, and the first one after the sender has skipped bytes, begin at the start of a
// published message. These two are sent even if they are empty.
struct RelaySegment {
  uint64_t stream = 0;  // the id of the stream, drawn at random when the sender started; never 0
  uint64_t offset = 0;  // offset of `bytes` in the stream
  uint64_t end = 0;     // the length of the whole stream so far
  // The stream offset before which the sender has dropped bytes that the receiver had not
  // acknowledged.
  uint64_t dropped_upto = 0;
  std::string bytes;
  // For each record of SPUBLISH whose last byte is in `bytes`, the stream offset after that byte,
  // in ascending order. The records carry no such mark, because older nodes read the same stream.
  std::vector<uint64_t> shard_ends = {};
  friend bool operator==(const RelaySegment&, const RelaySegment&) = default;
};

// Acknowledges pub/sub data: the node that sends this no longer needs any byte before offset `upto`
// of the stream with the id `stream`.
struct RelayAck {
  uint64_t stream = 0;
  uint64_t upto = 0;
  friend bool operator==(const RelayAck&, const RelayAck&) = default;
};

// The number of the sender's clients that subscribe to one channel or pattern.
struct SubscriberCount {
  SubscriptionKind kind = SubscriptionKind::kChannel;
  std::string name;
  uint32_t count = 0;
  friend bool operator==(const SubscriberCount&, const SubscriberCount&) = default;
};

// Updates the receiver's copy of the sender's subscriber counts (net/server/count_sync.h).
struct CountUpdate {
  uint64_t id = 0;  // The receiver acknowledges the update with this id, which is never 0.
  // If true, the receiver starts a new copy of the sender's subscriber counts with this update.
  // Otherwise it applies the update after the previous one.
  bool first = false;
  // If true, the copy now has all counts as they were when the update was sent.
  bool complete = false;
  std::vector<SubscriberCount> counts = {};
  friend bool operator==(const CountUpdate&, const CountUpdate&) = default;
};

// Acknowledges the CountUpdate `id`.
struct CountAck {
  // This id acknowledges nothing. It says that the sender has no copy and asks for a new one.
  static constexpr uint64_t kNoCopy = 0;

  uint64_t id = kNoCopy;
  friend bool operator==(const CountAck&, const CountAck&) = default;
};

// Asks the receiver for a HealthReply with the same id.
struct HealthQuery {
  uint64_t id = 0;
  friend bool operator==(const HealthQuery&, const HealthQuery&) = default;
};

struct HealthReply {
  uint64_t id = 0;
  // The sender's replies to CLUSTER MEMBERS and to INFO. The text is empty while the sender is
  // starting or shutting down.
  std::string text;
  friend bool operator==(const HealthReply&, const HealthReply&) = default;
};

using RelayMessage =
    std::variant<RelaySegment, RelayAck, CountUpdate, CountAck, HealthQuery, HealthReply>;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_WIRE_RELAY_MESSAGE_H_
