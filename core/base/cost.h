// What the store's work costs on a core of 2 GHz. Usage:
//
//   Spend(kElementReadCost, elements.size());
//
//   const CostMeter meter;
//   while (HasWork() && meter.spent() < kSliceCost) Step();
//
// The simulator turns these costs into virtual time. sim/store/README.md has their calibration.
#ifndef PAXOSSTORE_CORE_BASE_COST_H_
#define PAXOSSTORE_CORE_BASE_COST_H_

#include <paxsim/runtime/cost.h>

namespace paxosstore {

using paxsim::CostMeter;
using paxsim::Spend;

// The cost of sending or of receiving one message between nodes, without its bytes.
inline constexpr paxsim::Duration kMessageCost = paxsim::Nanoseconds(4'000);
// The cost of evaluating one command, without its elements and bytes.
inline constexpr paxsim::Duration kCommandCost = paxsim::Nanoseconds(1'000);
// The cost of parsing, routing and answering one request of a client.
inline constexpr paxsim::Duration kRequestCost = paxsim::Nanoseconds(2'500);
// The cost of casting one vote and appending it to the log, without its bytes.
inline constexpr paxsim::Duration kRecordCost = paxsim::Nanoseconds(1'700);
// The cost of copying one byte and computing its checksum.
inline constexpr paxsim::Duration kByteCost = paxsim::Nanoseconds(1);
// The costs of reading and of writing one element of a collection, without its bytes.
inline constexpr paxsim::Duration kElementReadCost = paxsim::Nanoseconds(1'000);
inline constexpr paxsim::Duration kElementWriteCost = paxsim::Nanoseconds(1'000);
// The cost of copying or comparing one element in memory.
inline constexpr paxsim::Duration kElementCopyCost = paxsim::Nanoseconds(50);
// The cost of one instruction of a Lua script.
inline constexpr paxsim::Duration kScriptStepCost = paxsim::Nanoseconds(5);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_COST_H_
