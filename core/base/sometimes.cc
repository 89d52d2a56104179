#include "core/base/sometimes.h"

#ifdef PAXOSSTORE_PLANTED_BUGS
#include <array>
#include <bit>

#include "core/base/check.h"

namespace paxosstore::internal_sometimes {
namespace {

constexpr auto kNames = std::to_array<uint64_t>({
#define PAXOSSTORE_SOMETIMES(name, what) HashOfName(#name),
#include "core/base/sometimes.def"
#undef PAXOSSTORE_SOMETIMES
});

// A hash table of places in the catalogue, with linear probing.
constexpr size_t kCells = std::bit_ceil(4 * kNames.size());
constexpr uint16_t kEmpty = 0xffff;
constexpr auto kPlaces = [] {
  std::array<uint16_t, kCells> places;
  places.fill(kEmpty);
  for (uint16_t place = 0; place < kNames.size(); ++place) {
    size_t cell = kNames[place] % kCells;
    while (places[cell] != kEmpty) cell = (cell + 1) % kCells;
    places[cell] = place;
  }
  return places;
}();

constinit thread_local std::array<uint64_t, kNames.size()> counts{};

}  // namespace

std::span<uint64_t> Counts() { return counts; }

void Pass(uint64_t name) {
  for (size_t cell = name % kCells;; cell = (cell + 1) % kCells) {
    const uint16_t place = kPlaces[cell];
    CHECK(place != kEmpty);
    if (kNames[place] == name) return static_cast<void>(++counts[place]);
  }
}

}  // namespace paxosstore::internal_sometimes
#endif
