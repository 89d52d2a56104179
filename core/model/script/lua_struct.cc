// The Lua library `struct` of Redis, which converts between values and binary records.
#include <algorithm>
#include <bit>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/model/script/lua_allocator.h"
#include "core/model/script/lua_library.h"
#include "core/model/script/lua_state.h"

namespace paxosstore::model {
namespace {

struct StructField {
  enum Kind : uint8_t { kSigned, kUnsigned, kReal, kPadding, kChars, kTerminated };

  // Returns the position in the field of the byte that has the weight 256^`rank`.
  size_t PositionOf(size_t rank) const { return big_endian ? size - 1 - rank : rank; }

  Kind kind;
  size_t size;     // The size is 0 for a string whose length depends on the data.
  size_t gap = 0;  // This many bytes before the field align it.
  bool big_endian = false;
};

// Reads the format in a function's first argument. The default sizes and byte order are those of
// x86-64 on every machine.
class StructFormat {
 public:
  explicit StructFormat(lua_State* state) : state_(state), next_(luaL_checkstring(state, 1)) {}

  // Returns the field that follows `offset` bytes of data, or nullopt at the end of the format.
  std::optional<StructField> Next(size_t offset) {
    while (*next_ != '\0') {
      const char letter = Take();
      if (ApplySetting(letter)) continue;
      StructField field = FieldFor(letter);
      field.big_endian = big_endian_;
      if (field.kind != StructField::kChars && field.size > 0) {
        const size_t mask = std::min(field.size, alignment_) - 1;
        field.gap = (mask + 1 - (offset & mask)) & mask;
      }
      return field;
    }
    return std::nullopt;
  }

 private:
  char Take() {
    LuaState::Of(state_).Charge(state_, 8);
    return *next_++;
  }

  size_t TakeSize(size_t otherwise) {
    std::optional<size_t> size;
    while (*next_ >= '0' && *next_ <= '9') {
      size = size.value_or(0) * 10 + static_cast<size_t>(Take() - '0');
      if (*size > size_t{INT32_MAX}) luaL_error(state_, "integral size overflow");
    }
    return size.value_or(otherwise);
  }

  // Returns false if `letter` stands for a field.
  bool ApplySetting(char letter) {
    if (letter == '<' || letter == '>') {
      big_endian_ = letter == '>';
      return true;
    }
    if (letter != '!') return letter == ' ';
    alignment_ = TakeSize(8);
    if (!std::has_single_bit(alignment_))
      luaL_error(state_, "alignment %d is not a power of 2", static_cast<int>(alignment_));
    return true;
  }

  StructField FieldFor(char letter) {
    const auto integer = letter >= 'a' ? StructField::kSigned : StructField::kUnsigned;
    if (letter == 'b' || letter == 'B') return {integer, 1};
    if (letter == 'h' || letter == 'H') return {integer, 2};
    if (letter == 'l' || letter == 'L' || letter == 'T') return {integer, 8};
    if (letter == 'f') return {StructField::kReal, 4};
    if (letter == 'd') return {StructField::kReal, 8};
    if (letter == 'x') return {StructField::kPadding, 1};
    if (letter == 'c') return {StructField::kChars, TakeSize(1)};
    if (letter == 's') return {StructField::kTerminated, 0};
    if (letter != 'i' && letter != 'I')
      luaL_argerror(state_, 1, lua_pushfstring(state_, "invalid format option '%c'", letter));
    const size_t size = TakeSize(4);
    if (size > 32)
      luaL_error(state_, "integral size %d is larger than limit of 32", static_cast<int>(size));
    return {integer, size};
  }

