// The place of a name is a hash of it that is the same on every node and in every release. Scans go
// through names in the order of their places, so a cursor is a number that no node has to remember.
#ifndef PAXOSSTORE_CORE_BASE_PLACE_H_
#define PAXOSSTORE_CORE_BASE_PLACE_H_

#include <cstdint>
#include <string_view>

#include "core/base/mix_seed.h"
#include "core/base/name_hash.h"
#include "core/base/slots.h"

namespace paxosstore {

// The data on disk depends on this function, so it must not change.
constexpr uint64_t PlaceOf(std::string_view name) { return MixSeed(HashOfName(name)); }

// The place of an object is shorter, because a cursor of SCAN also holds a shard and a key's place.
// It begins with the object's slot, so the objects of one slot are adjacent.
inline constexpr int kObjectPlaceBits = 28;
inline constexpr uint32_t kObjectPlaces = uint32_t{1} << kObjectPlaceBits;
inline constexpr uint32_t kPlacesOfSlot = kObjectPlaces / kSlots;
inline uint32_t PlaceOfObject(std::string_view object) {
  return SlotOfObject(object) * kPlacesOfSlot +
         static_cast<uint32_t>(PlaceOf(object) % kPlacesOfSlot);
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_PLACE_H_
