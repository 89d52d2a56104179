#include "sim/store/real/packet.h"

#include <gtest/gtest.h>

#include <string>

namespace paxosstore::sim::real {
namespace {

uint32_t WordAt(const std::string& packet, size_t at) {
  return static_cast<uint32_t>(static_cast<uint8_t>(packet[at]) << 8 |
                               static_cast<uint8_t>(packet[at + 1]));
}

// Over the TCP segment; the pseudo header is the same before and after.
uint32_t Sum(const std::string& packet) {
  uint32_t sum = 0;
  for (size_t at = 20; at + 1 < packet.size(); at += 2) sum += WordAt(packet, at);
  while (sum >> 16 != 0) sum = (sum & 0xFFFF) + (sum >> 16);
  return sum;
}

std::string MakePacket(const std::string& payload) {
  std::string packet(40, '\0');
  packet[0] = 0x45;
  packet[9] = 6;  // TCP
  packet[19] = 3;
  packet[32] = 0x50;
  packet[33] = 0x18;  // ACK and PSH
  packet[36] = 0x12;  // some checksum
  packet[37] = 0x34;
  return packet + payload;
}

TEST(Packet, GoesToTheLastByteOfItsAddress) {
  EXPECT_EQ(DestinationOf(MakePacket("")), 3);
  EXPECT_EQ(DestinationOf("short"), std::nullopt);
  EXPECT_EQ(DestinationOf(std::string(40, '\x60')), std::nullopt);  // IPv6
}

TEST(Packet, DamageEscapesTheChecksum) {
  const std::string whole = MakePacket("abcdefgh");
  std::string packet = whole;
  ASSERT_TRUE(Damage(5, &packet));
  EXPECT_NE(packet, whole);
  EXPECT_EQ(packet.substr(0, 40), whole.substr(0, 40));
  EXPECT_EQ(Sum(packet), Sum(whole));
}

TEST(Packet, WithoutDifferentBytesThereIsNoDamage) {
  std::string empty = MakePacket(""), equal = MakePacket("aaaaaaaa");
  EXPECT_FALSE(Damage(5, &empty));
  EXPECT_FALSE(Damage(5, &equal));
}

TEST(Packet, ResetKeepsTheSum) {
  std::string packet = MakePacket("abcd");
  const uint32_t sum = Sum(packet);
  MakeReset(&packet);
  EXPECT_EQ(packet[33], 0x04);
  EXPECT_EQ(Sum(packet), sum);
}

}  // namespace
}  // namespace paxosstore::sim::real
