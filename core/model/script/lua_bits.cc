// The library `bit` of scripts: operations on numbers of 32 bits.
#include <bit>
#include <cmath>
#include <cstdint>
#include <cstdio>

#include "core/model/script/lua_library.h"

namespace paxosstore::model {
namespace {

uint32_t NumberAt(lua_State* state, int index) {
  constexpr lua_Number kRange = 4294967296.0;
  const lua_Number number = std::fmod(std::trunc(luaL_checknumber(state, index)), kRange);
  return static_cast<uint32_t>(static_cast<int64_t>(number));
}

int Answer(lua_State* state, uint32_t bits) {
  lua_pushnumber(state, static_cast<int32_t>(bits));
  return 1;
}

template <uint32_t (*kOperation)(uint32_t, uint32_t)>
int Fold(lua_State* state) {
  uint32_t result = NumberAt(state, 1);
  for (int i = 2; i <= lua_gettop(state); ++i) result = kOperation(result, NumberAt(state, i));
  return Answer(state, result);
}

// The second argument is the number of bits to shift or rotate by.
template <uint32_t (*kOperation)(uint32_t, int)>
int Shift(lua_State* state) {
  return Answer(state, kOperation(NumberAt(state, 1), static_cast<int>(NumberAt(state, 2) & 31)));
}

uint32_t And(uint32_t a, uint32_t b) { return a & b; }
uint32_t Or(uint32_t a, uint32_t b) { return a | b; }
uint32_t Xor(uint32_t a, uint32_t b) { return a ^ b; }
uint32_t Left(uint32_t a, int n) { return a << n; }
uint32_t Right(uint32_t a, int n) { return a >> n; }
uint32_t RightSigned(uint32_t a, int n) {
  return static_cast<uint32_t>(static_cast<int32_t>(a) >> n);
}
uint32_t RotateLeft(uint32_t a, int n) { return std::rotl(a, n); }
uint32_t RotateRight(uint32_t a, int n) { return std::rotr(a, n); }

int Not(lua_State* state) { return Answer(state, ~NumberAt(state, 1)); }
int ToBit(lua_State* state) { return Answer(state, NumberAt(state, 1)); }
int Swap(lua_State* state) { return Answer(state, __builtin_bswap32(NumberAt(state, 1))); }

int ToHex(lua_State* state) {
  const int digits = lua_isnoneornil(state, 2) ? 8 : static_cast<int>(luaL_checkinteger(state, 2));
  const bool upper = digits < 0;
  const int count = std::abs(std::clamp(digits, -8, 8));
  char text[16];
  std::snprintf(text, sizeof(text), upper ? "%08X" : "%08x", NumberAt(state, 1));
  lua_pushlstring(state, text + 8 - count, static_cast<size_t>(count));
  return 1;
}

constexpr luaL_Reg kBitFunctions[] = {{"band", Fold<And>},
                                      {"bor", Fold<Or>},
                                      {"bxor", Fold<Xor>},
                                      {"bnot", Not},
                                      {"lshift", Shift<Left>},
                                      {"rshift", Shift<Right>},
                                      {"arshift", Shift<RightSigned>},
                                      {"rol", Shift<RotateLeft>},
                                      {"ror", Shift<RotateRight>},
                                      {"bswap", Swap},
                                      {"tobit", ToBit},
                                      {"tohex", ToHex},
                                      {nullptr, nullptr}};

}  // namespace

void OpenBits(lua_State* state) {
  luaL_register(state, "bit", kBitFunctions);
  lua_pop(state, 1);
}

}  // namespace paxosstore::model
