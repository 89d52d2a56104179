// Hand-written encoding and decoding of the messages of reads and writes (RowMessage,
// PaxosMessage, ReadQuery, ReadReply). The bytes are those of wire.proto, but the generated
// classes are bypassed: filling, measuring and clearing them took a seventh of a node's time.
// Private to core/wire.
//
// This is only a fast path. Any message that it declines goes through the generated classes, and
// that path also reports why a message is malformed.
#ifndef PAXOSSTORE_CORE_WIRE_FREQUENT_MESSAGES_H_
#define PAXOSSTORE_CORE_WIRE_FREQUENT_MESSAGES_H_

#include <memory>
#include <string>
#include <string_view>

#include "core/messages/message.h"

namespace paxosstore {

// Returns whether the message is of one of these kinds, and its names and values have
// at most `bytes_max` bytes in total. Such a message can use the hand-written encoder.
bool IsFrequent(const Message& message, size_t bytes_max);
// Encodes `message` and appends it to `out` as one element of the protobuf field Packet.messages.
// REQUIRES: IsFrequent is true for the message.
void AppendFrequent(const Message& message, std::string& out);
// Decodes `bytes`, one serialized wire::Message, with the hand-written decoder. Returns null unless
// AppendFrequent could have written it; the caller must then use the generated decoder.
std::shared_ptr<const Message> ReadFrequent(std::string_view bytes);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_WIRE_FREQUENT_MESSAGES_H_
