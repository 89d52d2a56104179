#include "core/model/lists/list.h"

#include <algorithm>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"

namespace paxosstore::model {
namespace {

// Up to this many elements are deleted one by one. More are deleted as a range, which makes later
// reads more expensive.
constexpr auto kFew = THRESHOLD(kListRemovals, uint64_t{16});

End Other(End end) { return end == End::kLeft ? End::kRight : End::kLeft; }

// Returns the smallest name greater than `place`.
std::string Behind(std::string_view place) { return std::string(place) + '\0'; }

}  // namespace

List::List(Keyspace& keys, std::string_view key)
    : keys_(keys), key_(key), items_(keys, key, KeyType::kList) {
  if (wrong_type() || size() == 0) return;
  // The span was validated when the state was decoded. It can be invalid after a failed read, but
  // then all results are discarded.
  span_ = DecodeListSpan(items_.entry()->value, size()).value_or(ListSpan());
}

void List::Note() {
  if (size() == 0) return;
  // A list with a single element has no gaps, unless its place has extra bytes after the number.
  const bool alone = span_.first == span_.last;
  if (alone && span_.first.size() == FirstPlace().size()) span_.gaps = false;
  keys_.FindForChange(key_)->value = Encode(span_);
}

void List::Scan(End to, Visit visit, std::optional<std::string_view> place) const {
  if (size() == 0) return;
  const std::string_view from = place.value_or(PlaceAt(Other(to)));
  const bool back = to == End::kLeft;
  const std::string end = Behind(back ? from : span_.last);
  items_.Scan({.from = back ? span_.first : from, .to = end, .reverse = back}, visit);
}

std::string List::Neighbour(std::string_view place, End direction) const {
  if (!span_.gaps) return PlaceAfter(place, direction == End::kLeft ? -1 : 1);
  std::string found;
  const auto visit = [&](std::string_view other, std::string_view) {
    if (other != place) found = other;
    return found.empty();
  };
  Scan(direction, visit, place);
  return found;
}

void List::Push(End end, std::string value) {
  std::string place =
      size() == 0 ? FirstPlace() : PlaceAfter(PlaceAt(end), end == End::kLeft ? -1 : 1);
  items_.Put(place, std::move(value), /*is_new=*/true);
  if (size() == 1) span_ = {place, place, false};
  (end == End::kLeft ? span_.first : span_.last) = std::move(place);
  Note();
}

std::string List::Pop(End end) {
  std::string value = Get(PlaceAt(end));
  Erase(std::string(PlaceAt(end)));
  return value;
}

std::optional<uint64_t> List::RankOf(int64_t index) const {
  const auto elements = static_cast<int64_t>(size());
  if (index < 0) index += elements;
  if (index < 0 || index >= elements) return std::nullopt;
  return static_cast<uint64_t>(index);
}

List::Part List::PartOf(int64_t from, int64_t to) const {
  const auto elements = static_cast<int64_t>(size());
  if (from < 0) from = std::max<int64_t>(from + elements, 0);
  if (to < 0) to += elements;
  to = std::min(to, elements - 1);
  if (from > to) return {};
  return {static_cast<uint64_t>(from), static_cast<uint64_t>(to - from + 1)};
}

std::string List::PlaceOf(uint64_t rank) const {
  if (!span_.gaps) return PlaceAfter(span_.first, static_cast<int64_t>(rank));
  const bool from_left = rank <= size() / 2;
  uint64_t left = from_left ? rank : size() - 1 - rank;
  std::string found;
  Scan(from_left ? End::kRight : End::kLeft, [&](std::string_view place, std::string_view) {
    found = place;
    return left-- > 0;
  });
  return found;
}

void List::Set(std::string_view place, std::string value) {
  items_.Put(place, std::move(value), /*is_new=*/false);
}

void List::Erase(std::string_view place) {
  const std::string gone(place);
  if (size() > 1) {
    if (gone == span_.first) {
      span_.first = Neighbour(gone, End::kRight);
    } else if (gone == span_.last) {
      span_.last = Neighbour(gone, End::kLeft);
    } else {
      span_.gaps = true;
    }
  }
  items_.Remove(gone);
  Note();
}

void List::Insert(End side, std::string_view place, std::string value) {
  if (place == PlaceAt(side)) return Push(side, std::move(value));
  const std::string here(place);
  const std::string next = Neighbour(here, side);
  if (next.empty()) return;  // a read has failed
  // Further insertions on the same side of `here` will lie between the new element and `here`.
  const std::string between =
      side == End::kLeft ? PlaceBetween(next, here, side) : PlaceBetween(here, next, side);
  items_.Put(between, std::move(value), /*is_new=*/true);
  span_.gaps = !PLANTED_BUG(kGapsForgotten);
  DECISION(CurrentObject(), "inserts an element inside a list (its places have gaps: {})",
           span_.gaps);
  Note();
}

void List::Cut(End end, uint64_t count) {
  if (count <= kFew) {
    for (; count > 0; --count) Erase(std::string(PlaceAt(end)));
    return;
  }
  if (end == End::kLeft) {
    std::string first = PlaceOf(count);
    items_.RemoveRange(span_.first, first, count);
    span_.first = std::move(first);
  } else {
    std::string last = PlaceOf(size() - 1 - count);
    items_.RemoveRange(Behind(last), Behind(span_.last), count);
    span_.last = std::move(last);
  }
  Note();
}

void List::Keep(Part part) {
  if (part.count == 0) {
    keys_.Erase(key_);
    return;
  }
  const uint64_t behind = size() - part.rank - part.count;
  Cut(End::kRight, behind);
  Cut(End::kLeft, part.rank);
}

}  // namespace paxosstore::model
