// Converts a single message to and from the bytes that would carry it over a connection. It is for
// callers that have no connection, such as the simulator.
#ifndef PAXOSSTORE_CORE_WIRE_MESSAGE_BYTES_H_
#define PAXOSSTORE_CORE_WIRE_MESSAGE_BYTES_H_

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "core/messages/message.h"
#include "core/wire/codec.h"

namespace paxosstore {

class MessageBytes {
 public:
  // Replaces `*frames` with the encoded message, in the newest protocol version.
  // REQUIRES: the message is not longer than a frame may be.
  void Encode(const Message& message, std::string* frames);
  // Replaces `*frames` with the message encoded in protocol version `version`. REQUIRES: that
  // version supports the message.
  void EncodeIn(uint16_t version, const Message& message, std::string* frames);
  // Decodes `frames`, which is the complete output of Encode for one message. An error says what is
  // damaged.
  absl::StatusOr<std::shared_ptr<const Message>> Decode(std::string_view frames);

 private:
  absl::StatusOr<std::shared_ptr<const Message>> DecodeAll(std::string_view frames);

  FrameWriter writer_;
  std::optional<PacketReader> packets_;
  DecodedPacket packet_;
  std::string more_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_WIRE_MESSAGE_BYTES_H_
