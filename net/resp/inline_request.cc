#include "net/resp/inline_request.h"

namespace paxosstore::net {
namespace {

bool IsBlank(char c) { return c == ' ' || (c >= '\t' && c <= '\r'); }
// As in Redis, \v and \f are skipped between words but do not end a word.
bool EndsWord(char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; }

// Returns the value of a hexadecimal digit, or -1 if `c` is not one.
int HexDigit(char c) {
  if (c >= '0' && c <= '9') return c - '0';
  if (c >= 'a' && c <= 'f') return c - 'a' + 10;
  if (c >= 'A' && c <= 'F') return c - 'A' + 10;
  return -1;
}

char Unescaped(char c) {
  const size_t at = std::string_view("nrtba").find(c);
  return at == std::string_view::npos ? c : "\n\r\t\b\a"[at];
}

// Moves one character of a double-quoted part from the front of `rest` to `word`.
void TakeQuotedChar(std::string_view& rest, std::string& word) {
  bool hex = rest.size() >= 4 && rest[0] == '\\' && rest[1] == 'x' && HexDigit(rest[2]) >= 0 &&
             HexDigit(rest[3]) >= 0;
  if (hex) {
    word += static_cast<char>(HexDigit(rest[2]) * 16 + HexDigit(rest[3]));
    rest.remove_prefix(4);
  } else if (rest.size() >= 2 && rest[0] == '\\') {
    word += Unescaped(rest[1]);
    rest.remove_prefix(2);
  } else {
    word += rest[0];
    rest.remove_prefix(1);
  }
}

void TakeSingleQuotedChar(std::string_view& rest, std::string& word) {
  if (rest.starts_with("\\'")) rest.remove_prefix(1);
  word += rest[0];
  rest.remove_prefix(1);
}

// Consumes a quoted part. `rest` must begin after the opening quote. Returns false if the quote is
// not closed, or if the closing quote is followed by anything but whitespace.
bool TakeQuoted(char quote, std::string_view& rest, std::string& word) {
  while (!rest.empty() && rest[0] != quote) {
    if (quote == '"') {
      TakeQuotedChar(rest, word);
    } else {
      TakeSingleQuotedChar(rest, word);
    }
  }
  if (rest.empty()) return false;
  rest.remove_prefix(1);
  return rest.empty() || IsBlank(rest[0]);
}

// REQUIRES: `rest` does not begin with whitespace.
bool TakeWord(std::string_view& rest, std::string& word) {
  while (!rest.empty() && !EndsWord(rest[0])) {
    char c = rest[0];
    rest.remove_prefix(1);
    if (c == '"' || c == '\'') return TakeQuoted(c, rest, word);
    word += c;
  }
  return true;
}

}  // namespace

std::optional<std::vector<std::string>> SplitInlineRequest(std::string_view line) {
  std::vector<std::string> words;
  while (true) {
    while (!line.empty() && IsBlank(line[0])) line.remove_prefix(1);
    if (line.empty()) return words;
    if (!TakeWord(line, words.emplace_back())) return std::nullopt;
  }
}

}  // namespace paxosstore::net
