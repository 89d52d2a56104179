#include "core/base/slots.h"

#include <algorithm>
#include <array>
#include <numeric>

#include "absl/strings/numbers.h"
#include "absl/strings/str_split.h"

namespace paxosstore {
namespace {

// Lookup tables for CRC16 with polynomial 0x1021, initial value 0 and no reflection (the XMODEM
// variant). Table n has the CRC of each byte followed by n zero bytes.
constexpr auto kCrcTables = [] {
  std::array<std::array<uint16_t, 256>, 4> tables{};
  for (uint32_t byte = 0; byte < 256; ++byte) {
    uint32_t crc = byte << 8;
    for (std::array<uint16_t, 256>& table : tables) {
      for (int bit = 0; bit < 8; ++bit) crc = (crc << 1) ^ ((crc & 0x8000) != 0 ? 0x1021 : 0);
      table[byte] = static_cast<uint16_t>(crc);
    }
  }
  return tables;
}();

}  // namespace

uint16_t SlotOfObject(std::string_view object) {
  const auto byte = [&](size_t i) -> uint32_t { return static_cast<uint8_t>(object[i]); };
  uint32_t crc = 0;
  for (; object.size() >= 4; object.remove_prefix(4)) {
    crc = kCrcTables[3][byte(0) ^ (crc >> 8)] ^ kCrcTables[2][byte(1) ^ (crc & 0xff)] ^
          kCrcTables[1][byte(2)] ^ kCrcTables[0][byte(3)];
  }
  for (size_t i = 0; i < object.size(); ++i) {
    crc = ((crc & 0xff) << 8) ^ kCrcTables[0][byte(i) ^ (crc >> 8)];
  }
  return static_cast<uint16_t>(crc % kSlots);
}

std::optional<Slots> Slots::Part(uint32_t part, uint32_t parts) const {
  const auto begin_of = [&](uint32_t one) { return first + (one * size() + parts - 1) / parts; };
  if (begin_of(part) == begin_of(part + 1)) return std::nullopt;
  return Slots{begin_of(part), begin_of(part + 1) - 1};
}

std::optional<SlotSet> SlotSet::Parse(std::string_view text) {
  SlotSet set;
  for (const absl::string_view range :
       absl::StrSplit(absl::string_view(text.data(), text.size()), ',')) {
    const std::vector<absl::string_view> ends = absl::StrSplit(range, '-');
    Slots slots;
    const bool is_range = ends.size() <= 2 && absl::SimpleAtoi(ends.front(), &slots.first) &&
                          absl::SimpleAtoi(ends.back(), &slots.last);
    if (!is_range || slots.first > slots.last || slots.last >= kSlots) return std::nullopt;
    set = set | slots;
  }
  return set;
}

uint32_t SlotSet::size() const {
  uint32_t count = 0;
  for (const Slots& range : ranges_) count += range.size();
  return count;
}

bool SlotSet::Contains(uint32_t slot) const {
  const auto range = std::ranges::lower_bound(ranges_, slot, {}, &Slots::last);
  return range != ranges_.end() && range->first <= slot;
}

SlotSet SlotSet::First(uint32_t count) const {
  SlotSet lowest;
  for (auto range = ranges_.begin(); range != ranges_.end() && count > 0; ++range) {
    lowest.ranges_.push_back({range->first, std::min(range->last, range->first + count - 1)});
    count -= lowest.ranges_.back().size();
  }
  return lowest;
}

SlotSet operator&(const SlotSet& a, const SlotSet& b) {
  SlotSet both;
  for (auto x = a.ranges_.begin(), y = b.ranges_.begin();
       x != a.ranges_.end() && y != b.ranges_.end(); ++(x->last < y->last ? x : y)) {
    const Slots common{std::max(x->first, y->first), std::min(x->last, y->last)};
    if (common.first <= common.last) both.ranges_.push_back(common);
  }
  return both;
}

SlotSet operator~(const SlotSet& set) {
  SlotSet others;
  uint32_t next = 0;
  for (const Slots& range : set.ranges_) {
    if (range.first > next) others.ranges_.push_back({next, range.first - 1});
    next = range.last + 1;
  }
  if (next < kSlots) others.ranges_.push_back({next, kSlots - 1});
  return others;
}

std::string ToString(const SlotSet& slots) {
  std::string text;
  for (const Slots& range : slots.ranges()) {
    text += (text.empty() ? "" : ",") + std::to_string(range.first);
    if (range.size() > 1) text += "-" + std::to_string(range.last);
  }
  return text;
}

void SlotCounts::Add(uint32_t slot, int64_t difference) {
  if (difference == 0) return;
  counts_.resize(kSlots);
  counts_[slot] += difference;
  total_ += difference;
}

int64_t SlotCounts::Sum(Slots slots) const {
  if (counts_.empty() || slots == Slots()) return total_;
  return std::accumulate(&counts_[slots.first], &counts_[slots.last] + 1, int64_t{0});
}

}  // namespace paxosstore
