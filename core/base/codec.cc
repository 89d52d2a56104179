#include "core/base/codec.h"

#include <bit>
#include <cstring>

#include "core/base/check.h"

namespace paxosstore {

void PutFixed32(std::string& out, uint32_t value) {
  for (int i = 0; i < 4; ++i) out.push_back(static_cast<char>(value >> (8 * i)));
}

void PutFixed64(std::string& out, uint64_t value) {
  for (int i = 0; i < 8; ++i) out.push_back(static_cast<char>(value >> (8 * i)));
}

void PutVarint(std::string& out, uint64_t value) {
  for (; value >= 0x80; value >>= 7) out.push_back(static_cast<char>(value | 0x80));
  out.push_back(static_cast<char>(value));
}

void PutBytes(std::string& out, std::string_view bytes) {
  PutVarint(out, bytes.size());
  out.append(bytes);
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

uint32_t Decoder::Fixed32() {
  std::string_view bytes = Take(4);
  uint32_t value = 0;
  for (size_t i = 0; i < bytes.size(); ++i)
    value |= uint32_t{static_cast<uint8_t>(bytes[i])} << (8 * i);
  return value;
}

uint64_t Decoder::Fixed64() {
  std::string_view bytes = Take(8);
  uint64_t value = 0;
  for (size_t i = 0; i < bytes.size(); ++i)
    value |= uint64_t{static_cast<uint8_t>(bytes[i])} << (8 * i);
  return value;
}

uint64_t Decoder::LongVarint() {
  uint64_t value = 0;
  for (int shift = 0; shift < 64; shift += 7) {
    std::string_view byte = Take(1);
    if (byte.empty()) return 0;
    uint64_t bits = static_cast<uint8_t>(byte[0]) & 0x7f;
    if (shift == 63 && bits > 1) break;    // past 64 bits
    if (shift > 0 && byte[0] == 0) break;  // overlong: each number has one encoding
    value |= bits << shift;
    if ((byte[0] & 0x80) == 0) return value;
  }
  ok_ = false;
  return 0;
}

}  // namespace paxosstore
