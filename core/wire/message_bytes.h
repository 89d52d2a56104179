// One message as the bytes that carry it over a connection, and back. For those who have no
// connection: the simulator encodes messages by this.
#ifndef PAXOSSTORE_CORE_WIRE_MESSAGE_BYTES_H_
#define PAXOSSTORE_CORE_WIRE_MESSAGE_BYTES_H_

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "core/replica/message.h"
#include "core/wire/codec.h"
#include "core/wire/frame.h"

namespace paxosstore {

class MessageBytes {
 public:
  // Replaces `*frames`, in the oldest version of the protocol that has the message. REQUIRES: the
  // message is not longer than a frame may be.
  void Encode(const Message& message, std::string* frames);
  // The same as on a connection whose ends have agreed on `version`. REQUIRES: that version has the
  // message.
  void EncodeIn(uint16_t version, const Message& message, std::string* frames);
  // `frames` is all that Encode has made of one message. The error says what is damaged.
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
