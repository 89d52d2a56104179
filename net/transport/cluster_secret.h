// How two nodes prove to each other that they know the cluster's secret, without sending it:
//
//   dialler   hello with a challenge (random bytes)
//   listener  hello with a challenge
//   dialler   hello with its proof
//   listener  hello with its proof, if the dialler's was right
//
// A proof is an HMAC-SHA-256 of the prover's role and of both first hellos, so it cannot be
// replayed on another connection, in the other direction, or for another node.
//
// This keeps out an attacker who can only reach a port. It does not keep out one who sits between
// two nodes, or at a node's old address, and forwards the hellos: the traffic after the handshake
// is neither signed nor encrypted, unless the nodes use TLS (net/tls).
#ifndef PAXOSSTORE_NET_TRANSPORT_CLUSTER_SECRET_H_
#define PAXOSSTORE_NET_TRANSPORT_CLUSTER_SECRET_H_

#include <cstdint>
#include <string>
#include <vector>

#include "core/runtime/system.h"
#include "core/wire/codec.h"

namespace paxosstore::net {

// The first handshake message (hello) from each end of one connection: the end that connected and
// the end that accepted.
struct Greetings {
  Hello dialler, listener;
};
enum class Role : uint8_t { kDialler, kListener };

struct ClusterSecret {
  // The shared secret keys: normally one, and two during a key rotation. Two nodes need at least
  // one key in common.
  std::vector<std::string> keys;
  // Whether nodes that do not prove knowledge of a key are accepted too. This is used while a
  // secret is being rolled out to a running cluster.
  bool accepts_unproven = false;

  // Returns a new random challenge, or an empty string if there are no keys.
  std::string Challenge(System& system) const;
  // Returns one HMAC of `prover` and `greetings` for each key, which proves knowledge of that key
  // to the other end of the connection.
  std::vector<std::string> Proofs(Role prover, const Greetings& greetings) const;
  // Verifies the other end's `proofs` that it knows a key. Returns an empty string if one is valid,
  // and otherwise the reason to refuse the connection.
  std::string ProofFault(Role prover, const Greetings& greetings,
                         const std::vector<std::string>& proofs) const;
  // Decides on a connection that cannot be authenticated because at least one end has no keys.
  // Returns the reason to refuse it, or an empty string to accept it.
  std::string UnprovenFault(bool on_loopback) const;
};

// Returns 256 random bits as hexadecimal digits.
std::string NewKey(System& system);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_CLUSTER_SECRET_H_
