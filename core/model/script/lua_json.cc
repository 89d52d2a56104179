// The library `cjson` of scripts, with bounds for the depth and size of what it reads and writes.
#include <algorithm>
#include <cstddef>

#include "absl/cleanup/cleanup.h"
#include "core/model/script/lua_library.h"
#include "core/model/script/lua_state.h"
#include "core/model/script/lua_values.h"
#include "core/model/script/lua_wrapped.h"

extern "C" {
#include <lua5.1/lua-cjson.h>
}

// `decode` allocates a buffer as long as its input, and leaks it if the script runs out of memory
// or time during the call. So the linker redirects the library's calls of strbuf_new and
// strbuf_free to the wrappers below, which track the buffer.
namespace {
thread_local void* decoding_buffer = nullptr;
}  // namespace

// NOLINTBEGIN: the linker prescribes these names.
extern "C" {
void* __real_strbuf_new(int bytes);
void __real_strbuf_free(void* buffer);
void* __wrap_strbuf_new(int bytes) { return decoding_buffer = __real_strbuf_new(bytes); }
void __wrap_strbuf_free(void* buffer) {
  if (buffer == decoding_buffer) decoding_buffer = nullptr;
  __real_strbuf_free(buffer);
}
}
// NOLINTEND

namespace paxosstore::model {
namespace {

// The maximum nesting depth, which is also cjson's default.
constexpr int kNestedMax = 1000;
// The limit on the output of `encode`, whose buffer does not count toward the script's memory. A
// longer result would not fit into that memory anyway.
constexpr lua_Number kBytesMax = 256 << 20;
// Limits on sparse arrays, whose holes are encoded as nulls.
constexpr int kSparseRatioMax = 10;
constexpr int kSparseSafeMax = 1000;

// Adds to `bytes` an upper bound on the encoded size of the value on top of the stack.
void Measure(lua_State* state, int depth, lua_Number& bytes) {
  bytes += 32;
  const size_t size = BytesAt(state, -1);
  bytes += 6 * static_cast<lua_Number>(size);
  LuaState::Of(state).Charge(state, 20 + size);
  if (bytes > kBytesMax) LuaState::Of(state).Exceed(state, "not enough memory");
  if (!lua_istable(state, -1) || depth > kNestedMax) return;
  luaL_checkstack(state, 3, "the value is nested too deeply");
  lua_Number greatest = 0;
  lua_Number items = 0;
  for (lua_pushnil(state); lua_next(state, -2) != 0; lua_pop(state, 1)) {
    ++items;
    Measure(state, depth + 1, bytes);
    if (lua_type(state, -2) == LUA_TNUMBER) {
      greatest = std::max(greatest, lua_tonumber(state, -2));
    } else {
      bytes += 6 * static_cast<lua_Number>(BytesAt(state, -2));
      LuaState::Of(state).Charge(state, BytesAt(state, -2));
    }
  }
  bytes += 5 * std::min(greatest, kSparseRatioMax * items + kSparseSafeMax);
}

void BeforeEncode(lua_State* state) {
  lua_Number bytes = 0;
  if (lua_gettop(state) == 1) Measure(state, 0, bytes);
}

void BeforeDecode(lua_State* state) { LuaState::Of(state).Charge(state, BytesAt(state, 1)); }

int Decode(lua_State* state) {
  const absl::Cleanup free_buffer = [] {
    if (decoding_buffer != nullptr) __wrap_strbuf_free(decoding_buffer);
  };
  return Wrapped<BeforeDecode>(state);
}

// Ignores the arguments, so that `encode` always keeps its buffer. A buffer for a single call could
// leak like that of `decode`.
void BeforeKeep(lua_State* state) { lua_settop(state, 0); }

void CheckRange(lua_State* state, int index, int least, int most) {
  if (lua_isnoneornil(state, index)) return;
  const lua_Integer value = luaL_checkinteger(state, index);
  if (value >= least && value <= most) return;
  luaL_argerror(state, index,
                lua_pushfstring(state, "expected integer between %d and %d", least, most));
}

void BeforeDepth(lua_State* state) { CheckRange(state, 1, 1, kNestedMax); }

void BeforeSparse(lua_State* state) {
  CheckRange(state, 2, 1, kSparseRatioMax);
  CheckRange(state, 3, 0, kSparseSafeMax);
}

}  // namespace

void OpenJson(lua_State* state) {
  lua_pushcfunction(state, luaopen_cjson);
  lua_call(state, 0, 1);
  Wrap(state, "encode", Wrapped<BeforeEncode>);
  Wrap(state, "decode", Decode);
  Wrap(state, "encode_keep_buffer", Wrapped<BeforeKeep>);
  Wrap(state, "encode_max_depth", Wrapped<BeforeDepth>);
  Wrap(state, "decode_max_depth", Wrapped<BeforeDepth>);
  Wrap(state, "encode_sparse_array", Wrapped<BeforeSparse>);
  lua_pushnil(state);  // an instance from cjson.new would have no limits
  lua_setfield(state, -2, "new");
  lua_setglobal(state, "cjson");
}

}  // namespace paxosstore::model
