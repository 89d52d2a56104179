// A sandboxed Lua interpreter for one run of a script, with limits on time and memory.
//
// Time is measured in units of work, so that a run is deterministic. An instruction costs one unit.
// Library functions and the allocator are charged about as many units as instructions would take
// the same time.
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

  // The maximum units of work (about one per Lua instruction) for one script run. It corresponds to
  // about a quarter of a second.
  static constexpr uint64_t kWorkMax = 50'000'000;
  // Copying or comparing this many bytes costs one unit of work, the same as one Lua instruction.
  static constexpr size_t kBytesEach = 16;
  // The units of work charged for raising and catching a Lua error.
  static constexpr uint64_t kErrorWork = 500;
  // Instructions are counted in batches of this size. It is small, as a single instruction can take
  // long.
  static constexpr int kInstructionsEach = 1000;

  // Returns the LuaState that owns `state`, which may be a coroutine.
  static LuaState& Of(lua_State* state) {
    void* self = nullptr;
    lua_getallocf(state, &self);
    return *static_cast<LuaState*>(self);
  }
  // Adds `work` units (about one per Lua instruction) to the script's total. Raises a Lua error if
  // the total exceeds the work limit, or if KeepWorking (core/base/slices.h) says to stop.
  void Charge(lua_State* state, uint64_t work) {
    work_ += work;
    if (work_ > check_at_) Check(state);
  }
  // Adds `work` units to the script's total without declaring a cost, because that work is not
  // done.
  void Forfeit(uint64_t work) {
    work_ += work;
    spent_work_ += work;
  }
  // Declares the cost (core/base/cost.h) of the work since the last call.
  void SpendWork();
  bool exhausted() const { return work_ > kWorkMax; }
  // Records that the script has exceeded a limit other than the work limit, and raises a Lua error
  // with `text`, which must be a string literal.
  void Exceed(lua_State* state, const char* text) {
    exceeded_ = text;
    luaL_error(state, "%s", text);
  }
  // Returns the error text of a limit that the script has exceeded, even if it caught the error.
  // Returns null if there is none.
  const char* exceeded() const { return exhausted() ? "the script takes too long" : exceeded_; }

 private:
  void Check(lua_State* state);
  [[noreturn]] static void Stop(lua_State* state);
  static void* Allocate(void* self, void* block, size_t old_size, size_t new_size);
  static void Count(lua_State* state, lua_Debug*);

  size_t bytes_ = 0;
  uint64_t work_ = 0;
  uint64_t spent_work_ = 0;  // The part of `work_` whose cost has been declared.
  uint64_t check_at_ = 0;    // Charge calls Check when `work_` exceeds this.
  const char* exceeded_ = nullptr;
  lua_State* state_;
};

// Makes it an error to create a global variable or to read an undefined one.
void CloseGlobals(lua_State* state);

// Like luaL_loadbuffer, but rejects compiled chunks, because they can read and write any memory.
int LoadText(lua_State* state, std::string_view text, const char* name);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_STATE_H_
