// The three messages that every read and write needs (PaxosMessage, ReadQuery, ReadReply), straight
// to bytes and back. The bytes are those of wire.proto, but the generated classes are left out:
// filling, measuring and clearing them took a seventh of a node's time. Private to core/wire.
//
// This is only a shortcut. Whatever it declines goes through the generated classes, which also say
// what is wrong with it.
#ifndef PAXOSSTORE_CORE_WIRE_FREQUENT_MESSAGES_H_
#define PAXOSSTORE_CORE_WIRE_FREQUENT_MESSAGES_H_

#include <memory>
#include <string>
#include <string_view>

#include "core/replica/message.h"

namespace paxosstore {

// The message is of these three, and its names and values have at most `bytes_max` bytes.
bool IsFrequent(const Message& message, size_t bytes_max);
// Appends one element of Packet.messages. REQUIRES: IsFrequent.
void AppendFrequent(const Message& message, std::string& out);
// `bytes` is one wire::Message. Null unless it is one that AppendFrequent could have written.
std::shared_ptr<const Message> ReadFrequent(std::string_view bytes);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_WIRE_FREQUENT_MESSAGES_H_
