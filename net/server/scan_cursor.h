// The cursors of SCAN and HSCAN. A cursor holds the place (core/base/place.h) at which its scan
// continues, so it works at every node and for any time. It is below 2^53, because some clients
// store it as a double. The cursor 0 begins and ends a scan. All other cursors have these bits:
//
//          bit 52   51 to 40                 39 to 12             11 to 0
//   SCAN   1        epoch * shards + shard   place of an object   place of a key in that object
//   HSCAN  1        all ones                 place of a field ................................
//
// So small numbers and the cursors of SSCAN, ZSCAN and older versions are recognised as invalid.
#ifndef PAXOSSTORE_NET_SERVER_SCAN_CURSOR_H_
#define PAXOSSTORE_NET_SERVER_SCAN_CURSOR_H_

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/base/place.h"

namespace paxosstore::net {

inline constexpr int kKeyPlaceBits = 12;
inline constexpr int kFieldPlaceBits = kObjectPlaceBits + kKeyPlaceBits;
inline uint64_t PlaceOfKey(std::string_view key) { return PlaceOf(key) >> (64 - kKeyPlaceBits); }
inline uint64_t PlaceOfField(std::string_view field) {
  return PlaceOf(field) >> (64 - kFieldPlaceBits);
}

struct ScanPosition {
  uint32_t shard = 0;
  uint32_t object_place = 0;
  // The place (hash of a name) of the first key that remains to be scanned in the objects at
  // `object_place`.
  uint32_t key_place = 0;
  uint32_t epoch = 0;  // the result of ScanEpochOf when the scan began
};

// A key that is moved into a declared object gets another place, which a scan may have passed. So a
// cursor has an epoch: the cluster's number of committed key moves, modulo as many values as fit.
// With the largest number of shards, an epoch recurs after 63 moves.
uint32_t ScanEpochOf(uint64_t committed_moves, uint32_t shards);

// Decodes a SCAN cursor for a cluster with `shards` shards. Returns nullopt if `text` is invalid.
std::optional<ScanPosition> ParseScanCursor(std::string_view text, uint32_t shards);
// Decodes an HSCAN cursor into the place (hash of a field name) at which the scan continues.
// Returns nullopt if `text` is invalid.
std::optional<uint64_t> ParseFieldCursor(std::string_view text);

// Encodes `next` as a SCAN cursor. An `object_place` of kObjectPlaces means the start of the next
// shard. After the last shard, returns 0, which ends the scan.
uint64_t ScanCursorOf(ScanPosition next, uint32_t shards);
// Encodes the position at which an HSCAN continues as its cursor. Returns 0, which ends the scan,
// if `next_place` is nullopt.
uint64_t FieldCursorOf(std::optional<uint64_t> next_place);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SCAN_CURSOR_H_
