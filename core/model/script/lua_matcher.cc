#include "core/model/script/lua_matcher.h"

#include <bit>
#include <cstring>

#include "absl/strings/ascii.h"

namespace paxosstore::model {
namespace {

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

}  // namespace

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

}  // namespace paxosstore::model
