#include "net/resp/request_parser.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "absl/strings/ascii.h"
#include "core/base/overwrite.h"
#include "core/model/number.h"

namespace paxosstore::net {
namespace {

// At most this many announced arguments are reserved in advance; the vector grows as more arrive.
constexpr uint64_t kArgsReservedMax = 64;
// Argument strings that the caller has not moved from are reused, up to this capacity.
constexpr size_t kArgReusedMax = 256;
constexpr int64_t kArgsMax = std::numeric_limits<int32_t>::max();

std::string ExpectedDollar(char got) {
  // An error reply must not contain a line break.
  std::string text = "expected '$', got '";
  text += got == '\n' ? ' ' : got;
  return text + "'";
}

// Takes a line with a short positive number, such as "$100", in one pass. Returns 0 and takes
// nothing if the line is of another kind, or may be incomplete.
inline size_t TakeShortNumber(std::string_view& bytes) {
  constexpr size_t kDigitsMax = 6;
  if (bytes.size() <= kDigitsMax + 2 || bytes[1] == '0') return 0;
  size_t value = 0, end = 1;
  for (; end <= kDigitsMax && absl::ascii_isdigit(static_cast<uint8_t>(bytes[end])); ++end)
    value = value * 10 + static_cast<size_t>(bytes[end] - '0');
  if (value == 0 || bytes[end] != '\r') return 0;
  bytes.remove_prefix(end + 2);
  return value;
}

// Parses the number on a line such as "$100", and leaves `number` empty if it is malformed.
ParseStatus TakeNumberLine(std::string_view& bytes, std::optional<int64_t>& number) {
  if (const size_t value = TakeShortNumber(bytes); value > 0) {
    number = static_cast<int64_t>(value);
    return ParseStatus::kDone;
  }
  std::string_view line;
  const ParseStatus status = TakeLine(bytes, line);
  if (!line.empty()) number = model::ParseInt64(line.substr(1));
  return status;
}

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

ParseStatus RequestParser::Fail(std::string_view what) {
  error_ = model::Reply::Error("ERR Protocol error: " + std::string(what));
  return ParseStatus::kError;
}

ParseStatus RequestParser::Next(std::string_view& bytes, std::vector<std::string>& argv) {
  if (error_.kind == model::Reply::Kind::kError) return ParseStatus::kError;
  while (!bytes.empty()) {
    ParseStatus status = args_missing_ > 0 ? TakeArgument(bytes)
                         : bytes[0] == '*' ? TakeCount(bytes)
                                           : TakeInline(bytes);
    if (status != ParseStatus::kDone) return status;
    TakeWholeArguments(bytes);
    // Continue while arguments are missing, as after a count line. Empty lines and empty arrays are
    // skipped.
    if (args_missing_ > 0 || args_taken_ == 0) continue;
    args_.resize(std::exchange(args_taken_, 0));
    std::swap(argv, args_);
    const auto is_large = [](const std::string& arg) { return arg.capacity() > kArgReusedMax; };
    if (args_.capacity() > kArgsReservedMax || std::ranges::any_of(args_, is_large))
      args_ = std::vector<std::string>();
    return ParseStatus::kDone;
  }
  return ParseStatus::kNeedMore;
}

ParseStatus RequestParser::TakeInline(std::string_view& bytes) {
  size_t end = bytes.substr(0, kLineBytesMax + 1).find('\n');
  if (end == std::string_view::npos) {
    if (bytes.size() > kLineBytesMax) return Fail("too big inline request");
    return ParseStatus::kNeedMore;
  }
  std::string_view line = bytes.substr(0, end);
  if (line.ends_with('\r')) line.remove_suffix(1);
  auto words = SplitInlineRequest(line);
  if (!words.has_value()) return Fail("unbalanced quotes in request");
  bytes.remove_prefix(end + 1);
  args_ = std::move(*words);
  args_taken_ = args_.size();
  return ParseStatus::kDone;
}

ParseStatus RequestParser::TakeCount(std::string_view& bytes) {
  std::optional<int64_t> count;
  ParseStatus status = TakeNumberLine(bytes, count);
  if (status == ParseStatus::kError) return Fail("too big mbulk count string");
  if (status != ParseStatus::kDone) return status;
  if (!count.has_value() || *count > kArgsMax) return Fail("invalid multibulk length");
  args_missing_ = static_cast<uint64_t>(std::max<int64_t>(*count, 0));
  args_.reserve(std::min(args_missing_, kArgsReservedMax));
  request_bytes_ = 0;
  return ParseStatus::kDone;
}

void RequestParser::TakeWholeArguments(std::string_view& bytes) {
  for (std::string_view rest = bytes; args_missing_ > 0 && rest.starts_with('$'); bytes = rest) {
    const size_t size = TakeShortNumber(rest);
    const size_t request_bytes = request_bytes_ + size + sizeof(std::string);
    if (size == 0 || size + 2 > rest.size()) return;
    if (size > limits_.bulk_bytes_max || request_bytes > limits_.request_bytes_max) return;
    if (args_taken_ == args_.size()) {
      args_.emplace_back(rest.data(), size);
    } else {
      Overwrite(args_[args_taken_], {rest.data(), size});
    }
    rest.remove_prefix(size + 2);
    request_bytes_ = request_bytes;
    ++args_taken_;
    --args_missing_;
  }
}

ParseStatus RequestParser::TakeArgument(std::string_view& bytes) {
  if (!bulk_left_.has_value()) {
    ParseStatus status = TakeBulkHeader(bytes);
    if (status != ParseStatus::kDone) return status;
  }
  return TakeBulkBytes(bytes);
}

ParseStatus RequestParser::TakeBulkHeader(std::string_view& bytes) {
  std::optional<int64_t> length;
  char first = bytes[0];
  ParseStatus status = TakeNumberLine(bytes, length);
  if (status == ParseStatus::kError) return Fail("too big bulk count string");
  if (status != ParseStatus::kDone) return status;
  if (first != '$') return Fail(ExpectedDollar(first));
  if (!length.has_value() || *length < 0 ||
      static_cast<uint64_t>(*length) > limits_.bulk_bytes_max) {
    return Fail("invalid bulk length");
  }
  size_t size = static_cast<size_t>(*length);
  request_bytes_ += size + sizeof(std::string);
  if (request_bytes_ > limits_.request_bytes_max) return Fail("too big request");
  bulk_left_ = size;
  if (args_taken_ == args_.size()) args_.emplace_back();
  args_[args_taken_++].clear();
  return ParseStatus::kDone;
}

ParseStatus RequestParser::TakeBulkBytes(std::string_view& bytes) {
  std::string_view part = bytes.substr(0, *bulk_left_);
  std::string& argument = args_[args_taken_ - 1];
  // Once an eighth of the argument has arrived, reserve its full size. Growth by doubling would
  // copy it several times.
  const size_t whole = argument.size() + *bulk_left_;
  if (whole > argument.capacity() && argument.size() + part.size() >= whole / 8)
    argument.reserve(whole);
  argument.append(part);
  bytes.remove_prefix(part.size());
  *bulk_left_ -= part.size();
  // As in Redis, the two bytes of the line terminator after the argument are not checked.
  if (*bulk_left_ > 0 || bytes.size() < 2) return ParseStatus::kNeedMore;
  bytes.remove_prefix(2);
  bulk_left_.reset();
  --args_missing_;
  return ParseStatus::kDone;
}

std::optional<std::vector<std::string>> SplitInlineRequest(std::string_view line) {
  std::vector<std::string> words;
  while (true) {
    while (!line.empty() && IsBlank(line[0])) line.remove_prefix(1);
    if (line.empty()) return words;
    if (!TakeWord(line, words.emplace_back())) return std::nullopt;
  }
}

}  // namespace paxosstore::net
