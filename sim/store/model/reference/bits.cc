// The commands that treat a string as bits, which count from the highest one of the first byte.
#include <algorithm>
#include <string>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

__extension__ using Int128 = __int128;

int BitAt(const std::string& text, int64_t offset) {
  return offset / 8 < std::ssize(text) ? text.begin()[offset / 8] >> (7 - offset % 8) & 1 : 0;
}

void PutBit(std::string& text, int64_t offset, Int128 bit) {
  if (BitAt(text, offset) != bit) text.begin()[offset / 8] ^= static_cast<char>(0x80 >> offset % 8);
}

std::string* GrowToBit(Call& call, int64_t offset) {
  return GrowString(call, call[0], static_cast<uint64_t>(offset / 8 + 1));
}

Reply Getbit(Call& call) {
  return Reply::Integer(BitAt(call.Get<std::string>(call[0]), call.Integer(1, 0, UINT32_MAX)));
}

Reply Setbit(Call& call) {
  const int64_t offset = call.Integer(1, 0, UINT32_MAX), bit = call.Integer(2, 0, 1);
  Reply old = Getbit(call);
  if (std::string* const text = GrowToBit(call, offset)) PutBit(*text, offset, bit);
  return old;
}

// Parses [start [end [BYTE | BIT]]] at `at` into a half-open range of the bits of `text`.
std::pair<int64_t, int64_t> ParseBitRange(Call& call, size_t at, const std::string& text) {
  call.Require(call.size() <= at + 3);
  const bool bits = call.size() > at + 2 && call.Keyword(at + 2, {"byte", "bit"}) == "bit";
  const auto [begin, end] = ClampStringRange(call.size() > at ? call.Integer(at) : 0,
                                             call.size() > at + 1 ? call.Integer(at + 1) : -1,
                                             text.size() * (bits ? 8 : 1));
  return bits ? std::pair(begin, end) : std::pair(8 * begin, 8 * end);
}

Reply Bitcount(Call& call) {
  if (call.SkipsChecks(call[0])) return Count(0);
  const std::string& text = call.Get<std::string>(call[0]);
  const auto [begin, end] = ParseBitRange(call, 1, text);
  if (call.size() > 1 && call.Integer(2) < call.Integer(1) && call.Integer(1) < 0) return Count(0);
  int64_t ones = 0;
  for (int64_t offset = begin; offset < end; ++offset) ones += BitAt(text, offset);
  return Reply::Integer(ones);
}

// A missing key consists of zeros, and so does what follows a range without an end.
Reply Bitpos(Call& call) {
  const int64_t bit = call.Integer(1, 0, 1);
  if (call.Find(call[0]) == nullptr) return Reply::Integer(-bit);
  const std::string& text = call.Get<std::string>(call[0]);
  auto [begin, end] = ParseBitRange(call, 2, text);
  if (call.size() < 4 && begin < end) ++end;
  while (begin < end && BitAt(text, begin) != bit) ++begin;
  return Reply::Integer(begin < end ? begin : -1);
}

Reply Bitop(Call& call) {
  const char operation = call.Keyword(0, {"and", "or", "xor", "not"})[0];
  call.Require(operation != 'n' || call.size() == 3);
  size_t size = 0;
  for (const std::string& key : call.From(2))
    size = std::max(size, call.Get<std::string>(key).size());
  std::string result(size, operation == 'a' || operation == 'n' ? '\xff' : '\0');
  for (const std::string& key : call.From(2)) {
    std::string source = call.Get<std::string>(key);
    source.resize(size);
    std::ranges::transform(result, source, result.begin(), [operation](char a, char b) {
      return static_cast<char>(operation == 'a' ? a & b : operation == 'o' ? a | b : a ^ b);
    });
  }
  call.Put(call[1], result);
  if (result.empty()) call.Erase(call[1]);
  return Count(size);
}

// One GET, SET or INCRBY of BITFIELD.
struct FieldAccess {
  std::string_view verb, overflow;
  bool is_signed;
  int64_t bits, offset, operand;
};

