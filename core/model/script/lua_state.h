// A Lua interpreter for one run, with bounds, and without a way out of it.
//
// Its time is bounded by work, so that a run can be repeated: an instruction is one, and what
// functions and the allocator do is counted in about as many instructions as take equally long.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_STATE_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_STATE_H_

#include <cstddef>
#include <cstdint>
#include <lua5.1/lua.hpp>
#include <string_view>

namespace paxosstore::model {

class LuaState {
 public:
  LuaState();
  ~LuaState() { lua_close(state_); }
  LuaState(const LuaState&) = delete;
  LuaState& operator=(const LuaState&) = delete;

  lua_State* get() const { return state_; }

  static constexpr size_t kBytesEach = 16;     // copied or compared for one work
  static constexpr uint64_t kErrorWork = 500;  // to raise and catch one
  // Instructions are counted in lots of so many. Few, as each of them can take long.
  static constexpr int kInstructionsEach = 1000;

  // That of `state` or of the one it is a coroutine of.
  static LuaState& Of(lua_State* state) {
    void* self = nullptr;
    lua_getallocf(state, &self);
    return *static_cast<LuaState*>(self);
  }
  // Counts work, and stops the script if it has done too much.
  void Charge(lua_State* state, uint64_t work) {
    work_ += work;
    if (exhausted()) Stop(state);
  }
  bool exhausted() const { return work_ > kWorkMax; }
  // Raises an error for another limit than that of work. `text` must be a literal.
  void Exceed(lua_State* state, const char* text) {
    exceeded_ = text;
    luaL_error(state, "%s", text);
  }
  // Returns the error text of a limit that the script has exceeded, even if it caught the error.
  // Returns null if there is none.
  const char* exceeded() const { return exhausted() ? "the script takes too long" : exceeded_; }

 private:
  // About a quarter of a second.
  static constexpr uint64_t kWorkMax = 50'000'000;

  [[noreturn]] static void Stop(lua_State* state);
  static void* Allocate(void* self, void* block, size_t old_size, size_t new_size);
  static void Count(lua_State* state, lua_Debug*);

  size_t bytes_ = 0;
  uint64_t work_ = 0;
  const char* exceeded_ = nullptr;
  lua_State* state_;
};

// From now on nobody may make a global, or ask for one that is not there.
void CloseGlobals(lua_State* state);

// As luaL_loadbuffer, but without compiled chunks: they can read and write any memory.
int LoadText(lua_State* state, std::string_view text, const char* name);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_STATE_H_
