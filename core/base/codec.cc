#include "core/base/codec.h"

#include <algorithm>
#include <bit>
#include <cstring>

#include "core/base/check.h"

namespace paxosstore {

void PutFixed32(std::string& out, uint32_t value) {
  out.append(reinterpret_cast<const char*>(&value), sizeof(value));
}

void PutFixed64(std::string& out, uint64_t value) {
  out.append(reinterpret_cast<const char*>(&value), sizeof(value));
}

void PutVarint(std::string& out, uint64_t value) {
  for (; value >= 0x80; value >>= 7) out.push_back(static_cast<char>(value | 0x80));
  out.push_back(static_cast<char>(value));
}

void PutBytes(std::string& out, std::string_view bytes) {
  PutVarint(out, bytes.size());
  out.append(bytes);
}

std::string ToBigEndian(uint64_t value) {
  std::string bytes;
  for (int shift = 56; shift >= 0; shift -= 8) bytes += static_cast<char>(value >> shift);
  return bytes;
}

uint64_t FromBigEndian(std::string_view bytes) {
  uint64_t value = 0;
  for (const char c : bytes.substr(0, sizeof(value))) value = value << 8 | static_cast<uint8_t>(c);
  return value;
}

Encoder::Encoder(std::string* out, size_t bytes_max) : out_(*out) {
  const size_t before = out_.size();
  out_.append(bytes_max, '\0');
  at_ = out_.data() + before;
}

Encoder::~Encoder() {
  const auto size = static_cast<size_t>(at_ - out_.data());
  CHECK_LE(size, out_.size());
  out_.resize(size);
}

void Encoder::SetLongLength(char* length, char* content) {
  const auto size = static_cast<size_t>(at_ - content);
  char* const moved = length + (std::bit_width(size | 1) + 6) / 7;
  if (moved != content) std::memmove(moved, content, size);
  at_ = length;
  Varint(size);
  at_ += size;
}

uint64_t Decoder::LongVarint() {
  const size_t bytes_max = ok_ ? std::min(rest_.size(), kVarintBytesMax) : 0;
  uint64_t value = 0;
  for (size_t i = 0; i < bytes_max; ++i) {
    const uint64_t byte = static_cast<uint8_t>(rest_[i]);
    value |= (byte & 0x7f) << (7 * i);
    if (byte >= 0x80) continue;
    if (i > 0 && byte == 0) break;                    // overlong: each number has one encoding
    if (i == kVarintBytesMax - 1 && byte > 1) break;  // past 64 bits
    rest_.remove_prefix(i + 1);
    return value;
  }
  ok_ = false;
  return 0;
}

}  // namespace paxosstore
