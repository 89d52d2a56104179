// The library `cmsgpack` of scripts: pack(value ...) and unpack(bytes).
#include <bit>
#include <cmath>
#include <cstdint>
#include <string_view>

#include "core/base/codec.h"
#include "core/model/script/lua_allocator.h"
#include "core/model/script/lua_library.h"
#include "core/model/script/lua_state.h"

namespace paxosstore::model {
namespace {

// Tables nested deeper than this are packed as nil, as in Redis.
constexpr int kPackedMax = 16;
constexpr int kUnpackedMax = 200;

class Packer {
 public:
  explicit Packer(lua_State* state) : state_(state), bytes_(LuaAllocator<char>(state)) {}

  void PackValue(int index, int depth);
  void PushBytes() const { lua_pushlstring(state_, bytes_.data(), bytes_.size()); }

 private:
  template <typename T>
  void Put(uint8_t code, T number) {
    bytes_ += static_cast<char>(code);
    for (int shift = 8 * sizeof(T); shift > 0;) {
      bytes_ += static_cast<char>(static_cast<uint64_t>(number) >> (shift -= 8));
    }
  }
  // Writes a size header. `code` is the type code for a 16-bit size, and code + 1 for a 32-bit
  // size.
  void PutSize(size_t size, size_t short_max, uint8_t short_code, uint8_t code);
  void PutNumber(lua_Number number);
  void PackTable(int index, int depth);

  lua_State* const state_;
  LuaText bytes_;
};

void Packer::PutSize(size_t size, size_t short_max, uint8_t short_code, uint8_t code) {
  if (size <= short_max) {
    bytes_ += static_cast<char>(short_code + size);
  } else if (size <= UINT16_MAX) {
    Put(code, static_cast<uint16_t>(size));
  } else {
    Put(code + 1, static_cast<uint32_t>(size));
  }
}

void Packer::PutNumber(lua_Number number) {
  const bool whole = number == std::trunc(number) && number >= -0x1p63 && number < 0x1p63;
  if (!whole) {
    const auto shorter = static_cast<float>(number);
    if (shorter == number) return Put(0xca, std::bit_cast<uint32_t>(shorter));
    return Put(0xcb, std::bit_cast<uint64_t>(number));
  }
  const auto value = static_cast<int64_t>(number);
  if (value >= -32 && value < 128) {
    bytes_ += static_cast<char>(value);
  } else if (value >= 0) {
    if (value <= UINT8_MAX) return Put(0xcc, static_cast<uint8_t>(value));
    if (value <= UINT16_MAX) return Put(0xcd, static_cast<uint16_t>(value));
    if (value <= UINT32_MAX) return Put(0xce, static_cast<uint32_t>(value));
    Put(0xcf, value);
  } else {
    if (value >= INT8_MIN) return Put(0xd0, static_cast<int8_t>(value));
    if (value >= INT16_MIN) return Put(0xd1, static_cast<int16_t>(value));
    if (value >= INT32_MIN) return Put(0xd2, static_cast<int32_t>(value));
    Put(0xd3, value);
  }
}

// Packs a table as an array if its keys are 1, 2, 3 ..., and otherwise as a map.
void Packer::PackTable(int index, int depth) {
  luaL_checkstack(state_, 3, "the value is nested too deeply");
  const size_t length = lua_objlen(state_, index);
  size_t entries = 0;
  bool is_array = true;
  for (lua_pushnil(state_); lua_next(state_, index) != 0; lua_pop(state_, 1)) {
    ++entries;
    const lua_Number key = lua_type(state_, -2) == LUA_TNUMBER ? lua_tonumber(state_, -2) : 0;
    is_array =
        is_array && key >= 1 && key <= static_cast<lua_Number>(length) && key == std::trunc(key);
  }
  if (is_array && entries == length) {
    PutSize(length, 15, 0x90, 0xdc);
    for (size_t i = 1; i <= length; ++i) {
      lua_rawgeti(state_, index, static_cast<int>(i));
      PackValue(lua_gettop(state_), depth + 1);
      lua_pop(state_, 1);
    }
    return;
  }
  PutSize(entries, 15, 0x80, 0xde);
  for (lua_pushnil(state_); lua_next(state_, index) != 0; lua_pop(state_, 1)) {
    PackValue(lua_gettop(state_) - 1, depth + 1);
    PackValue(lua_gettop(state_), depth + 1);
  }
}

void Packer::PackValue(int index, int depth) {
  LuaState::Of(state_).Charge(state_, 8);
  switch (lua_type(state_, index)) {
    case LUA_TSTRING: {
      size_t size = 0;
      const char* const text = lua_tolstring(state_, index, &size);
      if (size > 31 && size <= UINT8_MAX) {
        Put(0xd9, static_cast<uint8_t>(size));
      } else {
        PutSize(size, 31, 0xa0, 0xda);
      }
      bytes_.append(text, size);
      return;
    }
    case LUA_TBOOLEAN:
      bytes_ += static_cast<char>(lua_toboolean(state_, index) != 0 ? 0xc3 : 0xc2);
      return;
    case LUA_TNUMBER:
      return PutNumber(lua_tonumber(state_, index));
    case LUA_TTABLE:
      if (depth < kPackedMax) return PackTable(index, depth);
      [[fallthrough]];
    default:
      bytes_ += static_cast<char>(0xc0);
  }
}

int Pack(lua_State* state) {
  const int values = lua_gettop(state);
  if (values == 0) return luaL_argerror(state, 0, "MessagePack pack needs input.");
  Packer packer(state);
  for (int i = 1; i <= values; ++i) packer.PackValue(i, 0);
  packer.PushBytes();
  return 1;
}

class Unpacker {
 public:
  Unpacker(lua_State* state, std::string_view bytes) : state_(state), bytes_(bytes) {}

