// Encodes and decodes numbers and strings of our own formats (disk records, values): fixed-width
// little-endian numbers and LEB128 varints. Frames between nodes are Protocol Buffers, see net/.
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

// Fixed-width numbers are copied as they lie in memory.
static_assert(std::endian::native == std::endian::little);

void PutFixed32(std::string& out, uint32_t value);
void PutFixed64(std::string& out, uint64_t value);
void PutVarint(std::string& out, uint64_t value);
// Length as a varint, then the bytes.
void PutBytes(std::string& out, std::string_view bytes);
// Overwrites the four bytes at `out` with what PutFixed32 would append.
inline void StoreFixed32(uint32_t value, char* out) { std::memcpy(out, &value, sizeof(value)); }

// Returns the eight bytes of `value`, the most significant first, so that they sort like numbers.
std::string ToBigEndian(uint64_t value);
// Returns the big-endian number in the first eight bytes of `bytes`, or in all if there are fewer.
uint64_t FromBigEndian(std::string_view bytes);

inline constexpr size_t kVarintBytesMax = 10;

// The same for many fields in a row, several times faster: it makes room once.
class Encoder {
 public:
  // Appends to `*out`, which nobody else may use until this is destroyed. REQUIRES: no more than
  // `bytes_max` are written.
  Encoder(std::string* out, size_t bytes_max);
  ~Encoder();
  Encoder(const Encoder&) = delete;
  Encoder& operator=(const Encoder&) = delete;

  void Varint(uint64_t value) {
    char* at = at_;
    for (; value >= 0x80; value >>= 7) *at++ = static_cast<char>(value | 0x80);
    *at++ = static_cast<char>(value);
    at_ = at;
  }
  void Raw(std::string_view bytes) { at_ += bytes.copy(at_, bytes.size()); }
  void Bytes(std::string_view bytes) {
    Varint(bytes.size());
    Raw(bytes);
  }
  // The same as Bytes, of what `write` writes here. Its length gets as much room as `guess`
  // needs; if that was wrong, the bytes are moved.
  template <typename Write>
  void Nested(size_t guess, Write write) {
    char* const length = at_;
    Varint(guess);
    char* const content = at_;
    write();
    if (guess >= 0x80 || at_ - content >= 0x80) return SetLongLength(length, content);
    *length = static_cast<char>(at_ - content);
  }
  // The same with a length of four bytes.
  template <typename Write>
  void NestedFixed32(Write write) {
    char* const length = at_;
    at_ += 4;
    write();
    for (int i = 0; i < 4; ++i) length[i] = static_cast<char>((at_ - length - 4) >> (8 * i));
  }

 private:
  void SetLongLength(char* length, char* content);

  std::string& out_;
  char* at_;
};

// Reads from the front of a view. After the first failure every read fails and returns zero or an
// empty view, so it is enough to check ok() at the end. Never reads outside the view, whatever the
// bytes are.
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
  // Fails if the number does not fit into 32 bits.
  uint32_t Varint32() {
    const uint64_t value = Varint();
    ok_ = ok_ && value <= UINT32_MAX;
    return ok_ ? static_cast<uint32_t>(value) : 0;
  }
  // A view into the bytes given to the constructor.
  std::string_view Bytes() { return Take(Varint()); }
  // The same with a length of four bytes.
  std::string_view BytesFixed32() { return Take(Fixed32()); }
  bool ok() const { return ok_; }
  // True if nothing failed and no bytes are left.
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
