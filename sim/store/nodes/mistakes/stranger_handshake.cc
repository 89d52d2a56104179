#include "sim/store/nodes/mistakes/stranger_handshake.h"

#include <sodium.h>

#include "core/base/codec.h"

namespace paxosstore::sim {

// This function and the next compute what all versions of the store must agree on.
uint64_t ClusterOfSetup(const NodeSetup& setup) {
  std::string bytes;
  PutBytes(bytes, setup.members.size() > 5 ? "spare\n1" : "spare");
  PutVarint(bytes, setup.shards);
  for (const uint32_t member : setup.members) PutVarint(bytes, member);
  uint64_t hash = 0xcbf29ce484222325;
  for (const char byte : bytes) hash = (hash ^ static_cast<uint8_t>(byte)) * 0x100000001b3;
  return hash;
}

std::string ProofOfKey(const std::string& key, const std::string& role, const Hello& dialler,
                       const Hello& listener) {
  std::string text, proof(crypto_auth_hmacsha256_BYTES, '\0');
  PutBytes(text, "paxosstore " + role);
  for (const Hello& hello : {dialler, listener}) {
    for (const uint64_t number : {hello.cluster, uint64_t{hello.node.value()},
                                  uint64_t{hello.shard.value()}, hello.process})
      PutVarint(text, number);
    PutBytes(text, hello.place.host);
    for (const uint32_t port : {hello.place.peer_port, hello.place.resp_port})
      PutVarint(text, port);
    PutBytes(text, hello.challenge);
  }
  crypto_auth_hmacsha256(reinterpret_cast<uint8_t*>(proof.data()),
                         reinterpret_cast<const uint8_t*>(text.data()), text.size(),
                         reinterpret_cast<const uint8_t*>(key.data()));
  return proof;
}

std::string FrameOfHello(const Hello& hello) {
  std::string frame;
  FrameWriter writer;
  writer.AddHello(hello);
  writer.Take(&frame);
  return frame;
}

std::optional<DecodedPacket> AwaitPacket(RawConnection& link, Duration timeout) {
  std::string& bytes = link.received;
  const auto end = [&] { return kFrameHeaderBytes + Decoder(bytes.substr(8, 4)).Fixed32(); };
  std::string payload;
  while (payload.empty() &&
         link.Await([&] { return bytes.size() >= kFrameHeaderBytes && bytes.size() >= end(); },
                    timeout)) {
    payload = bytes.substr(0, end()).substr(kFrameHeaderBytes);
    bytes.erase(0, end());
  }
  if (payload.empty()) return std::nullopt;
  DecodedPacket packet;
  return PacketReader().Decode(payload, &packet).ok() ? packet : DecodedPacket();
}

std::optional<Hello> AwaitHello(RawConnection& link, Duration timeout) {
  return AwaitPacket(link, timeout).value_or(DecodedPacket()).hello;
}

std::optional<Hello> ExchangeHellos(RawConnection& link, const std::string& frame) {
  link.Send(frame);
  return AwaitHello(link);
}

}  // namespace paxosstore::sim
