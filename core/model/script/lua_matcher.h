// Matches Lua 5.1's patterns: with the same results and errors as Lua's own matcher, but without
// recursion, and every step counts toward the script's work limit.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_MATCHER_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_MATCHER_H_

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "absl/container/inlined_vector.h"
#include "core/model/script/lua_allocator.h"
#include "core/model/script/lua_state.h"

namespace paxosstore::model {

class LuaMatcher {
 public:
  // Creates a matcher of the Lua pattern `pattern` against `subject`. REQUIRES: `pattern` is
  // zero-terminated (it ends at its first zero byte); `subject` and `pattern` outlive this object.
  LuaMatcher(lua_State* state, std::string_view subject, const char* pattern)
      : state_(state),
        bounds_(LuaState::Of(state)),
        begin_(subject.data()),
        end_(begin_ + subject.size()),
        pattern_(pattern),
        choices_(LuaAllocator<Choice>(state)) {}

  // Returns the end of the match that begins at `from`, or null if there is none.
  const char* Match(const char* from);

  // Returns the number of captures in the last match.
  int captures() const { return count_; }
  // Pushes capture number `index` of the last match, which was [from, to), onto the Lua stack.
  void PushCapture(int index, const char* from, const char* to);
  // Pushes all captures, or the whole match if the pattern has none. Returns the number of values
  // pushed.
  int PushCaptures(const char* from, const char* to);

 private:
  static constexpr int kCapturesMax = 32;

  struct Capture {
    const char* from;
    ptrdiff_t size;
  };
  static constexpr ptrdiff_t kPosition = -1;  // the Capture::size of a position capture, "()"

  // A backtracking point: where to resume if the rest of the pattern after a quantified item does
  // not match.
  struct Choice {
    const char* item;   // the lazy item to extend by one character; null for a greedy item
    const char* rest;   // the rest of the pattern after the quantified item
    const char* at;     // the position in the subject at which to resume
    const char* least;  // the earliest subject position a greedy item may backtrack to
    int count;          // the number of captures (count_) to restore on backtracking
    uint32_t open;      // the unclosed captures (open_) to restore on backtracking
  };

  [[noreturn]] void Fail(const char* text) const;
  void ChargeSet(ptrdiff_t size) const;
  const char* EndOfItem(const char* item) const;
  bool Fits(const char* at, const char* item, const char* item_end) const;
  // Each of these matches one pattern item and advances in the subject and the pattern. They return
  // false if the item does not match.
  bool Step();
  bool StepBalanced();
  bool StepFrontier();
  bool StepBack();
  bool StepCharacter();
  void Open(bool position);
  void Close();
  void Choose(const char* item, const char* least);
  bool TakeChoice();

  lua_State* const state_;
  LuaState& bounds_;
  const char* const begin_;
  const char* const end_;
  const char* const pattern_;
  absl::InlinedVector<Choice, 4, LuaAllocator<Choice>> choices_;
  Capture all_[kCapturesMax];
  int count_ = 0;
  uint32_t open_ = 0;  // a bit for each capture that is not closed yet
  const char* at_ = nullptr;
  const char* next_ = nullptr;  // the current position in the pattern
};

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_LUA_MATCHER_H_
