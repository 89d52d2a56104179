#include "sim/store/real/packet.h"

#include <netinet/in.h>

namespace paxosstore::sim::real {
namespace {

constexpr size_t kIpHeaderMin = 20, kTcpHeaderMin = 20;
constexpr size_t kProtocolAt = 9, kDestinationEndAt = 19;          // in the IP header
constexpr size_t kLengthAt = 12, kFlagsAt = 13, kChecksumAt = 16;  // in the TCP header
constexpr uint8_t kReset = 0x04;

uint8_t ByteAt(const std::string& packet, size_t at) { return static_cast<uint8_t>(packet[at]); }

uint32_t WordAt(const std::string& packet, size_t at) {
  return static_cast<uint32_t>(ByteAt(packet, at) << 8 | ByteAt(packet, at + 1));
}

void SetWord(size_t at, uint32_t word, std::string* packet) {
  (*packet)[at] = static_cast<char>(word >> 8 & 0xFF);
  (*packet)[at + 1] = static_cast<char>(word & 0xFF);
}

// Returns the offset of the TCP header, or 0 if the packet is not TCP.
size_t TcpAt(const std::string& packet) {
  if (packet.size() < kIpHeaderMin || ByteAt(packet, kProtocolAt) != IPPROTO_TCP) return 0;
  const size_t at = (ByteAt(packet, 0) & 0x0F) * size_t{4};
  return packet.size() >= at + kTcpHeaderMin ? at : 0;
}

}  // namespace

std::optional<uint8_t> DestinationOf(const std::string& packet) {
  if (packet.size() < kIpHeaderMin || ByteAt(packet, 0) >> 4 != 4) return std::nullopt;
  return ByteAt(packet, kDestinationEndAt);
}

bool Damage(uint64_t which, std::string* packet) {
  const size_t tcp = TcpAt(*packet);
  if (tcp == 0) return false;
  const size_t payload = tcp + (ByteAt(*packet, tcp + kLengthAt) >> 4) * size_t{4};
  const size_t words = payload < packet->size() ? (packet->size() - payload) / 2 : 0;
  for (size_t tries = 0; tries + 1 < words; ++tries) {
    const size_t at = payload + 2 * ((which + tries) % (words - 1));
    const uint32_t first = WordAt(*packet, at), second = WordAt(*packet, at + 2);
    if (first == second) continue;
    SetWord(at, second, packet);
    SetWord(at + 2, first, packet);
    return true;
  }
  return false;
}

void MakeReset(std::string* packet) {
  const size_t tcp = TcpAt(*packet);
  if (tcp == 0) return;
  const uint32_t before = WordAt(*packet, tcp + kLengthAt);
  (*packet)[tcp + kFlagsAt] = static_cast<char>(kReset);
  const uint32_t after = WordAt(*packet, tcp + kLengthAt);
  // RFC 1624: the new checksum follows from the old one and the change.
  uint32_t sum = (~WordAt(*packet, tcp + kChecksumAt) & 0xFFFF) + (~before & 0xFFFF) + after;
  while (sum >> 16 != 0) sum = (sum & 0xFFFF) + (sum >> 16);
  SetWord(tcp + kChecksumAt, ~sum & 0xFFFF, packet);
}

}  // namespace paxosstore::sim::real
