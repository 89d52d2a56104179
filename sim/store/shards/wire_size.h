// The size of a message on a simulated link.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_WIRE_SIZE_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_WIRE_SIZE_H_

#include <cstdint>

#include "core/messages/message.h"

namespace paxosstore::sim {

// Returns the approximate size of the message on the wire, in bytes.
uint64_t WireSize(const Message& message);

// Declares the processor time that a node needs to send or to receive `message`.
void SpendOnMessage(const Message& message);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_WIRE_SIZE_H_
