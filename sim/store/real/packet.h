// Inspects and corrupts IPv4 packets that carry TCP.
#ifndef PAXOSSTORE_SIM_STORE_REAL_PACKET_H_
#define PAXOSSTORE_SIM_STORE_REAL_PACKET_H_

#include <cstdint>
#include <optional>
#include <string>

namespace paxosstore::sim::real {

// Returns the last byte of the destination address, or nullopt if the packet is not IPv4.
std::optional<uint8_t> DestinationOf(const std::string& packet);

// Corrupts the TCP payload by swapping two adjacent 16-bit words, which `which` selects. The TCP
// checksum stays valid, so only the receiving program can notice. Returns false if the payload has
// no adjacent words that differ.
bool Damage(uint64_t which, std::string* packet);

// Turns a TCP segment into one that resets its connection.
void MakeReset(std::string* packet);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_PACKET_H_
