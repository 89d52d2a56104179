// Encodes and decodes numbers and strings of our own formats (disk records, values): fixed-width
// little-endian numbers and LEB128 varints. Frames between nodes are Protocol Buffers (core/wire).
// Each number has exactly one encoding, and overlong varints are refused. So equal contents have
// equal bytes.
#ifndef PAXOSSTORE_CORE_BASE_CODEC_H_
#define PAXOSSTORE_CORE_BASE_CODEC_H_

#include <bit>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

namespace paxosstore {

// Fixed-width numbers are encoded with memcpy, so the machine must be little-endian.
static_assert(std::endian::native == std::endian::little);

void PutFixed32(std::string& out, uint32_t value);
void PutFixed64(std::string& out, uint64_t value);
void PutVarint(std::string& out, uint64_t value);
// Appends the length of `bytes` as a varint, followed by the bytes.
void PutBytes(std::string& out, std::string_view bytes);
// Writes `value` to the four bytes at `out`, in little-endian order.
inline void StoreFixed32(uint32_t value, char* out) { std::memcpy(out, &value, sizeof(value)); }

// Returns the eight bytes of `value`, the most significant first, so that they sort like numbers.
std::string ToBigEndian(uint64_t value);
// Returns the big-endian number in the first eight bytes of `bytes`, or in all if there are fewer.
uint64_t FromBigEndian(std::string_view bytes);

inline constexpr size_t kVarintBytesMax = 10;

// Appends varints and strings to a string, in the same encoding as PutVarint and PutBytes. It is
// several times faster for many fields in a row, because it grows the string only once.
class Encoder {
 public:
  // Creates an encoder that appends to `*out`. No other code may use `*out` until the encoder is
  // destroyed. REQUIRES: at most `bytes_max` bytes are written.
  Encoder(std::string* out, size_t bytes_max);
  ~Encoder();
  Encoder(const Encoder&) = delete;
  Encoder& operator=(const Encoder&) = delete;

  void Varint(uint64_t value) {
    if (value >= 0x80) return LongVarint(value);
    *at_++ = static_cast<char>(value);
  }
  // Appends `bytes` without a length prefix.
  void Raw(std::string_view bytes) { at_ += bytes.copy(at_, bytes.size()); }
  // Appends the length of `bytes` as a varint, followed by the bytes.
  void Bytes(std::string_view bytes) {
    Varint(bytes.size());
    Raw(bytes);
  }
  // Calls `write`, which appends to this encoder, and prefixes its output with the length as a
  // varint. `guess` is the expected length in bytes; a wrong guess only costs moving the output.
  template <typename Write>
  void Nested(size_t guess, Write write) {
    char* const length = at_;
    Varint(guess);
    char* const content = at_;
    write();
    if (guess >= 0x80 || at_ - content >= 0x80) return SetLongLength(length, content);
    *length = static_cast<char>(at_ - content);
  }
  // Calls `write`, which appends to this encoder, and prefixes its output with the length as a
  // four-byte little-endian number.
  template <typename Write>
  void NestedFixed32(Write write) {
    char* const length = at_;
    at_ += 4;
    write();
    StoreFixed32(static_cast<uint32_t>(at_ - length - 4), length);
  }

 private:
  void LongVarint(uint64_t value);
  void SetLongLength(char* length, char* content);

  std::string& out_;
  char* at_;
};

// Decodes numbers and strings from the front of a byte string. After the first failure every read
// fails and returns zero or an empty view, so it is enough to check ok() at the end. It never reads
// outside the input, whatever the bytes are.
class Decoder {
 public:
  explicit Decoder(std::string_view bytes) : rest_(bytes) {}
  uint32_t Fixed32() { return Fixed<uint32_t>(); }
  uint64_t Fixed64() { return Fixed<uint64_t>(); }
  uint64_t Varint() {
    if (!ok_ || rest_.empty() || (rest_.front() & 0x80) != 0) return LongVarint();
    const auto value = static_cast<uint64_t>(rest_.front());
    rest_.remove_prefix(1);
    return value;
  }
  // Reads a varint. If it does not fit into 32 bits, returns 0 and makes ok() false.
  uint32_t Varint32() {
    const uint64_t value = Varint();
    ok_ = ok_ && value <= UINT32_MAX;
    return ok_ ? static_cast<uint32_t>(value) : 0;
  }
  // Reads a string that is prefixed with its length as a varint. The result is a view into the
  // decoder's input.
  std::string_view Bytes() { return Take(Varint()); }
  // Reads a string that is prefixed with its length as a four-byte little-endian number.
  std::string_view BytesFixed32() { return Take(Fixed32()); }
  bool ok() const { return ok_; }
  // Returns true if no read has failed and the whole input is consumed.
  bool Finished() const { return ok_ && rest_.empty(); }
  std::string_view rest() const { return rest_; }

 private:
  std::string_view Take(uint64_t n) {
    ok_ = ok_ && n <= rest_.size();
    if (!ok_) return {};
    const std::string_view taken(rest_.data(), n);
    rest_.remove_prefix(n);
    return taken;
  }
  template <typename Number>
  Number Fixed() {
    Number value = 0;
    const std::string_view bytes = Take(sizeof(value));
    if (ok_) std::memcpy(&value, bytes.data(), sizeof(value));
    return value;
  }
  uint64_t LongVarint();

  std::string_view rest_;
  bool ok_ = true;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_CODEC_H_
