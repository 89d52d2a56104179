// The places of a list's elements: the sort keys under which they are stored.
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
  // The places (sort keys in storage) of the list's first and last element.
  std::string first, last;
  // Whether elements were inserted or removed in the middle of the list. If not, the elements' sort
  // keys are consecutive numbers, and an element can be found directly by its index. Otherwise that
  // takes a scan.
  bool gaps = false;
  friend bool operator==(const ListSpan&, const ListSpan&) = default;
};

// Returns the place (sort key) for the first element of a new list.
std::string FirstPlace();
// Returns the place (sort key of a list element) whose number is that of `place` plus `steps`. A
// negative `steps` moves to the left.
std::string PlaceAfter(std::string_view place, int64_t steps);
// Returns a place (sort key) for a new list element between the places `left` and `right`. It lies
// close to the `near` side, which leaves the most room for later insertions on the other side.
// REQUIRES: left < right.
std::string PlaceBetween(std::string_view left, std::string_view right, End near);

// Serializes `span`, the positions of a list's two ends, for storage in KeyEntry::value.
std::string Encode(const ListSpan& span);
// Parses the output of Encode. Returns nullopt if `bytes` is malformed or does not fit a list with
// `elements` elements.
std::optional<ListSpan> DecodeListSpan(std::string_view bytes, uint64_t elements);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_LISTS_LIST_SPAN_H_
