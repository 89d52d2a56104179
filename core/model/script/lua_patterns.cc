// Replacements for Lua's string.find, match, gmatch and gsub that count toward the script's work
// limit. Lua's own versions can run for an unbounded time.
#include <algorithm>
#include <bit>
#include <cctype>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <string_view>

#include "absl/container/inlined_vector.h"
#include "absl/strings/ascii.h"
#include "core/model/script/lua_allocator.h"
#include "core/model/script/lua_library.h"
#include "core/model/script/lua_state.h"

namespace paxosstore::model {
namespace {

// Matches Lua 5.1's patterns: with the same results and errors as Lua's own matcher, but without
// recursion, and every step counts toward the script's work limit.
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

int Code(char c) { return static_cast<unsigned char>(c); }

// Returns whether `c` is in a class such as %a or %d. An upper-case `name` (%A) negates the class.
bool InClass(char c, char name) {
  const auto code = static_cast<unsigned char>(c);
  bool in = false;
  switch (name | 0x20) {
    case 'a':
      in = absl::ascii_isalpha(code);
      break;
    case 'c':
      in = absl::ascii_iscntrl(code);
      break;
    case 'd':
      in = absl::ascii_isdigit(code);
      break;
    case 'l':
      in = absl::ascii_islower(code);
      break;
    case 'p':
      in = absl::ascii_ispunct(code);
      break;
    case 's':
      in = absl::ascii_isspace(code);
      break;
    case 'u':
      in = absl::ascii_isupper(code);
      break;
    case 'w':
      in = absl::ascii_isalnum(code);
      break;
    case 'x':
      in = absl::ascii_isxdigit(code);
      break;
    case 'z':
      in = code == 0;
      break;
    default:
      return name == c;
  }
  return in != (name < 'a');
}

// Returns whether `c` is in the [set] that begins at `set`. `last` points to its closing bracket.
bool InSet(char c, const char* set, const char* last) {
  const char* at = set + 1;
  const bool in = *at != '^';
  if (!in) ++at;
  while (at < last) {
    if (*at == '%') {
      if (InClass(c, at[1])) return in;
      at += 2;
    } else if (at[1] == '-' && at + 2 < last) {
      if (Code(at[0]) <= Code(c) && Code(c) <= Code(at[2])) return in;
      at += 3;
    } else if (*at++ == c) {
      return in;
    }
  }
  return !in;
}

void LuaMatcher::Fail(const char* text) const {
  luaL_error(state_, "%s", text);
  __builtin_unreachable();
}

void LuaMatcher::ChargeSet(ptrdiff_t size) const {
  bounds_.Charge(state_, static_cast<size_t>(size) / 4);
}

const char* LuaMatcher::EndOfItem(const char* item) const {
  const char first = *item++;
  if (first == '%') {
    if (*item == '\0') Fail("malformed pattern (ends with '%')");
    return item + 1;
  }
  if (first != '[') return item;
  const char* const set = item;
  if (*item == '^') ++item;
  do {  // a closing bracket at the beginning is a member of the set
    if (*item == '\0') Fail("malformed pattern (missing ']')");
    if (*item++ == '%' && *item != '\0') ++item;
  } while (*item != ']');
  ChargeSet(item - set);
  return item + 1;
}

bool LuaMatcher::Fits(const char* at, const char* item, const char* item_end) const {
  if (at >= end_) return false;
  switch (*item) {
    case '.':
      return true;
    case '%':
      return InClass(*at, item[1]);
    case '[':
      ChargeSet(item_end - item);
      return InSet(*at, item, item_end - 1);
    default:
      return *item == *at;
  }
}

void LuaMatcher::Open(bool position) {
  if (count_ >= kCapturesMax) Fail("too many captures");
  if (!position) open_ |= uint32_t{1} << count_;
  all_[count_++] = {at_, position ? kPosition : 0};
}

void LuaMatcher::Close() {
  if (open_ == 0) Fail("invalid pattern capture");
  const int last = std::bit_width(open_) - 1;
  open_ &= ~(uint32_t{1} << last);
  all_[last].size = at_ - all_[last].from;
}

void LuaMatcher::Choose(const char* item, const char* least) {
  choices_.push_back({item, next_, at_, least, count_, open_});
}

// Backtracks to the most recent choice that has an alternative left. Patterns have no loops, so the
// captures before that choice are unchanged, except that some may have been closed since.
bool LuaMatcher::TakeChoice() {
  while (!choices_.empty()) {
    Choice& choice = choices_.back();
    const bool more = choice.item == nullptr ? choice.at > choice.least
                                             : Fits(choice.at, choice.item, choice.rest - 1);
    if (!more) {
      choices_.pop_back();
      continue;
    }
    choice.at += choice.item == nullptr ? -1 : 1;
    at_ = choice.at;
    next_ = choice.rest;
    count_ = choice.count;
    open_ = choice.open;
    return true;
  }
  return false;
}

bool LuaMatcher::StepBalanced() {
  const char open = next_[2];
  const char close = open == '\0' ? '\0' : next_[3];
  if (close == '\0') Fail("unbalanced pattern");
  if (at_ >= end_ || *at_ != open) return false;
  next_ += 4;
  int depth = 1;
  while (++at_ < end_) {
    bounds_.Charge(state_, 1);
    if (*at_ == close) {
      if (--depth == 0) return ++at_, true;
    } else if (*at_ == open) {
      ++depth;
    }
  }
  return false;
}

bool LuaMatcher::StepFrontier() {
  const char* const set = next_ + 2;
  if (*set != '[') Fail("missing '[' after '%f' in pattern");
  next_ = EndOfItem(set);
  const char before = at_ == begin_ ? '\0' : at_[-1];
  const char after = at_ == end_ ? '\0' : *at_;
  return !InSet(before, set, next_ - 1) && InSet(after, set, next_ - 1);
}

bool LuaMatcher::StepBack() {
  const int index = next_[1] - '1';
  if (index < 0 || index >= count_ || (open_ >> index & 1) != 0) {
    Fail("invalid capture index");
  }
  const Capture& capture = all_[index];
  if (capture.size == kPosition || end_ - at_ < capture.size) return false;
  const size_t size = static_cast<size_t>(capture.size);
  bounds_.Charge(state_, size / LuaState::kBytesEach);
  if (std::memcmp(capture.from, at_, size) != 0) return false;
  at_ += size;
  next_ += 2;
  return true;
}

bool LuaMatcher::StepCharacter() {
  const char* const item = next_;
  const char* const item_end = EndOfItem(item);
  const char suffix = *item_end;
  next_ = item_end + 1;
  if (suffix == '-') {
    Choose(item, nullptr);
    return true;
  }
  const char* const from = at_;
  const bool fits = Fits(at_, item, item_end);
  if (fits) ++at_;
  if (suffix == '*' || suffix == '+') {
    if (suffix == '+' && !fits) return false;
    while (fits && Fits(at_, item, item_end)) ++at_;
    bounds_.Charge(state_, static_cast<size_t>(at_ - from));
    const char* const least = suffix == '+' ? from + 1 : from;
    if (at_ > least) Choose(nullptr, least);
    return true;
  }
  if (suffix == '?') {
    if (fits) Choose(nullptr, from);
    return true;
  }
  next_ = item_end;
  return fits;
}

bool LuaMatcher::Step() {
  bounds_.Charge(state_, 3);
  switch (*next_) {
    case '(': {
      const bool position = next_[1] == ')';
      next_ += position ? 2 : 1;
      Open(position);
      return true;
    }
    case ')':
      ++next_;
      Close();
      return true;
    case '$':
      if (next_[1] != '\0') break;
      ++next_;
      return at_ == end_;
    case '%':
      if (next_[1] == 'b') return StepBalanced();
      if (next_[1] == 'f') return StepFrontier();
      if (absl::ascii_isdigit(static_cast<unsigned char>(next_[1]))) return StepBack();
      break;
    default:
      break;
  }
  return StepCharacter();
}

const char* LuaMatcher::Match(const char* from) {
  at_ = from;
  next_ = pattern_;
  count_ = 0;
  open_ = 0;
  choices_.clear();
  bounds_.Charge(state_, 1);
  while (*next_ != '\0') {
    if (!Step() && !TakeChoice()) return nullptr;
  }
  return at_;
}

void LuaMatcher::PushCapture(int index, const char* from, const char* to) {
  if (index == 0 && count_ == 0) {
    lua_pushlstring(state_, from, static_cast<size_t>(to - from));
    return;
  }
  if (index < 0 || index >= count_) Fail("invalid capture index");
  const Capture& capture = all_[index];
  if ((open_ >> index & 1) != 0) Fail("unfinished capture");
  if (capture.size == kPosition) {
    lua_pushinteger(state_, capture.from - begin_ + 1);
  } else {
    lua_pushlstring(state_, capture.from, static_cast<size_t>(capture.size));
  }
}

int LuaMatcher::PushCaptures(const char* from, const char* to) {
  const int count = count_ == 0 ? 1 : count_;
  luaL_checkstack(state_, count, "too many captures");
  for (int i = 0; i < count; ++i) PushCapture(i, from, to);
  return count;
}

// Returns the string argument at `index`. It is zero-terminated.
std::string_view StringAt(lua_State* state, int index) {
  size_t size = 0;
  const char* const bytes = luaL_checklstring(state, index, &size);
  return {bytes, size};
}

// Skips a leading ^ and returns whether there was one. In gmatch, ^ is not an anchor.
bool SkipAnchor(const char*& pattern) {
  if (*pattern != '^') return false;
  ++pattern;
  return true;
}

int FindPlain(lua_State* state, std::string_view subject, size_t from, std::string_view text) {
  const char* const begin = subject.data() + from;
  const void* const found = memmem(begin, subject.size() - from, text.data(), text.size());
  const size_t start = found == nullptr
                           ? subject.size()
                           : static_cast<size_t>(static_cast<const char*>(found) - subject.data());
  LuaState::Of(state).Charge(state, (start - from + text.size()) / LuaState::kBytesEach);
  if (found == nullptr) {
    lua_pushnil(state);
    return 1;
  }
  lua_pushinteger(state, static_cast<lua_Integer>(start + 1));
  lua_pushinteger(state, static_cast<lua_Integer>(start + text.size()));
  return 2;
}

template <bool kWithPlace>
int Find(lua_State* state) {
  const std::string_view subject = StringAt(state, 1);
  const std::string_view text = StringAt(state, 2);
  const lua_Integer size = static_cast<lua_Integer>(subject.size());
  const lua_Integer first = luaL_optinteger(state, 3, 1);
  const lua_Integer from = std::clamp<lua_Integer>(first < 0 ? first + size : first - 1, 0, size);
  const char* pattern = text.data();
  LuaState::Of(state).Charge(state, text.size() / LuaState::kBytesEach);
  if (kWithPlace &&
      (lua_toboolean(state, 4) != 0 || std::strpbrk(pattern, "^$*+?.([%-") == nullptr)) {
    return FindPlain(state, subject, static_cast<size_t>(from), text);
  }
  const bool anchored = SkipAnchor(pattern);
  LuaMatcher matcher(state, subject, pattern);
  const char* const end = subject.data() + subject.size();
  for (const char* at = subject.data() + from; at <= end; ++at) {
    if (const char* const to = matcher.Match(at)) {
      if (!kWithPlace) return matcher.PushCaptures(at, to);
      lua_pushinteger(state, at - subject.data() + 1);
      lua_pushinteger(state, to - subject.data());
      return 2 + (matcher.captures() == 0 ? 0 : matcher.PushCaptures(at, to));
    }
    if (anchored) break;
  }
  lua_pushnil(state);
  return 1;
}

// The iterator of gmatch. Its upvalues are the subject, the pattern and the offset at which to
// resume.
int NextMatch(lua_State* state) {
  size_t size = 0;
  const char* const begin = lua_tolstring(state, lua_upvalueindex(1), &size);
  LuaMatcher matcher(state, {begin, size}, lua_tostring(state, lua_upvalueindex(2)));
  for (const char* at = begin + lua_tointeger(state, lua_upvalueindex(3)); at <= begin + size;
       ++at) {
    const char* const to = matcher.Match(at);
    if (to == nullptr) continue;
    lua_pushinteger(state, to - begin + (to == at ? 1 : 0));
    lua_replace(state, lua_upvalueindex(3));
    return matcher.PushCaptures(at, to);
  }
  return 0;
}

int MatchAll(lua_State* state) {
  StringAt(state, 1);
  StringAt(state, 2);
  lua_settop(state, 2);
  lua_pushinteger(state, 0);
  lua_pushcclosure(state, NextMatch, 3);
  return 1;
}

void AppendTop(lua_State* state, LuaText& result) {
  size_t size = 0;
  const char* const bytes = lua_tolstring(state, -1, &size);
  result.append(bytes, size);
  lua_pop(state, 1);
}

// Appends gsub's replacement string, in which %0 is the match, %1 the first capture, and so on.
void AppendText(lua_State* state, LuaMatcher& matcher, const char* from, const char* to,
                LuaText& result) {
  const std::string_view text = StringAt(state, 3);
  LuaState::Of(state).Charge(state, text.size() / 4);
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      result += text[i];
      continue;
    }
    const char c = text.data()[++i];  // a trailing % yields the zero byte, as in Lua
    if (std::isdigit(static_cast<unsigned char>(c)) == 0) {
      result += c;
    } else if (c == '0') {
      result.append(from, to);
    } else {
      matcher.PushCapture(c - '1', from, to);
      AppendTop(state, result);
    }
  }
}