  bool done() const { return bytes_.empty(); }
  size_t bytes_left() const { return bytes_.size(); }
  void PushValue(int depth);

 private:
  std::string_view Take(size_t size) {
    if (size > bytes_.size()) luaL_error(state_, "Missing bytes in input.");
    LuaState::Of(state_).Charge(state_, size / LuaState::kBytesEach);
    const std::string_view taken = bytes_.substr(0, size);
    bytes_.remove_prefix(size);
    return taken;
  }
  template <typename T>
  T TakeNumber() {
    return static_cast<T>(FromBigEndian(Take(sizeof(T))));
  }
  template <typename T>
  void PushNumber() {
    lua_pushnumber(state_, static_cast<lua_Number>(TakeNumber<T>()));
  }
  void PushText(size_t size) {
    const std::string_view text = Take(size);
    lua_pushlstring(state_, text.data(), text.size());
  }
  void PushArray(size_t size, int depth);
  void PushMap(size_t size, int depth);

  lua_State* const state_;
  std::string_view bytes_;
};

void Unpacker::PushArray(size_t size, int depth) {
  lua_newtable(state_);
  for (size_t i = 1; i <= size; ++i) {
    PushValue(depth + 1);
    lua_rawseti(state_, -2, static_cast<int>(i));
  }
}

void Unpacker::PushMap(size_t size, int depth) {
  lua_newtable(state_);
  for (size_t i = 0; i < size; ++i) {
    PushValue(depth + 1);
    PushValue(depth + 1);
    if (lua_isnil(state_, -2)) luaL_error(state_, "Bad data format in input.");
    lua_rawset(state_, -3);
  }
}

void Unpacker::PushValue(int depth) {
  LuaState::Of(state_).Charge(state_, 8);
  luaL_checkstack(state_, 4, "too many values");
  if (depth > kUnpackedMax) LuaState::Of(state_).Exceed(state_, "the value is nested too deeply");
  const auto code = TakeNumber<uint8_t>();
  if (code < 0x80) return lua_pushinteger(state_, code);
  if (code < 0x90) return PushMap(code & 15, depth);
  if (code < 0xa0) return PushArray(code & 15, depth);
  if (code < 0xc0) return PushText(code & 31);
  if (code >= 0xe0) return lua_pushinteger(state_, static_cast<int8_t>(code));
  switch (code) {
    case 0xc0:
      return lua_pushnil(state_);
    case 0xc2:
    case 0xc3:
      return lua_pushboolean(state_, code & 1);
    case 0xc4:
    case 0xd9:
      return PushText(TakeNumber<uint8_t>());
    case 0xc5:
    case 0xda:
      return PushText(TakeNumber<uint16_t>());
    case 0xc6:
    case 0xdb:
      return PushText(TakeNumber<uint32_t>());
    case 0xca:
      return lua_pushnumber(state_, std::bit_cast<float>(TakeNumber<uint32_t>()));
    case 0xcb:
      return lua_pushnumber(state_, std::bit_cast<double>(TakeNumber<uint64_t>()));
    case 0xcc:
      return PushNumber<uint8_t>();
    case 0xcd:
      return PushNumber<uint16_t>();
    case 0xce:
      return PushNumber<uint32_t>();
    case 0xcf:
      return PushNumber<uint64_t>();
    case 0xd0:
      return PushNumber<int8_t>();
    case 0xd1:
      return PushNumber<int16_t>();
    case 0xd2:
      return PushNumber<int32_t>();
    case 0xd3:
      return PushNumber<int64_t>();
    case 0xdc:
      return PushArray(TakeNumber<uint16_t>(), depth);
    case 0xdd:
      return PushArray(TakeNumber<uint32_t>(), depth);
    case 0xde:
      return PushMap(TakeNumber<uint16_t>(), depth);
    case 0xdf:
      return PushMap(TakeNumber<uint32_t>(), depth);
    default:
      luaL_error(state_, "Bad data format in input.");
  }
}

// Implements cmsgpack.unpack. The input may hold several values in a row.
int Unpack(lua_State* state) {
  size_t size = 0;
  const char* const bytes = luaL_checklstring(state, 1, &size);
  Unpacker unpacker(state, {bytes, size});
  int values = 0;
  for (; !unpacker.done(); ++values) unpacker.PushValue(0);
  return values;
}

// Unpacks up to `limit` values, from the offset in the argument `offset_index` on. Returns the
// offset of the next value, or -1 at the end of the input, and then the values.
int UnpackSome(lua_State* state, lua_Integer limit, int offset_index) {
  size_t size = 0;
  const char* const bytes = luaL_checklstring(state, 1, &size);
  const auto offset = static_cast<size_t>(luaL_optinteger(state, offset_index, 0));
  luaL_argcheck(state, offset <= size, offset_index, "the offset is outside of the input");
  luaL_argcheck(state, limit >= 0, 2, "the limit is negative");
  Unpacker unpacker(state, {bytes + offset, size - offset});
  int values = 0;
  for (; values < limit && !unpacker.done(); ++values) unpacker.PushValue(0);
  lua_pushinteger(state,
                  unpacker.done() ? -1 : static_cast<lua_Integer>(size - unpacker.bytes_left()));
  lua_insert(state, -values - 1);
  return values + 1;
}

int UnpackOne(lua_State* state) { return UnpackSome(state, 1, 2); }
int UnpackLimit(lua_State* state) { return UnpackSome(state, luaL_checkinteger(state, 2), 3); }

constexpr luaL_Reg kMsgpackFunctions[] = {{"pack", Pack},
                                          {"unpack", Unpack},
                                          {"unpack_one", UnpackOne},
                                          {"unpack_limit", UnpackLimit},
                                          {nullptr, nullptr}};

}  // namespace

void OpenMsgpack(lua_State* state) {
  luaL_register(state, "cmsgpack", kMsgpackFunctions);
  lua_pop(state, 1);
}

}  // namespace paxosstore::model
