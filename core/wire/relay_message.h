// The messages with which nodes relay pub/sub traffic (net/server/relay.h).
//
// Everything that is published at one process forms a stream of bytes. Each publication is one
// record in it: the channel and then the message, both as PutBytes writes them. Offsets in the
// stream serve as sequence numbers.
#ifndef PAXOSSTORE_CORE_WIRE_RELAY_MESSAGE_H_
#define PAXOSSTORE_CORE_WIRE_RELAY_MESSAGE_H_

#include <cstdint>
#include <string>
#include <variant>

namespace paxosstore {

// The first protocol version that has the pub/sub messages RelaySegment and RelayAck.
inline constexpr uint16_t kProtocolOfRelay = 6;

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
  friend bool operator==(const RelaySegment&, const RelaySegment&) = default;
};

// Acknowledges pub/sub data: the node that sends this no longer needs any byte before offset `upto`
// of the stream with the id `stream`.
struct RelayAck {
  uint64_t stream = 0;
  uint64_t upto = 0;
  friend bool operator==(const RelayAck&, const RelayAck&) = default;
};

using RelayMessage = std::variant<RelaySegment, RelayAck>;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_WIRE_RELAY_MESSAGE_H_
