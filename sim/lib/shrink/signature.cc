#include "sim/lib/shrink/signature.h"

#include <paxsim/judge.h>

#include <algorithm>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"

namespace paxsim {
namespace {

constexpr char kCheckFailedText[] = ": CHECK failed: ";

// Returns the position of the character that closes the quote or bracket at `open`, or the size of
// `text` if there is none.
size_t ClosingPosition(const std::string& text, size_t open) {
  if (text[open] == '`') return std::min(text.find('`', open + 1), text.size());
  int depth = 0;
  bool quoted = false;
  for (size_t at = open; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '\\') ++at;
    if (c == '"') quoted = !quoted;
    if (quoted) continue;
    depth += absl::StrContains("([{", c) - absl::StrContains(")]}", c);
    if (depth == 0) return at;
  }
  return text.size();
}

// Reduces "place: file:line: CHECK failed: condition (detail)" to "file: condition".
std::string StatementOfCheck(const std::string& line) {
  const std::pair<std::string, std::string> parts =
      absl::StrSplit(line, absl::MaxSplits(kCheckFailedText, 1));
  const auto& [place, rest] = parts;
  const std::string file = place.substr(place.rfind(' ') + 1);
  // Within the condition, a space and a parenthesis follow only an operator.
  size_t end = rest.find(" (", 1);
  while (end != rest.npos && absl::StrContains("&|=<>+-*/%?:,", rest[end - 1]))
    end = rest.find(" (", end + 1);
  return file.substr(0, file.find(':')) + ": " + rest.substr(0, end);
}

std::string WithoutQuotesAndBrackets(const std::string& text) {
  std::string rest;
  for (size_t at = 0; at < text.size(); ++at) {
    const bool opens = absl::StrContains("`\"([{", text[at]);
    rest += opens ? '#' : text[at];
    if (opens) at = ClosingPosition(text, at);
  }
  return rest;
}

// Returns the words of `text`, with one "#" for each sequence of values.
std::vector<std::string> WordsWithoutValues(absl::string_view text) {
  std::vector<std::string> words;
  for (const absl::string_view word : absl::StrSplit(text, ' ', absl::SkipEmpty())) {
    const bool is_value = word == "-" || word.find_first_of("#0123456789") != word.npos;
    if (is_value && !words.empty() && words.back().starts_with("#")) words.pop_back();
    words.emplace_back(!is_value ? word : word.back() == ',' ? "#," : "#");
  }
  return words;
}

// Returns true if `words` only name something, such as "k3 entry 7" or "accounts".
bool OnlyNamesPlace(const std::vector<std::string>& words) {
  return std::ranges::count_if(words, [](const std::string& word) {
           return word != "#" && word != "node" && word != "entry" && word != "on";
         }) < 2;
}

std::string StatementOf(const std::string& line) {
  if (absl::StrContains(line, kCheckFailedText)) return StatementOfCheck(line);
  std::vector<std::string> words;
  for (const absl::string_view part : absl::StrSplit(WithoutQuotesAndBrackets(line), ": ")) {
    words = WordsWithoutValues(part.substr(0, part.find("; ")));
    if (!OnlyNamesPlace(words)) break;
  }
  return absl::StrJoin(words, " ");
}

}  // namespace

std::string SignatureOf(const Failure& failure) {
  std::vector<std::string> lines = absl::StrSplit(failure.what, '\n');
  // In a property that a user has stated, the names and numbers tell it from the other properties.
  if (failure.oracle == kAlwaysName || failure.oracle == kLatencyBoundName)
    return failure.oracle + ": " + lines[0];
  if (failure.oracle == kExpectedAnswerName && lines.size() > 2) {
    const std::string request = lines[2].substr(0, lines[2].find(" -> "));
    std::string signature = failure.oracle + ":" + lines[1] + "," + request;
    absl::RemoveExtraAsciiWhitespace(&signature);
    return signature;
  }
  return failure.oracle + ": " + StatementOf(lines[0]);
}

}  // namespace paxsim
