// Carries the pub/sub messages of a script to the client's node, inside the script's reply.
//
// A script may be evaluated many times, so it cannot send messages itself. Only the reply of the
// evaluation that took effect reaches the client's node, which then publishes the messages. That
// also holds if the request was forwarded, or was answered from the object's recent requests.
//
// A client's retry (CLIENT ONCE) gets the same reply again. So the reply also names the submission
// that was evaluated (Command::submission), and a node publishes only if that is its own.
//
// The envelope is an array whose field `integer`, which is 0 in all other arrays, holds the
// submission. Its first item is the real reply, and each further item is one message.
#ifndef PAXOSSTORE_CORE_MODEL_ATTACHED_MESSAGES_H_
#define PAXOSSTORE_CORE_MODEL_ATTACHED_MESSAGES_H_

#include <cstdint>
#include <string>
#include <vector>

#include "core/model/reply.h"

namespace paxosstore::model {

// The first data format that guarantees that every node understands replies with attached messages.
inline constexpr uint32_t kDataFormatOfAttachedMessages = 14;

struct ChannelMessage {
  bool sharded = false;  // True for SPUBLISH, and false for PUBLISH.
  std::string channel;
  std::string text;
  friend bool operator==(const ChannelMessage&, const ChannelMessage&) = default;
};

struct AttachedMessages {
  uint64_t submission = 0;
  std::vector<ChannelMessage> messages;
};

// Puts `reply` into an envelope unless it is one, and adds the messages. REQUIRES: the submission
// is not 0.
void AttachMessages(AttachedMessages attached, Reply& reply);
// Replaces an envelope by the real reply, and returns the rest of its content. Leaves any other
// reply unchanged, and returns the submission 0.
AttachedMessages DetachMessages(Reply& reply);
// Returns the submission of an envelope, or 0 for any other reply.
uint64_t SubmissionOf(const Reply& reply);
// Returns whether `reply` is an envelope with at least one message.
bool HasMessages(const Reply& reply);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_ATTACHED_MESSAGES_H_
