// An allocator that lets C++ containers allocate from a script's limited memory.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_ALLOCATOR_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_ALLOCATOR_H_

#include <cstddef>
#include <lua5.1/lua.hpp>

namespace paxosstore::model {

template <typename T>
class LuaAllocator {
 public:
  using value_type = T;

  explicit LuaAllocator(lua_State* state) : state_(state) {}
  template <typename U>
  explicit LuaAllocator(const LuaAllocator<U>& other) : state_(other.state()) {}

  // Allocates room for `count` objects from the script's memory. Raises a Lua error if that runs
  // out.
  T* allocate(size_t count) {
    void* const block = Resize(nullptr, 0, count * sizeof(T));
    if (block == nullptr) luaL_error(state_, "not enough memory");
    return static_cast<T*>(block);
  }
  void deallocate(T* block, size_t count) { Resize(block, count * sizeof(T), 0); }

  lua_State* state() const { return state_; }
  friend bool operator==(const LuaAllocator&, const LuaAllocator&) = default;

 private:
  void* Resize(void* block, size_t old_size, size_t new_size) {
    void* self = nullptr;
    const lua_Alloc resize = lua_getallocf(state_, &self);
    return resize(self, block, old_size, new_size);
  }

  lua_State* state_;
};

using LuaText = std::basic_string<char, std::char_traits<char>, LuaAllocator<char>>;

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_ALLOCATOR_H_