  lua_State* const state_;
  const char* next_;
  bool big_endian_ = false;
  size_t alignment_ = 1;
};

std::string_view StructBytesAt(lua_State* state, int index) {
  size_t size = 0;
  const char* const bytes = luaL_checklstring(state, index, &size);
  return {bytes, size};
}

// An integer that does not fit into 64 bits is packed as 0.
uint64_t BitsOfField(const StructField& field, lua_Number number) {
  if (field.kind == StructField::kReal) {
    return field.size == 4 ? std::bit_cast<uint32_t>(static_cast<float>(number))
                           : std::bit_cast<uint64_t>(number);
  }
  if (number >= 0 && number < 0x1p64) return static_cast<uint64_t>(number);
  return number < 0 && number >= -0x1p63 ? static_cast<uint64_t>(static_cast<int64_t>(number)) : 0;
}

lua_Number NumberOfField(const StructField& field, std::string_view bytes) {
  const size_t size = std::min<size_t>(field.size, 8);
  uint64_t bits = 0;
  for (size_t rank = 0; rank < size; ++rank)
    bits |= uint64_t{static_cast<uint8_t>(bytes[field.PositionOf(rank)])} << (8 * rank);
  if (field.kind == StructField::kReal) {
    return size == 4 ? std::bit_cast<float>(static_cast<uint32_t>(bits))
                     : std::bit_cast<lua_Number>(bits);
  }
  if (field.kind == StructField::kUnsigned || size == 0) return static_cast<lua_Number>(bits);
  const size_t unused = 64 - 8 * size;
  return static_cast<lua_Number>(static_cast<int64_t>(bits << unused) >> unused);
}

int PackStruct(lua_State* state) {
  StructFormat format(state);
  LuaText out{LuaAllocator<char>(state)};
  int argument = 1;
  while (const std::optional<StructField> field = format.Next(out.size())) {
    out.append(field->gap, '\0');
    if (field->kind == StructField::kPadding) {
      out += '\0';
    } else if (field->kind == StructField::kChars || field->kind == StructField::kTerminated) {
      const std::string_view text = StructBytesAt(state, ++argument);
      luaL_argcheck(state, text.size() >= field->size, argument, "string too short");
      out.append(field->size == 0 ? text : text.substr(0, field->size));
      if (field->kind == StructField::kTerminated) out += '\0';
    } else {
      uint64_t bits = BitsOfField(*field, luaL_checknumber(state, ++argument));
      const size_t begin = out.size();
      out.append(field->size, '\0');
      for (size_t rank = 0; rank < field->size; ++rank, bits >>= 8)
        out[begin + field->PositionOf(rank)] = static_cast<char>(bits);
    }
  }
  lua_pushlstring(state, out.data(), out.size());
  return 1;
}

// UnpackStruct pushes its results above this many arguments.
constexpr int kUnpackArguments = 2;

// Pushes the value of the field with which `rest` begins, and returns the field's size. The field
// `c0` replaces the previous value, which is its size. REQUIRES: field.size <= rest.size().
size_t PushStructField(lua_State* state, const StructField& field, std::string_view rest) {
  size_t size = field.size;
  if (field.kind == StructField::kTerminated) {
    size = std::min(rest.find('\0'), rest.size());
  } else if (field.kind != StructField::kChars) {
    if (field.kind != StructField::kPadding) lua_pushnumber(state, NumberOfField(field, rest));
    return size;
  } else if (size == 0) {
    if (lua_gettop(state) == kUnpackArguments || lua_isnumber(state, -1) == 0)
      luaL_error(state, "format 'c0' needs a previous size");
    const lua_Number previous = lua_tonumber(state, -1);
    lua_pop(state, 1);
    const bool fits = previous >= 0 && previous <= static_cast<lua_Number>(rest.size());
    luaL_argcheck(state, fits, 2, "data string too short");
    size = static_cast<size_t>(previous);
  }
  LuaState::Of(state).Charge(state, size / LuaState::kBytesEach);
  lua_pushlstring(state, rest.data(), size);
  if (field.kind == StructField::kChars) return size;
  if (size == rest.size()) luaL_error(state, "unfinished string in data");
  return size + 1;
}

// Returns the values of the fields, and then the position after the last field.
int UnpackStruct(lua_State* state) {
  StructFormat format(state);
  const std::string_view data = StructBytesAt(state, 2);
  const lua_Integer first = luaL_optinteger(state, 3, 1);
  luaL_argcheck(state, first > 0, 3, "offset must be 1 or greater");
  lua_settop(state, kUnpackArguments);
  auto offset = static_cast<size_t>(first - 1);
  while (const std::optional<StructField> field = format.Next(offset)) {
    offset += field->gap;
    luaL_argcheck(state, offset + field->size <= data.size(), 2, "data string too short");
    luaL_checkstack(state, 4, "too many results");
    offset += PushStructField(state, *field, data.substr(offset));
  }
  lua_pushnumber(state, static_cast<lua_Number>(offset + 1));
  return lua_gettop(state) - kUnpackArguments;
}

int SizeOfStruct(lua_State* state) {
  StructFormat format(state);
  size_t size = 0;
  while (const std::optional<StructField> field = format.Next(size)) {
    if (field->kind == StructField::kTerminated)
      luaL_argerror(state, 1, "option 's' has no fixed size");
    if (field->kind == StructField::kChars && field->size == 0)
      luaL_argerror(state, 1, "option 'c0' has no fixed size");
    size += field->gap + field->size;
  }
  lua_pushnumber(state, static_cast<lua_Number>(size));
  return 1;
}

constexpr luaL_Reg kStructFunctions[] = {
    {"pack", PackStruct}, {"unpack", UnpackStruct}, {"size", SizeOfStruct}, {nullptr, nullptr}};

}  // namespace

void OpenStruct(lua_State* state) {
  luaL_register(state, "struct", kStructFunctions);
  lua_pop(state, 1);
}

}  // namespace paxosstore::model