void AppendReplacement(lua_State* state, LuaMatcher& matcher, const char* from, const char* to,
                       LuaText& result) {
  if (lua_isstring(state, 3) != 0) return AppendText(state, matcher, from, to, result);
  if (lua_istable(state, 3)) {
    matcher.PushCapture(0, from, to);
    lua_gettable(state, 3);
  } else {
    lua_pushvalue(state, 3);
    lua_call(state, matcher.PushCaptures(from, to), 1);
  }
  if (lua_toboolean(state, -1) == 0) {
    result.append(from, to);
    lua_pop(state, 1);
    return;
  }
  if (lua_isstring(state, -1) == 0) {
    luaL_error(state, "invalid replacement value (a %s)", luaL_typename(state, -1));
  }
  AppendTop(state, result);
}

int Replace(lua_State* state) {
  const std::string_view subject = StringAt(state, 1);
  const char* pattern = StringAt(state, 2).data();
  const int type = lua_type(state, 3);
  const int most = luaL_optint(state, 4, static_cast<int>(subject.size() + 1));
  const bool anchored = SkipAnchor(pattern);
  luaL_argcheck(
      state,
      type == LUA_TNUMBER || type == LUA_TSTRING || type == LUA_TFUNCTION || type == LUA_TTABLE, 3,
      "string/function/table expected");
  // The matcher is on the heap, because a replacement function can call gsub recursively.
  const auto matcher = std::make_unique<LuaMatcher>(state, subject, pattern);
  LuaText result{LuaAllocator<char>(state)};
  const char* at = subject.data();
  const char* const end = at + subject.size();
  int count = 0;
  while (count < most) {
    const char* const to = matcher->Match(at);
    if (to != nullptr) {
      ++count;
      AppendReplacement(state, *matcher, at, to, result);
    }
    if (to != nullptr && to > at) {
      at = to;
    } else if (at < end) {
      result += *at++;
    } else {
      break;
    }
    if (anchored) break;
  }
  result.append(at, end);
  lua_pushlstring(state, result.data(), result.size());
  lua_pushinteger(state, count);
  return 2;
}

constexpr luaL_Reg kPatternFunctions[] = {{"find", Find<true>}, {"match", Find<false>},
                                          {"gmatch", MatchAll}, {"gfind", MatchAll},
                                          {"gsub", Replace},    {nullptr, nullptr}};

}  // namespace

void OpenPatterns(lua_State* state) {
  luaL_register(state, "string", kPatternFunctions);
  lua_pop(state, 1);
}

}  // namespace paxosstore::model
