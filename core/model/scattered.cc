#include "core/model/scattered.h"

#include <algorithm>
#include <utility>

#include "absl/container/btree_set.h"
#include "core/base/codec.h"
#include "core/base/imports.h"
#include "core/base/place.h"
#include "core/base/threshold.h"
#include "core/model/element_name.h"

namespace paxosstore::model {
namespace {

constexpr size_t kPlaceBytes = 8;
constexpr int kCursorBits = 52;
// A collection of up to kReadAllUpTo elements is read completely to pick from it. In a larger one,
// a pick seeks to a random place and takes one of the next kBehindPlace elements. Always taking the
// first would favor elements that follow a large gap.
constexpr auto kReadAllUpTo = THRESHOLD(kPickedFromAll, uint64_t{128});
constexpr uint64_t kBehindPlace = 16;

// A pseudo-random number generator.
class Draws {
 public:
  explicit Draws(uint64_t seed) : state_(seed) {}
  uint64_t Next() { return state_ = MixSeed(state_); }
  uint64_t Below(uint64_t bound) { return Next() % bound; }

 private:
  uint64_t state_;
};

// Removes the element whose stored name begins with `place`, as a range. Returns false and does
// nothing if several names have the same hash, or if no range ends behind `place`.
bool RemoveIfAlone(Collection& items, const std::string& place) {
  const std::string end = PrefixEnd(place);
  if (end.empty()) return false;
  int found = 0;
  items.Scan({.from = place, .to = end},
             [&](std::string_view, std::string_view) { return ++found < 2; });
  if (found == 1) items.RemoveRange(place, end, 1);
  return found == 1;
}

}  // namespace

std::string ScatteredName(std::string_view name) {
  std::string stored = ToBigEndian(PlaceOf(name));
  stored += name;
  return stored;
}

std::string_view FromScattered(std::string_view stored) {
  return stored.substr(std::min(kPlaceBytes, stored.size()));
}

std::optional<std::string> Scattered::Get(std::string_view name) const {
  return items_.Get(Stored(name));
}

bool Scattered::Add(std::string_view name) {
  if (Has(name)) return false;
  Put(name, {}, /*is_new=*/true);
  return true;
}

void Scattered::Put(std::string_view name, std::string value, bool is_new) {
  items_.Put(Stored(name), std::move(value), is_new);
}

bool Scattered::Delete(std::string_view name) { return items_.Delete(Stored(name)); }

void Scattered::RemoveAll(std::span<const std::string> names) {
  // Listing a name of up to this length takes little more space than the two bounds of a range.
  constexpr auto kShortName = THRESHOLD(kListedMemberBytes, size_t{40});
  const bool is_large = Collection::AreTooLongToList(names);
  for (const std::string& name : names) {
    const std::string stored = Stored(name);
    const size_t place_bytes = stored.size() - name.size();
    if (is_large && name.size() > kShortName &&
        RemoveIfAlone(items_, stored.substr(0, place_bytes)))
      continue;
    items_.Remove(stored);
  }
}

void Scattered::ScanStored(uint64_t place, Collection::Visit visit) const {
  const std::string from = prefix_ + ToBigEndian(place);
  std::string end = prefix_;
  if (!end.empty()) ++end.back();
  Collection::Range range{.from = from, .to = {}};
  if (!end.empty()) range.to = end;
  items_.Scan(range, [&](std::string_view stored, std::string_view value) {
    return visit(stored.substr(prefix_.size()), value);
  });
}

void Scattered::ScanAll(Visit visit) const {
  ScanStored(0, [&](std::string_view stored, std::string_view value) {
    return visit(FromScattered(stored), value);
  });
}

bool Scattered::IsCursor(uint64_t number) { return number >> kCursorBits == 0; }

uint64_t Scattered::ScanFrom(uint64_t cursor, uint64_t count, Visit visit) const {
  uint64_t visited = 0, last = 0, next = 0;
  ScanStored(cursor << (64 - kCursorBits), [&](std::string_view stored, std::string_view value) {
    const uint64_t here = FromBigEndian(stored) >> (64 - kCursorBits);
    if (visited >= count && here != last) {
      next = here;
      return false;
    }
    last = here;
    ++visited;
    return visit(FromScattered(stored), value);
  });
  return next;
}

std::string Scattered::NearRandomPlace(uint64_t random) const {
  Draws draws(random);
  uint64_t left = draws.Below(kBehindPlace);
  std::string found;
  const auto visit = [&](std::string_view stored, std::string_view) {
    found = FromScattered(stored);
    return left-- > 0;
  };
  ScanStored(draws.Next(), visit);
  // Wrap around to the first element if the scan has reached the end.
  if (left != ~uint64_t{0}) ScanStored(0, visit);
  return found;
}

std::vector<std::string> Scattered::Pick(uint64_t count, uint64_t random) const {
  Draws draws(random);
  std::vector<std::string> picked;
  if (count > size() / 4 || size() <= kReadAllUpTo) {
    // Selection sampling: take each element with probability (still wanted) / (still left).
    uint64_t left = size(), wanted = std::min(count, left);
    ScanAll([&](std::string_view name, std::string_view) {
      if (draws.Below(left--) < wanted) {
        picked.emplace_back(name);
        --wanted;
      }
      return wanted > 0;
    });
    return picked;
  }
  absl::btree_set<std::string> seen;
  while (seen.size() < count) {
    std::string name = NearRandomPlace(draws.Next());
    if (name.empty() && !Has(name)) break;  // a read has failed
    if (seen.insert(name).second) picked.push_back(std::move(name));
  }
  return picked;
}

std::vector<std::string> Scattered::PickWithRepeats(uint64_t count, uint64_t random,
                                                    ReplyBudget& budget) const {
  Draws draws(random);
  std::vector<std::string> picked;
  const std::vector<std::string> few =
      size() <= kReadAllUpTo ? Pick(kReadAllUpTo, 0) : std::vector<std::string>();
  for (; count > 0; --count) {
    picked.push_back(few.empty() ? NearRandomPlace(draws.Next()) : few[draws.Below(few.size())]);
    if (!budget.Take(picked.back().size())) break;
  }
  return picked;
}

}  // namespace paxosstore::model
