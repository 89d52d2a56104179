// How two nodes prove to each other that they know the cluster's secret, without sending it:
//
//   dialler   hello with a challenge (random bytes)
//   listener  hello with a challenge
//   dialler   hello with its proof
//   listener  hello with its proof, if the dialler's was right
//
// A proof is an HMAC-SHA-256 of the prover's role and of both first hellos. So it is of no use on
// another connection, in the other direction, or for another node.
//
// This keeps out who can only reach a port. It does not keep out who sits between two nodes, or at
// an old address of one, and passes the hellos on: what follows them is neither signed nor
// encrypted.
#ifndef PAXOSSTORE_NET_TRANSPORT_CLUSTER_SECRET_H_
#define PAXOSSTORE_NET_TRANSPORT_CLUSTER_SECRET_H_

#include <cstdint>
#include <string>
#include <vector>

#include "core/wire/codec.h"

namespace paxosstore::net {

// The first hello of each end of one connection.
struct Greetings {
  Hello dialler, listener;
};
enum class Role : uint8_t { kDialler, kListener };

struct ClusterSecret {
  // One; two while it is being changed. Two nodes need one in common.
  std::vector<std::string> keys;
  // Nodes that prove nothing are accepted too: while a running cluster gets its secret.
  bool accepts_unproven = false;

  // Empty without keys.
  std::string Challenge() const;
  // One for each key.
  std::vector<std::string> Proofs(Role prover, const Greetings& greetings) const;
  // Why the other end is refused; empty if it is not.
  std::string ProofFault(Role prover, const Greetings& greetings,
                         const std::vector<std::string>& proofs) const;
  // The same if one of the two ends has no keys.
  std::string UnprovenFault(bool on_loopback) const;
};

// 256 random bits in hexadecimal digits.
std::string NewKey();

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_CLUSTER_SECRET_H_
