#include "core/base/sometimes.h"

#ifdef PAXOSSTORE_PLANTED_BUGS
#include <algorithm>
#include <array>

#include "core/base/check.h"

namespace paxosstore::internal_sometimes {
namespace {

struct Point {
  uint64_t name;
  size_t place;  // the index of the point in the catalogue
};

constexpr auto kSorted = [] {
  auto points = std::to_array<Point>({
#define PAXOSSTORE_SOMETIMES(name, what) {HashOfName(#name), 0},
#include "core/base/sometimes.def"
#undef PAXOSSTORE_SOMETIMES
  });
  for (size_t i = 0; i < points.size(); ++i) points[i].place = i;
  std::sort(points.begin(), points.end(), [](Point a, Point b) { return a.name < b.name; });
  return points;
}();

constinit thread_local std::array<uint64_t, kSorted.size()> counts{};

}  // namespace

std::span<uint64_t> Counts() { return counts; }

void Pass(uint64_t name) {
  const auto point = std::lower_bound(kSorted.begin(), kSorted.end(), name,
                                      [](Point a, uint64_t b) { return a.name < b; });
  CHECK(point != kSorted.end() && point->name == name);
  ++counts[point->place];
}

}  // namespace paxosstore::internal_sometimes
#endif
