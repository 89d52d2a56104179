// Messages of every kind.
#ifndef PAXOSSTORE_TESTS_CORE_WIRE_MESSAGE_SAMPLES_H_
#define PAXOSSTORE_TESTS_CORE_WIRE_MESSAGE_SAMPLES_H_

#include <string>
#include <vector>

#include "core/messages/message.h"

namespace paxosstore {

inline constexpr Ballot kLow{0, NodeId(1)}, kHigh{4, NodeId(3)};
ValuePtr SomeValue(uint32_t proposer, std::string payload);
// In a fixed order: kept files have them as bytes. Add new kinds at the end.
std::vector<Message> AllKinds();
// These return a bundle with items for the objects "k" and "l".
Bundle SomeReads();
Bundle SomeAccepts();

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CORE_WIRE_MESSAGE_SAMPLES_H_
