// The places of a list's elements.
//
// Each element has a place, which is also its name in the engine: a number in 8 bytes, big-endian,
// that grows from left to right. So a new element at an end gets the next number, and no other
// element moves. An element between two neighbours gets a number between theirs. If there is none,
// it gets the left one's number, followed by more bytes.
//
// The key's entry stores the places of both ends. Searching for an end would have to skip all the
// deleted elements of a queue.
#ifndef PAXOSSTORE_CORE_MODEL_LISTS_LIST_SPAN_H_
#define PAXOSSTORE_CORE_MODEL_LISTS_LIST_SPAN_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace paxosstore::model {

enum class End : uint8_t { kLeft, kRight };

struct ListSpan {
  std::string first, last;  // the places of the first and the last element
  // Whether elements were inserted or removed in the middle. Without gaps, the places are
  // consecutive numbers, so a place can be computed from its rank. With gaps, finding a rank takes
  // a scan.
  bool gaps = false;
  friend bool operator==(const ListSpan&, const ListSpan&) = default;
};

// Returns the place that the first element of a new list gets.
std::string FirstPlace();
// Returns the place `steps` numbers further to the right.
std::string PlaceAfter(std::string_view place, int64_t steps);
// Returns a place between `left` and `right`. It lies close to the `near` side, which leaves the
// most room for later insertions on the other side. REQUIRES: left < right.
std::string PlaceBetween(std::string_view left, std::string_view right, End near);

// Encodes the span for KeyEntry::value.
std::string Encode(const ListSpan& span);
// Returns nullopt if `bytes` is not exactly the encoded span of a list with `elements` elements.
std::optional<ListSpan> DecodeListSpan(std::string_view bytes, uint64_t elements);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_LISTS_LIST_SPAN_H_
