// GETBIT, SETBIT, BITCOUNT, BITPOS, BITOP: strings as rows of bits. The first bit of a byte is its
// highest one.
#include <algorithm>
#include <bit>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/cost.h"
#include "core/base/slices.h"
#include "core/model/arguments.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/strings/bit_offset.h"
#include "core/model/strings/string_value.h"

namespace paxosstore::model {
namespace {

bool BitAt(std::string_view bytes, uint64_t bit) {
  return bit / 8 < bytes.size() && (static_cast<uint8_t>(bytes[bit / 8]) >> (7 - bit % 8) & 1) != 0;
}

Reply EvaluateGetbit(const Command& command, Keyspace& keys) {
  const std::optional<uint64_t> bit = ParseBitOffset(command.args[1]);
  if (!bit.has_value()) return BitOffsetError();
  const KeyEntry* entry = keys.Find(command.args[0]);
  if (HoldsOther(entry, KeyType::kString)) return WrongTypeError();
  return Reply::Integer(BitAt(BytesOfBits(keys.elements(), entry, *bit, 1), *bit % 8) ? 1 : 0);
}

Reply EvaluateSetbit(const Command& command, Keyspace& keys) {
  const std::optional<uint64_t> bit = ParseBitOffset(command.args[1]);
  if (!bit.has_value()) return BitOffsetError();
  const std::string& on = command.args[2];
  if (on != "0" && on != "1") return Reply::Error("ERR bit is not an integer or out of range");
  const KeyEntry* entry = keys.Find(command.args[0]);
  if (HoldsOther(entry, KeyType::kString)) return WrongTypeError();
  if (!FitsString(*bit, 1)) return TooLongError();
  std::string byte = BytesOfBits(keys.elements(), entry, *bit, 1);
  const bool before = BitAt(byte, *bit % 8);
  const int mask = 1 << (7 - *bit % 8);
  byte[0] = static_cast<char>(on == "1" ? byte[0] | mask : byte[0] & ~mask);
  WriteString(keys, command.args[0], *bit / 8, byte);
  return Reply::Integer(before ? 1 : 0);
}

// An inclusive range of bit offsets.
struct BitRange {
  int64_t first = 0, last = -1;
};

// Parses args[from...]: start, end, BYTE or BIT. The end may be omitted only if `open` is not null;
// `*open` then reports whether it was omitted.
std::variant<BitRange, Reply> ParseRange(const Command& command, size_t from, size_t bytes,
                                         bool* open) {
  const auto& args = command.args;
  if (args.size() > from + 3) return SyntaxError();
  const bool in_bits = args.size() == from + 3 && EqualsIgnoreCase(ArgAt(args, from + 2), "bit");
  if (args.size() == from + 3 && !in_bits && !EqualsIgnoreCase(ArgAt(args, from + 2), "byte")) {
    return SyntaxError();
  }
  if (args.size() == from + 1 && open == nullptr) return SyntaxError();
  std::optional<int64_t> first = 0, last = -1;
  if (args.size() > from) first = ParseInt64(args[from]);
  if (args.size() > from + 1) last = ParseInt64(ArgAt(args, from + 1));
  if (!first.has_value() || !last.has_value()) return NotAnIntegerError();
  if (open != nullptr) *open = args.size() <= from + 1;
  const auto size = static_cast<int64_t>(in_bits ? bytes * 8 : bytes);
  if (*first < 0) first = std::max<int64_t>(*first + size, 0);
  if (*last < 0) last = std::max<int64_t>(*last + size, 0);
  last = std::min(*last, size - 1);
  if (*first > *last) return BitRange{};
  return in_bits ? BitRange{*first, *last} : BitRange{*first * 8, *last * 8 + 7};
}

// Visits the bytes that hold `range` until `visit` returns false. `visit` gets the offset of a
// byte's first bit, the byte, and the mask of its bits that lie in the range.
void ForEachByte(Keyspace& keys, const KeyEntry& string, BitRange range, auto visit) {
  constexpr int64_t kBlock = 64 << 10;
  for (int64_t bit = range.first / 8 * 8; bit <= range.last && keys.elements().status().ok();) {
    if (!KeepWorking()) return;
    const auto count = static_cast<uint64_t>(std::min((range.last - bit) / 8 + 1, kBlock));
    Spend(kByteCost, 4 * count);
    for (const char byte :
         ReadString(keys.elements(), string, static_cast<uint64_t>(bit / 8), count)) {
      int mask = 0xff;
      if (bit < range.first) mask >>= range.first - bit;
      if (bit + 7 > range.last) mask &= 0xff << (bit + 7 - range.last);
      if (!visit(bit, byte, mask)) return;
      bit += 8;
    }
  }
}

Reply EvaluateBitcount(const Command& command, Keyspace& keys) {
  const KeyEntry* entry = keys.Find(command.args[0]);
  if (entry == nullptr) return Reply::Integer(0);
  if (HoldsOther(entry, KeyType::kString)) return WrongTypeError();
  const auto range = ParseRange(command, 1, LengthOf(*entry), nullptr);
  if (const auto* error = std::get_if<Reply>(&range)) return *error;
  // Two negative indexes in the wrong order select nothing, even if both are clamped to the first
  // byte.
  const bool both =
      command.args.size() > 2 && command.args[1][0] == '-' && command.args[2][0] == '-';
  if (both && *ParseInt64(command.args[1]) > *ParseInt64(command.args[2])) return Reply::Integer(0);
  int64_t count = 0;
  ForEachByte(keys, *entry, std::get<BitRange>(range), [&](int64_t, char byte, int mask) {
    count += std::popcount(static_cast<uint8_t>(byte & mask));
    return true;
  });
  return Reply::Integer(count);
}

Reply EvaluateBitpos(const Command& command, Keyspace& keys) {
  const std::optional<int64_t> wanted = ParseInt64(command.args[1]);
  if (!wanted.has_value()) return NotAnIntegerError();
  if (*wanted != 0 && *wanted != 1) {
    return Reply::Error("ERR The bit argument must be 1 or 0.");
  }
  const KeyEntry* entry = keys.Find(command.args[0]);
  if (entry == nullptr) return Reply::Integer(*wanted == 1 ? -1 : 0);
  if (HoldsOther(entry, KeyType::kString)) return WrongTypeError();
  bool open = true;
  const auto range = ParseRange(command, 2, LengthOf(*entry), &open);
  if (const auto* error = std::get_if<Reply>(&range)) return *error;
  int64_t found = -1;
  ForEachByte(keys, *entry, std::get<BitRange>(range), [&](int64_t bit, char byte, int mask) {
    const auto hits = static_cast<uint8_t>((*wanted == 1 ? byte : ~byte) & mask);
    if (hits != 0) found = bit + std::countl_zero(hits);
    return hits == 0;
  });
  if (found >= 0) return Reply::Integer(found);
  // If the client gave no end, the string counts as padded with zeros.
  const bool beyond = *wanted == 0 && open && std::get<BitRange>(range).last >= 0;
  return Reply::Integer(beyond ? static_cast<int64_t>(LengthOf(*entry)) * 8 : -1);
}

Reply EvaluateBitop(const Command& command, Keyspace& keys) {
  const auto& args = command.args;
  const bool all = EqualsIgnoreCase(args[0], "and"), any = EqualsIgnoreCase(args[0], "or");
  const bool flip = EqualsIgnoreCase(args[0], "not");
  if (!all && !any && !flip && !EqualsIgnoreCase(args[0], "xor")) return SyntaxError();
  if (flip && args.size() > 3) {
    return Reply::Error("ERR BITOP NOT must be called with a single source key.");
  }
  std::string result;
  for (size_t i = 2; i < args.size() && KeepWorking(); ++i) {
    const KeyEntry* entry = keys.Find(args[i]);
    if (HoldsOther(entry, KeyType::kString)) return WrongTypeError();
    std::string value = entry == nullptr ? "" : ReadString(keys.elements(), *entry);
    if (i == 2) {
      result = std::move(value);
      continue;
    }
    result.resize(std::max(result.size(), value.size()), '\0');
    Spend(kByteCost, result.size());
    for (size_t at = 0; at < result.size(); ++at) {
      const int a = result[at], b = at < value.size() ? value[at] : 0;
      result[at] = static_cast<char>(all ? a & b : any ? a | b : a ^ b);
    }
  }
  if (flip)
    std::ranges::transform(result, result.begin(), [](char c) { return static_cast<char>(~c); });
  keys.Erase(args[1]);
  const auto size = static_cast<int64_t>(result.size());
  if (size > 0) keys.Put(args[1]).value = std::move(result);
  return Reply::Integer(size);
}

}  // namespace

std::span<const CommandSpec> Bits() {
  static constexpr CommandSpec kRows[] = {
      {"bitcount", -2, kRead, 1, 1, 1, CommandGroup::kString, "2.6.0",
       "Counts the bits that are set", EvaluateBitcount},
      {"bitop", -4, kGrow, 2, -1, 1, CommandGroup::kString, "2.6.0",
       "Stores AND, OR, XOR or NOT of values", EvaluateBitop},
      {"bitpos", -3, kRead, 1, 1, 1, CommandGroup::kString, "2.8.7",
       "Returns where the first bit of this kind is", EvaluateBitpos},
      {"getbit", 3, kReadFast, 1, 1, 1, CommandGroup::kString, "2.2.0", "Returns a bit",
       EvaluateGetbit},
      {"setbit", 4, kGrow, 1, 1, 1, CommandGroup::kString, "2.2.0",
       "Sets a bit, and returns its previous value", EvaluateSetbit},
  };
  return kRows;
}

}  // namespace paxosstore::model
