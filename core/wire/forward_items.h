// Encodes and decodes the items of a bundle of forwarded requests and their answers
// (Packet.forward_bundles in wire.proto). An item is a short ForwardQuery or ForwardReply of the
// usual kind; README.md lists its fields. Private to core/wire.
#ifndef PAXOSSTORE_CORE_WIRE_FORWARD_ITEMS_H_
#define PAXOSSTORE_CORE_WIRE_FORWARD_ITEMS_H_

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/messages/message.h"

namespace paxosstore {

// The first protocol version that has these bundles.
inline constexpr uint16_t kProtocolOfForwardBundles = 9;

// Appends the message to `bundle`. Returns false, and appends nothing, if the message cannot be an
// item, or if its item may be longer than `bytes_max`.
bool AppendForwardItem(const Message& message, size_t bytes_max, std::string& bundle);
// Appends the messages of a bundle to `messages`. Returns false if the bundle is malformed or
// empty.
[[nodiscard]] bool DecodeForwardItems(std::string_view bundle,
                                      std::vector<std::shared_ptr<const Message>>& messages);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_WIRE_FORWARD_ITEMS_H_
