// Compares two messages without the help of their encoding.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SAME_MESSAGE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SAME_MESSAGE_H_

#include "core/messages/message.h"

namespace paxosstore::sim {

// Returns whether the messages are equal in all fields that are meant for the receiver.
bool SameMessage(const Message& a, const Message& b);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SAME_MESSAGE_H_
