#include "net/transport/handshake.h"

#include <algorithm>
#include <utility>

#include "core/base/codec.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore::net {

namespace {

constexpr size_t kRefusalMax = 200;

// FNV-1a is stable across builds and processes, unlike the hash functions of the libraries.
uint64_t Fnv1a(std::string_view bytes) {
  uint64_t hash = 0xcbf29ce484222325;
  for (char c : bytes) {
    hash ^= static_cast<uint8_t>(c);
    hash *= 0x100000001b3;
  }
  return hash;
}

}  // namespace

Hello Identity::ToRefusal(std::string why) const {
  Hello hello{cluster,          self,       shard, incarnation, std::move(why), process,
              kProtocolVersion, reads_upto, place};
  if (bootstrap != nullptr) hello.bootstrap = bootstrap->id();
  if (declarations != nullptr) hello.declarations = declarations->announced;
  return hello;
}

std::string Identity::Meet(const Hello& hello) const {
  std::string fault = bootstrap == nullptr ? "" : bootstrap->Meet(hello.node, hello.bootstrap);
  if (!fault.empty() || declarations == nullptr) return fault;
  if (declarations->announced == DeclarationUse::kBegun &&
      hello.reads_upto < kDataFormatOfDeclarations)
    return "its version does not know single_objects, which this cluster uses; upgrade it";
  DECISION_IF(hello.declarations != DeclarationUse::kNone, kWholeNode,
              "hears from node {} that the cluster declares objects", hello.node);
  if (!PLANTED_BUG(kDeclarationsLostWithDisk)) declarations->Learn(hello.declarations);
  return {};
}

Hello Identity::ToChallenge(System& system) const {
  Hello hello = ToHello();
  hello.challenge = secret.Challenge(system);
  return hello;
}

Hello Identity::ToProof(Role mine, const Greetings& greetings) const {
  Hello hello = ToHello();
  hello.proofs = secret.Proofs(mine, greetings);
  return hello;
}

uint64_t ClusterHash(std::string_view name, const std::vector<NodeId>& nodes, uint32_t shards) {
  std::string bytes;
  PutBytes(bytes, name);
  PutVarint(bytes, shards);
  for (NodeId node : nodes) PutVarint(bytes, node.value());
  return Fnv1a(bytes);
}

std::string HelloFault(const Hello& hello, const Identity& me,
                       const std::vector<NodeId>& expected) {
  if (!hello.refusal.empty()) {
    // The text is untrusted and goes into the log, so truncate and sanitize it.
    std::string why = hello.refusal.substr(0, kRefusalMax);
    std::ranges::replace_if(
        why, [](char c) { return c < ' ' || c > '~'; }, '?');
    return "refused this node: " + why;
  }
  if (hello.reads_upto < kOldestPeerDataFormat) {
    return "it reads data formats only up to " + std::to_string(hello.reads_upto) +
           ", and the oldest supported format is " + std::to_string(kOldestPeerDataFormat);
  }
  if (hello.speaks_upto < kOldestProtocolVersion) {
    return "it speaks protocols only up to " + std::to_string(hello.speaks_upto) +
           ", and the oldest supported protocol is " + std::to_string(kOldestProtocolVersion) +
           "; upgrade all nodes to version 1.0 first";
  }
  if (hello.cluster != me.cluster && !PLANTED_BUG(kOtherClusterAdmitted)) {
    return "it belongs to another cluster (name, members, zones or number of shards differ)";
  }
  if (std::find(expected.begin(), expected.end(), hello.node) == expected.end()) {
    std::string wanted;
    for (NodeId node : expected) wanted += (wanted.empty() ? "" : " or ") + ToString(node);
    return "it is node " + ToString(hello.node) + ", expected " + wanted;
  }
  if (hello.shard != me.shard) {
    return "it is shard " + ToString(hello.shard) + ", expected " + ToString(me.shard);
  }
  DECISION(kWholeNode, "accepts the hello of node {} of cluster {} for cluster {}", hello.node,
           hello.cluster, me.cluster);
  return {};
}

}  // namespace paxosstore::net