FieldAccess ParseFieldAccess(Call& call, const CallOptions::Given& given,
                             std::string_view overflow) {
  const std::string &type = call[given.at], &place = call[given.at + 1];
  const bool is_signed = type.starts_with('i'), scaled = place.starts_with('#');
  const int64_t bits =
      is_signed || type.starts_with('u') ? ToInteger(type.substr(1)).value_or(0) : 0;
  const Int128 offset =
      Int128{ToInteger(place.substr(scaled ? 1 : 0)).value_or(-1)} * (scaled ? bits : 1);
  if (!call.Require(bits > 0 && bits <= (is_signed ? 64 : 63) && offset >= 0 &&
                    offset <= UINT32_MAX))
    return {};
  return {given.name,
          overflow,
          is_signed,
          bits,
          static_cast<int64_t>(offset),
          given.name == "get" ? 0 : call.Integer(given.at + 2)};
}

Reply AccessField(Call& call, const FieldAccess& field) {
  const Int128 values = Int128{1} << field.bits;
  const Int128 min = field.is_signed ? -values / 2 : 0, max = min + values - 1;
  const auto wrapped = [&](Int128 number) {
    return static_cast<int64_t>(((number - min) & (values - 1)) + min);
  };
  const std::string& text = call.Get<std::string>(call[0]);
  Int128 old = 0;
  for (int64_t i = 0; i < field.bits; ++i) old = 2 * old + BitAt(text, field.offset + i);
  if (field.verb == "get") return Reply::Integer(wrapped(old));
  Int128 next = Int128{field.operand} + (field.verb == "set" ? 0 : wrapped(old));
  // Redis takes a negative value for an unsigned field as a very large one.
  if (field.verb == "set" && !field.is_signed && next < 0) next += Int128{1} << 64;
  if (field.overflow == "fail" && (next < min || next > max)) return Reply::Null();
  if (field.overflow == "sat") next = std::clamp(next, min, max);
  std::string& changed = call.Edit<std::string>(call[0]);
  for (int64_t i = 0; i < field.bits; ++i)
    PutBit(changed, field.offset + i, next >> (field.bits - 1 - i) & 1);
  return Reply::Integer(wrapped(field.verb == "set" ? old : next));
}

template <Access kAccess>
Reply Bitfield(Call& call) {
  const CallOptions options(call, 1, {{"get", 2}, {"set", 3}, {"incrby", 3}, {"overflow", 1}});
  std::string_view overflow = "wrap";
  std::vector<FieldAccess> fields;
  int64_t written_end = 0;
  for (const CallOptions::Given& given : options.all()) {
    if (given.name == "overflow") {
      overflow = call.Keyword(given.at, {"wrap", "sat", "fail"});
      continue;
    }
    const FieldAccess& field = fields.emplace_back(ParseFieldAccess(call, given, overflow));
    if (field.verb != "get") written_end = std::max(written_end, field.offset + field.bits);
  }
  call.FindAs<std::string>(call[0]);
  if (written_end > 0 && call.Require(kAccess == kWrites)) GrowToBit(call, written_end - 1);
  if (call.failed()) return *call.error();
  std::vector<Reply> replies;
  for (const FieldAccess& field : fields) replies.push_back(AccessField(call, field));
  return Reply::Array(std::move(replies));
}

}  // namespace

std::span<const CommandRow> BitCommands() {
  static constexpr CommandRow kRows[] = {
      {"getbit", kReads, 2, 2, Getbit},
      {"setbit", kWrites, 3, 3, Setbit},
      {"bitcount", kReads, 1, CommandRow::kAny, Bitcount},
      {"bitpos", kReads, 2, CommandRow::kAny, Bitpos},
      {"bitop", kWrites, 3, CommandRow::kAny, Bitop},
      {"bitfield", kWrites, 1, CommandRow::kAny, Bitfield<kWrites>},
      {"bitfield_ro", kReads, 1, CommandRow::kAny, Bitfield<kReads>},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
