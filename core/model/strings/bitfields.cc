// BITFIELD, BITFIELD_RO: integers of 1 to 64 bits anywhere in a string.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/model/arguments.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/strings/bit_offset.h"
#include "core/model/strings/string_value.h"

namespace paxosstore::model {
namespace {

// This type is wide enough for the sum of any two fields.
__extension__ using Wide = __int128;

enum class Overflow : uint8_t { kWrap, kSaturate, kFail };

struct FieldType {
  bool is_signed = false;
  int bits = 0;
  Wide Least() const { return is_signed ? -(Wide{1} << (bits - 1)) : 0; }
  Wide Greatest() const { return (Wide{1} << (is_signed ? bits - 1 : bits)) - 1; }
};

struct FieldStep {
  enum class Kind : uint8_t { kGet, kSet, kAdd };
  Kind kind = Kind::kGet;
  FieldType type;
  uint64_t offset = 0;
  int64_t value = 0;
  Overflow overflow = Overflow::kWrap;
};

std::optional<FieldType> ParseFieldType(std::string_view text) {
  if (!text.starts_with('i') && !text.starts_with('u')) return std::nullopt;
  const bool is_signed = text[0] == 'i';
  const int64_t bits = ParseInt64(text.substr(1)).value_or(0);
  if (bits < 1 || bits > (is_signed ? 64 : 63)) return std::nullopt;
  return FieldType{is_signed, static_cast<int>(bits)};
}

// Parses a bit offset. The form "#2" means the offset of the third field of this type.
std::optional<uint64_t> ParseFieldOffset(std::string_view text, const FieldType& type) {
  const bool by_fields = text.starts_with('#');
  const std::optional<uint64_t> offset = ParseBitOffset(text.substr(by_fields ? 1 : 0));
  if (!offset.has_value() || !by_fields) return offset;
  const uint64_t bit = *offset * static_cast<uint64_t>(type.bits);
  return bit < static_cast<uint64_t>(kBitOffsetMax) ? std::optional(bit) : std::nullopt;
}

// Returns an error reply, or nullopt on success.
std::optional<Reply> ParseSteps(const Command& command, bool read_only,
                                std::vector<FieldStep>& steps) {
  const auto& args = command.args;
  Overflow overflow = Overflow::kWrap;
  for (size_t i = 1; i < args.size();) {
    const size_t left = args.size() - i - 1;
    const bool get = EqualsIgnoreCase(args[i], "get"), set = EqualsIgnoreCase(args[i], "set");
    if (EqualsIgnoreCase(args[i], "overflow") && left >= 1) {
      const bool wrap = EqualsIgnoreCase(ArgAt(args, i + 1), "wrap");
      const bool saturate = EqualsIgnoreCase(ArgAt(args, i + 1), "sat");
      if (!wrap && !saturate && !EqualsIgnoreCase(ArgAt(args, i + 1), "fail")) {
        return Reply::Error("ERR Invalid OVERFLOW type specified");
      }
      overflow = wrap ? Overflow::kWrap : saturate ? Overflow::kSaturate : Overflow::kFail;
      i += 2;
      continue;
    }
    const bool add = EqualsIgnoreCase(args[i], "incrby");
    if (!(get && left >= 2) && !((set || add) && left >= 3)) return SyntaxError();
    const std::optional<FieldType> type = ParseFieldType(ArgAt(args, i + 1));
    if (!type.has_value()) {
      return Reply::Error(
          "ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported "
          "but "
          "i64 is.");
    }
    const std::optional<uint64_t> offset = ParseFieldOffset(ArgAt(args, i + 2), *type);
    if (!offset.has_value()) return BitOffsetError();
    const std::optional<int64_t> value = get ? 0 : ParseInt64(ArgAt(args, i + 3));
    if (!value.has_value()) return NotAnIntegerError();
    if (read_only && !get) {
      return Reply::Error("ERR BITFIELD_RO only supports the GET subcommand");
    }
    steps.push_back({get   ? FieldStep::Kind::kGet
                     : set ? FieldStep::Kind::kSet
                           : FieldStep::Kind::kAdd,
                     *type, *offset, *value, overflow});
    i += get ? 3 : 4;
  }
  return std::nullopt;
}

// Returns the low bits of `raw`, interpreted as a field of `type`.
int64_t Wrapped(uint64_t raw, const FieldType& type) {
  const int unused = 64 - type.bits;
  return type.is_signed ? static_cast<int64_t>(raw << unused) >> unused
                        : static_cast<int64_t>(raw << unused >> unused);
}

// ReadField and WriteField get only the bytes that hold the field.
int64_t ReadField(std::string_view bytes, const FieldStep& step) {
  uint64_t raw = 0;
  for (int i = 0; i < step.type.bits; ++i) {
    const uint64_t bit = step.offset % 8 + static_cast<uint64_t>(i);
    const auto byte = static_cast<uint8_t>(bytes[bit / 8]);
    raw = raw << 1 | (byte >> (7 - bit % 8) & 1);
  }
  return Wrapped(raw, step.type);
}

void WriteField(std::string& bytes, const FieldStep& step, int64_t value) {
  for (int i = 0; i < step.type.bits; ++i) {
    const uint64_t bit = step.offset % 8 + static_cast<uint64_t>(step.type.bits - 1 - i);
    const int mask = 1 << (7 - bit % 8);
    char& byte = bytes[bit / 8];
    byte = static_cast<char>((value >> i & 1) != 0 ? byte | mask : byte & ~mask);
  }
}

// Returns the value to write, or nullopt if it overflows and the mode is OVERFLOW FAIL.
std::optional<int64_t> NewValue(const FieldStep& step, int64_t before) {
  Wide wanted = step.value;
  if (step.kind == FieldStep::Kind::kAdd) wanted += before;
  // For an unsigned field, SET reinterprets a negative value as a large unsigned one.
  if (step.kind == FieldStep::Kind::kSet && !step.type.is_signed) {
    wanted = static_cast<uint64_t>(step.value);
  }
  if (wanted >= step.type.Least() && wanted <= step.type.Greatest()) {
    return static_cast<int64_t>(wanted);
  }
  if (step.overflow == Overflow::kFail) return std::nullopt;
  if (step.overflow == Overflow::kWrap) return Wrapped(static_cast<uint64_t>(wanted), step.type);
  return static_cast<int64_t>(std::clamp(wanted, step.type.Least(), step.type.Greatest()));
}

Reply RunFields(const Command& command, Keyspace& keys, bool read_only) {
  std::vector<FieldStep> steps;
  if (std::optional<Reply> error = ParseSteps(command, read_only, steps)) return *std::move(error);
  const std::string& key = command.args[0];
  if (HoldsOther(keys.Find(key), KeyType::kString)) return WrongTypeError();
  for (const FieldStep& step : steps) {
    if (step.kind == FieldStep::Kind::kGet) continue;
    const auto bits = static_cast<uint64_t>(step.type.bits);
    if (!FitsString(step.offset, bits)) return TooLongError();
  }
  std::vector<Reply> replies;
  for (const FieldStep& step : steps) {
    std::string bytes = BytesOfBits(keys.elements(), keys.Find(key), step.offset,
                                    static_cast<uint64_t>(step.type.bits));
    const int64_t before = ReadField(bytes, step);
    if (step.kind == FieldStep::Kind::kGet) {
      replies.push_back(Reply::Integer(before));
      continue;
    }
    const std::optional<int64_t> after = NewValue(step, before);
    if (after.has_value()) WriteField(bytes, step, *after);
    // As in Redis, a step that overflows still extends the string.
    WriteString(keys, key, step.offset / 8, bytes);
    const int64_t told = step.kind == FieldStep::Kind::kSet ? before : after.value_or(0);
    replies.push_back(after.has_value() ? Reply::Integer(told) : Reply::Null());
  }
  return Reply::Array(std::move(replies));
}

}  // namespace

std::span<const CommandSpec> Bitfields() {
  static constexpr CommandSpec kRows[] = {
      {"bitfield", -2, kGrow, 1, 1, 1, CommandGroup::kString, "3.2.0",
       "Reads, sets and adds to integers of any number of bits",
       EvaluateWith<RunFields, /*read_only=*/false>},
      {"bitfield_ro", -2, kReadFast, 1, 1, 1, CommandGroup::kString, "6.0.0",
       "Reads integers of any number of bits", EvaluateWith<RunFields, /*read_only=*/true>},
  };
  return kRows;
}

}  // namespace paxosstore::model
