#include "core/model/datum.h"

#include <array>
#include <utility>

#include "core/model/number.h"

namespace paxosstore::model {
namespace {

constexpr std::array<std::pair<std::string_view, std::string_view>, 4> kTypeNames = {
    {{"INT64", "int64"}, {"TEXT", "text"}, {"BYTES", "bytes"}, {"BOOL", "bool"}}};

std::optional<Datum> ParseBool(std::string_view text) {
  if (text == "1" || EqualsIgnoreCase(text, "true")) return int64_t{1};
  if (text == "0" || EqualsIgnoreCase(text, "false")) return int64_t{0};
  return std::nullopt;
}

// Returns the length of the UTF-8 sequence at the front of `text`, or 0 if it is invalid:
// truncated, overlong, a surrogate, or beyond U+10FFFF.
size_t Utf8Sequence(std::string_view text) {
  const auto byte = [&](size_t i) { return static_cast<uint8_t>(text[i]); };
  const uint8_t lead = byte(0);
  if (lead < 0x80) return 1;
  const size_t size = lead >= 0xf0 ? 4 : lead >= 0xe0 ? 3 : 2;
  if (lead < 0xc2 || lead > 0xf4 || text.size() < size) return 0;
  for (size_t i = 1; i < size; ++i) {
    if ((byte(i) & 0xc0) != 0x80) return 0;
  }
  const bool too_low = (lead == 0xe0 && byte(1) < 0xa0) || (lead == 0xf0 && byte(1) < 0x90);
  const bool too_high = (lead == 0xed && byte(1) > 0x9f) || (lead == 0xf4 && byte(1) > 0x8f);
  return too_low || too_high ? 0 : size;
}

bool IsUtf8(std::string_view text) {
  while (!text.empty()) {
    const size_t size = Utf8Sequence(text);
    if (size == 0) return false;
    text.remove_prefix(size);
  }
  return true;
}

}  // namespace

std::string_view ToString(ColumnType type) { return kTypeNames[static_cast<size_t>(type)].first; }

std::optional<ColumnType> ParseColumnType(std::string_view name) {
  for (size_t i = 0; i < kTypeNames.size(); ++i) {
    if (EqualsIgnoreCase(name, kTypeNames[i].second)) return static_cast<ColumnType>(i);
  }
  return std::nullopt;
}

std::optional<Datum> ParseDatum(ColumnType type, std::string_view text) {
  switch (type) {
    case ColumnType::kInt64:
      if (auto number = ParseInt64(text)) return *number;
      return std::nullopt;
    case ColumnType::kText:
      if (!IsUtf8(text)) return std::nullopt;
      return std::string(text);
    case ColumnType::kBytes:
      return std::string(text);
    case ColumnType::kBool:
      return ParseBool(text);
  }
  return std::nullopt;
}

Reply ToReply(const Datum& datum) {
  if (const auto* number = std::get_if<int64_t>(&datum)) return Reply::Integer(*number);
  if (const auto* bytes = std::get_if<std::string>(&datum)) return Reply::Bulk(*bytes);
  return Reply::Null();
}

}  // namespace paxosstore::model
