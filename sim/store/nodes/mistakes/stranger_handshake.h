// A stranger's side of the handshake between nodes. It shares only the encoding with the store.
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_STRANGER_HANDSHAKE_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_STRANGER_HANDSHAKE_H_

#include <optional>
#include <string>

#include "core/wire/codec.h"
#include "sim/store/nodes/mistakes/raw_connection.h"
#include "sim/store/nodes/mistakes/setups.h"

namespace paxosstore::sim {

// Returns the hash by which the nodes of `setup` recognize their cluster.
uint64_t ClusterOfSetup(const NodeSetup& setup);
// Returns the proof that the side `role` knows `key`. REQUIRES: `key` has 32 bytes.
std::string ProofOfKey(const std::string& key, const std::string& role, const Hello& dialler,
                       const Hello& listener);
std::string FrameOfHello(const Hello& hello);

// Returns the next packet that is not a heartbeat, or nullopt if none arrives in time. A packet
// that cannot be decoded is returned as an empty one.
std::optional<DecodedPacket> AwaitPacket(RawConnection& link, Duration timeout);
// Returns the Hello in the next packet, if there is one.
std::optional<Hello> AwaitHello(RawConnection& link, Duration timeout = kReactsWithin);
// Sends `frame`, and returns the Hello with which the node answers.
std::optional<Hello> ExchangeHellos(RawConnection& link, const std::string& frame);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_STRANGER_HANDSHAKE_H_
