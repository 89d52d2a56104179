#include "core/model/sorted_sets/score.h"

#include <bit>
#include <cerrno>
#include <cmath>
#include <cstdio>
#include <cstdlib>

#include "absl/strings/ascii.h"
#include "core/base/codec.h"

namespace paxosstore::model {
namespace {

constexpr uint64_t kSign = uint64_t{1} << 63;

// The bit patterns of positive doubles sort in numeric order, those of negative doubles in reverse
// order.
std::optional<Score> FromDouble(double value) {
  if (std::isnan(value)) return std::nullopt;
  const auto bits = std::bit_cast<uint64_t>(value == 0 ? 0.0 : value);
  return Score{(bits & kSign) != 0 ? ~bits : bits | kSign};
}

double ToDouble(Score score) {
  const uint64_t bits = (score.order & kSign) != 0 ? score.order & ~kSign : ~score.order;
  return std::bit_cast<double>(bits);
}

}  // namespace

std::optional<Score> ParseScore(std::string_view text) {
  if (text.empty() || absl::ascii_isspace(text[0])) return std::nullopt;
  const std::string digits(text);
  char* end = nullptr;
  errno = 0;
  const double value = std::strtod(digits.c_str(), &end);
  const bool out_of_range = errno == ERANGE && (std::isinf(value) || value == 0);
  if (out_of_range || end != digits.c_str() + digits.size()) return std::nullopt;
  return FromDouble(value);
}

std::string ToString(Score score) {
  const double value = ToDouble(score);
  char text[32];
  for (int digits = 15; digits <= 17; ++digits) {
    std::snprintf(text, sizeof(text), "%.*g", digits, value);
    if (std::strtod(text, nullptr) == value) break;
  }
  return text;
}

std::optional<Score> Sum(Score a, Score b) { return FromDouble(ToDouble(a) + ToDouble(b)); }

std::optional<Score> Product(Score a, Score b) { return FromDouble(ToDouble(a) * ToDouble(b)); }

std::string Encode(Score score) { return ToBigEndian(score.order); }

Score DecodeScore(std::string_view bytes) { return Score{FromBigEndian(bytes)}; }

}  // namespace paxosstore::model
