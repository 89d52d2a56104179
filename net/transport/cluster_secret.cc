#include "net/transport/cluster_secret.h"

#include <sodium.h>

#include "absl/strings/escaping.h"
#include "core/base/codec.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore::net {
namespace {

const unsigned char* Unsigned(const std::string& bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

std::string RandomBytes(System& system) {
  std::string bytes(32, '\0');
  system.FillSecurely(bytes);
  return bytes;
}

std::string Hmac(const std::string& key, const std::string& text) {
  crypto_auth_hmacsha256_state state;
  crypto_auth_hmacsha256_init(&state, Unsigned(key), key.size());
  crypto_auth_hmacsha256_update(&state, Unsigned(text), text.size());
  std::string mac(crypto_auth_hmacsha256_BYTES, '\0');
  crypto_auth_hmacsha256_final(&state, reinterpret_cast<unsigned char*>(mac.data()));
  return mac;
}

// Returns the bytes that a proof signs. They are part of the protocol between nodes, so all
// versions must produce the same bytes.
std::string Transcript(Role prover, const Greetings& greetings) {
  std::string text;
  PutBytes(text, prover == Role::kDialler ? "paxosstore dialler" : "paxosstore listener");
  for (const Hello* hello : {&greetings.dialler, &greetings.listener}) {
    PutVarint(text, hello->cluster);
    PutVarint(text, hello->node.value());
    PutVarint(text, hello->shard.value());
    PutVarint(text, hello->process);
    PutBytes(text, hello->place.host);
    PutVarint(text, hello->place.peer_port);
    PutVarint(text, hello->place.resp_port);
    PutBytes(text, hello->challenge);
  }
  return text;
}

}  // namespace

std::string ClusterSecret::Challenge(System& system) const {
  return keys.empty() ? "" : RandomBytes(system);
}

std::vector<std::string> ClusterSecret::Proofs(Role prover, const Greetings& greetings) const {
  std::vector<std::string> proofs;
  for (const std::string& key : keys) proofs.push_back(Hmac(key, Transcript(prover, greetings)));
  return proofs;
}

std::string ClusterSecret::ProofFault(Role prover, const Greetings& greetings,
                                      const std::vector<std::string>& proofs) const {
  for (const std::string& right : Proofs(prover, greetings)) {
    for (const std::string& proof : proofs) {
      if (proof.size() != right.size()) continue;
      if (sodium_memcmp(proof.data(), right.data(), right.size()) == 0) return {};
      if (PLANTED_BUG(kWrongSecretAdmitted)) return {};
    }
  }
  DECISION(kWholeNode, "finds that none of {} proofs matches one of its {} secrets", proofs.size(),
           keys.size());
  return "it has a different secret; give all nodes the same file cluster.secret";
}

std::string ClusterSecret::UnprovenFault(bool on_loopback) const {
  if (accepts_unproven || (keys.empty() && on_loopback)) return {};
  if (!keys.empty()) return "it has no secret; give all nodes the same file cluster.secret";
  return "it is not on loopback, and no secret is configured here; create one with paxosstored "
         "--new-secret";
}

std::string NewKey(System& system) { return absl::BytesToHexString(RandomBytes(system)); }

}  // namespace paxosstore::net
