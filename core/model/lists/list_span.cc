#include "core/model/lists/list_span.h"

#include "core/base/codec.h"

namespace paxosstore::model {
namespace {

constexpr size_t kNumberBytes = 8;
// Places start in the middle of the number range. No list grows by 2^63 elements on one side.
constexpr uint64_t kMiddle = uint64_t{1} << 63;

std::string_view AfterNumber(std::string_view place) {
  return place.size() > kNumberBytes ? place.substr(kNumberBytes) : std::string_view();
}

int ByteAt(std::string_view bytes, size_t i) {
  return i < bytes.size() ? static_cast<uint8_t>(bytes[i]) : 0;
}

// Returns a string that sorts after `low` and, if `high` is given, before `high`. It never ends
// with a zero byte, so there is always room before it.
std::string BytesBetween(std::string_view low, std::optional<std::string_view> high, End near) {
  std::string out;
  for (size_t i = 0;; ++i) {
    const int from = ByteAt(low, i);
    const int to = high.has_value() ? ByteAt(*high, i) : 256;
    if (to - from > 1) return out += static_cast<char>(near == End::kLeft ? from + 1 : to - 1);
    out += static_cast<char>(from);
    // `out` now sorts before `high`, whatever bytes follow.
    if (to > from) high.reset();
  }
}

}  // namespace

std::string FirstPlace() { return ToBigEndian(kMiddle); }

std::string PlaceAfter(std::string_view place, int64_t steps) {
  return ToBigEndian(FromBigEndian(place) + static_cast<uint64_t>(steps));
}

std::string PlaceBetween(std::string_view left, std::string_view right, End near) {
  const uint64_t from = FromBigEndian(left), to = FromBigEndian(right);
  if (to - from > 1) return ToBigEndian(near == End::kLeft ? from + 1 : to - 1);
  std::optional<std::string_view> high;
  if (to == from) high = AfterNumber(right);
  return ToBigEndian(from) + BytesBetween(AfterNumber(left), high, near);
}

std::string Encode(const ListSpan& span) {
  std::string out;
  PutVarint(out, span.gaps ? 1 : 0);
  PutBytes(out, span.first);
  PutBytes(out, span.last);
  return out;
}

std::optional<ListSpan> DecodeListSpan(std::string_view bytes, uint64_t elements) {
  Decoder in(bytes);
  const uint64_t gaps = in.Varint();
  ListSpan span;
  span.first = in.Bytes();
  span.last = in.Bytes();
  span.gaps = gaps == 1;
  if (!in.Finished() || gaps > 1 || elements == 0) return std::nullopt;
  if (span.first.size() < kNumberBytes || span.last.size() < kNumberBytes) return std::nullopt;
  if ((elements == 1) != (span.first == span.last) || span.first > span.last) return std::nullopt;
  const bool consecutive = span.first.size() == kNumberBytes && span.last.size() == kNumberBytes &&
                           FromBigEndian(span.last) - FromBigEndian(span.first) == elements - 1;
  if (!span.gaps && !consecutive) return std::nullopt;
  return span;
}

}  // namespace paxosstore::model
