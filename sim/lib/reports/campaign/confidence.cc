#include "sim/lib/reports/campaign/confidence.h"

#include <cmath>

#include "sim/lib/reports/units.h"

namespace paxsim::reports {
namespace {

// Larger shares are told in percent.
constexpr double kInPercent = 0.1;

std::string Percent(double whole) {
  return std::to_string(static_cast<uint64_t>(whole)) + "\u00a0%";
}

}  // namespace

std::string OneIn(double share) {
  if (share > kInPercent) return Percent(std::ceil(share * 100));
  return "one in " + Grouped(static_cast<uint64_t>(1 / share));
}

std::string InWords(const ShareBounds& bounds) {
  if (bounds.upper > kInPercent) {
    return "between " + Percent(std::floor(bounds.lower * 100)) + " and " + OneIn(bounds.upper);
  }
  return "between one in " + Grouped(static_cast<uint64_t>(std::ceil(1 / bounds.lower))) + " and " +
         OneIn(bounds.upper);
}

}  // namespace paxsim::reports
