#include "core/wire/message_bytes.h"

#include <algorithm>
#include <cstring>
#include <span>
#include <utility>

#include "core/base/check.h"
#include "core/base/status_macros.h"

namespace paxosstore {

void MessageBytes::Encode(const Message& message, std::string* frames) {
  EncodeIn(kProtocolVersion, message, frames);
}

void MessageBytes::EncodeIn(uint16_t version, const Message& message, std::string* frames) {
  writer_.Speak(version);
  CHECK(writer_.Add(message));
  writer_.Take(frames);
  while (writer_.bytes() > 0) {  // a long message is written in pieces
    writer_.Take(&more_);
    frames->append(more_);
  }
}

absl::StatusOr<std::shared_ptr<const Message>> MessageBytes::Decode(std::string_view frames) {
  if (!packets_.has_value()) packets_.emplace();
  auto decoded = DecodeAll(frames);
  if (!decoded.ok()) packets_.reset();  // the reader may hold pieces of this message
  return decoded;
}

absl::StatusOr<std::shared_ptr<const Message>> MessageBytes::DecodeAll(std::string_view frames) {
  FrameReader reader;
  std::shared_ptr<const Message> message;
  while (!frames.empty()) {
    const std::span<char> space = reader.Space();
    const size_t filled = std::min(space.size(), frames.size());
    std::memcpy(space.data(), frames.data(), filled);
    reader.Fill(filled);
    frames.remove_prefix(filled);
    for (;;) {
      ASSIGN_OR_RETURN(const std::optional<std::string_view> payload, reader.Next());
      if (!payload.has_value()) break;
      RETURN_IF_ERROR(packets_->Decode(*payload, &packet_));
      if (!packet_.messages.empty()) message = std::move(packet_.messages.back());
    }
  }
  if (message == nullptr) return absl::InvalidArgumentError("incomplete message");
  return message;
}

}  // namespace paxosstore
