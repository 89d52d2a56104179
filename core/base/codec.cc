#include "core/base/codec.h"

#include <algorithm>
#include <bit>
#include <cstring>

#include "core/base/check.h"

namespace paxosstore {
namespace {

// Times and ballots make long varints common, so they are encoded four bytes at a time.
constexpr uint32_t kContinuationBits = 0x80808080;

// Distributes the low 28 bits of `bits` over four bytes, seven bits to each.
uint32_t Spread28Bits(uint32_t bits) {
  bits = (bits & 0x3fff) | (bits << 2 & 0x3fff0000);
  return bits + (bits & 0x3f803f80);
}

}  // namespace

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
  CHECK(size <= out_.size());
  out_.erase(size);
}

void Encoder::LongVarint(uint64_t value) {
  char* at = at_;
  for (; value >> 28 != 0; value >>= 28, at += 4) {
    StoreFixed32(Spread28Bits(static_cast<uint32_t>(value)) | kContinuationBits, at);
  }
  for (; value >= 0x80; value >>= 7) *at++ = static_cast<char>(value | 0x80);
  *at++ = static_cast<char>(value);
  at_ = at;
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
  if (!ok_) return 0;
  uint64_t value = 1;
#pragma GCC unroll 10
  for (size_t i = 0; i < kVarintBytesMax; ++i) {
    if (i == rest_.size()) break;
    const uint64_t byte = static_cast<uint8_t>(rest_[i]);
    // Subtracting one removes the continuation bit of the previous byte, or the initial value.
    value += (byte - 1) << (7 * i);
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
