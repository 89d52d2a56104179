// The place of a name is a hash of it that is the same on every node and in every release. Scans go
// through names in the order of their places, so a cursor is a number that no node has to remember.
#ifndef PAXOSSTORE_CORE_BASE_PLACE_H_
#define PAXOSSTORE_CORE_BASE_PLACE_H_

#include <cstdint>
#include <string_view>

#include "core/base/imports.h"
#include "core/base/slots.h"

namespace paxosstore {

// Returns the place of `name`: a 64-bit hash that determines its position in scan order. Data on
// disk depends on this function, so it must not change.
constexpr uint64_t PlaceOf(std::string_view name) { return MixSeed(HashOfName(name)); }

// The number of bits in an object's place (its position in the order of SCAN). It is less than 64,
// because a SCAN cursor must also hold a shard and the place of a key.
inline constexpr int kObjectPlaceBits = 28;
inline constexpr uint32_t kObjectPlaces = uint32_t{1} << kObjectPlaceBits;
inline constexpr uint32_t kPlacesOfSlot = kObjectPlaces / kSlots;
// Returns the position of `object` in the order of SCAN. The high bits are the object's hash slot,
// so the objects of one slot are adjacent.
inline uint32_t PlaceOfObject(std::string_view object) {
  return SlotOfObject(object) * kPlacesOfSlot +
         static_cast<uint32_t>(PlaceOf(object) % kPlacesOfSlot);
}

// A range of object places, from `begin` up to but not including `end`. The default is all places.
struct Places {
  uint32_t begin = 0, end = kObjectPlaces;

  bool empty() const { return begin >= end; }
  bool Contains(uint32_t place) const { return begin <= place && place < end; }
  friend bool operator==(const Places&, const Places&) = default;
};
inline Places PlacesOf(Slots slots) {
  return {slots.first * kPlacesOfSlot, (slots.last + 1) * kPlacesOfSlot};
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_PLACE_H_
