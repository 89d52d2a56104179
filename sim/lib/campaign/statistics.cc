#include <paxsim/statistics.h>

#include <algorithm>
#include <boost/math/distributions/binomial.hpp>

namespace paxsim {
namespace {

using Binomial = boost::math::binomial_distribution<double>;

double Upper(uint64_t failures, uint64_t runs, double error) {
  if (failures >= runs) return 1;
  return Binomial::find_upper_bound_on_p(static_cast<double>(runs), static_cast<double>(failures),
                                         error);
}

double Lower(uint64_t failures, uint64_t runs, double error) {
  if (failures == 0) return 0;
  failures = std::min(failures, runs);
  return Binomial::find_lower_bound_on_p(static_cast<double>(runs), static_cast<double>(failures),
                                         error);
}

}  // namespace

ShareBounds ShareBetween(uint64_t failures, uint64_t runs) {
  return {Lower(failures, runs, 0.025), Upper(failures, runs, 0.025)};
}

double ShareBelow(uint64_t failures, uint64_t runs) { return Upper(failures, runs, 0.05); }

double ChanceOfAtMost(uint64_t found, uint64_t runs, double chance) {
  if (found >= runs) return 1;
  return boost::math::cdf(Binomial(static_cast<double>(runs), chance), static_cast<double>(found));
}

}  // namespace paxsim
