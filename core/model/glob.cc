#include "core/model/glob.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace paxosstore::model {
namespace {

// Returns whether `c` is in the character class at `at`, and advances `at` past the class. A
// missing closing bracket or a trailing backslash is treated as in Redis.
bool ClassHas(std::string_view pattern, size_t& at, uint8_t c) {
  const auto byte = [&](size_t i) { return static_cast<uint8_t>(pattern[i]); };
  const bool negated = at < pattern.size() && pattern[at] == '^';
  if (negated) ++at;
  bool found = false;
  for (; at < pattern.size() && pattern[at] != ']'; ++at) {
    if (pattern[at] == '\\' && at + 1 < pattern.size()) {
      ++at;
      found |= byte(at) == c;
    } else if (at + 2 < pattern.size() && pattern[at + 1] == '-') {
      const auto [low, high] = std::minmax({byte(at), byte(at + 2)});
      found |= low <= c && c <= high;
      at += 2;
    } else {
      found |= byte(at) == c;
    }
  }
  if (at < pattern.size()) ++at;
  return found != negated;
}

// Returns whether `c` matches the pattern item at `at`, which is not a star. Advances `at` past the
// item.
bool FitsOne(std::string_view pattern, size_t& at, char c) {
  const char kind = pattern[at++];
  if (kind == '?') return true;
  if (kind == '[') return ClassHas(pattern, at, static_cast<uint8_t>(c));
  if (kind == '\\' && at < pattern.size()) return pattern[at++] == c;
  return kind == c;
}

}  // namespace

std::string LiteralPrefixOf(std::string_view pattern) {
  std::string prefix;
  for (size_t i = 0; i < pattern.size(); ++i) {
    if (pattern[i] == '*' || pattern[i] == '?' || pattern[i] == '[') break;
    if (pattern[i] == '\\' && i + 1 < pattern.size()) ++i;
    prefix += pattern[i];
  }
  return prefix;
}

bool MatchesGlob(std::string_view text, std::string_view pattern) {
  size_t i = 0, at = 0;
  // The backtracking point. Only the most recent star ever needs to match more characters.
  size_t star = std::string_view::npos, star_end = 0;
  while (i < text.size()) {
    if (at < pattern.size() && pattern[at] == '*') {
      star = ++at;
      star_end = i;
      continue;
    }
    if (at < pattern.size() && FitsOne(pattern, at, text[i])) {
      ++i;
      continue;
    }
    if (star == std::string_view::npos) return false;
    at = star;
    i = ++star_end;
  }
  return pattern.find_first_not_of('*', at) == std::string_view::npos;
}

}  // namespace paxosstore::model
