// Converts between core/messages/message.h and the generated classes. Private to core/wire.
#ifndef PAXOSSTORE_CORE_WIRE_MESSAGE_TO_WIRE_H_
#define PAXOSSTORE_CORE_WIRE_MESSAGE_TO_WIRE_H_

#include <memory>

#include "absl/status/statusor.h"
#include "core/messages/message.h"
#include "core/wire/wire.pb.h"

namespace paxosstore {

// Converts `message` to its protobuf form in `out`. REQUIRES: `out` is empty.
void ToWire(const Message& message, wire::Message& out);
// Converts a protobuf message to a Message. Returns InvalidArgument if its content shows that no
// correct node could have sent it. The items of a bundle are left to ParseItems.
absl::StatusOr<std::shared_ptr<const Message>> FromWire(const wire::Message& in);
// Returns the reason why no correct node could have sent the argument, or null if it is valid.
const char* FaultOf(const SentState& state);
const char* FaultOf(const SentChosen& chosen);
// Returns whether `number` is the value of a Bitmap::Kind.
constexpr bool IsBitmapKind(uint32_t number) {
  return number >= static_cast<uint32_t>(Bitmap::Kind::kVoted) &&
         number <= static_cast<uint32_t>(Bitmap::Kind::kPromised);
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_WIRE_MESSAGE_TO_WIRE_H_
