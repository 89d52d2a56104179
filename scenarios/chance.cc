#include "scenarios/chance.h"

#include <optional>

#include "absl/status/status.h"
#include "net/node/settings/units.h"

namespace paxosstore::scenarios {
namespace {

absl::Status Bad(std::string_view text, std::string_view wanted) {
  return absl::InvalidArgumentError("\"" + std::string(text) + "\" is not " + std::string(wanted));
}

}  // namespace

std::string FormatChance(sim::Ratio ratio) {
  if (ratio.numerator == 0) return "0";
  if (ratio.numerator >= ratio.denominator) return "1";
  return std::to_string(ratio.numerator) + "/" + std::to_string(ratio.denominator);
}

absl::StatusOr<sim::Ratio> ParseChance(std::string_view text) {
  constexpr std::string_view kWanted = "a chance such as 5%, 1/20, 0 or 1";
  std::string_view rest = text;
  const std::optional<settings::Decimal> decimal = settings::TakeDecimal(rest);
  if (!decimal.has_value()) return Bad(text, kWanted);
  sim::Ratio ratio{decimal->digits, decimal->scale};
  if (rest == "%") {
    ratio.denominator *= 100;
  } else if (!rest.empty() && rest.front() == '/') {
    rest.remove_prefix(1);
    const std::optional<settings::Decimal> below = settings::TakeDecimal(rest);
    if (!below.has_value() || below->scale != 1 || decimal->scale != 1 || !rest.empty() ||
        below->digits == 0) {
      return Bad(text, kWanted);
    }
    ratio.denominator = below->digits;
  } else if (!rest.empty() || ratio.numerator > ratio.denominator) {
    return Bad(text, kWanted);
  }
  if (ratio.numerator > ratio.denominator) return Bad(text, "a chance of at most 1");
  return ratio;
}

}  // namespace paxosstore::scenarios
