// Hash slots, as in Redis Cluster: each object has one, and nodes hold objects by their slots.
#ifndef PAXOSSTORE_CORE_BASE_SLOTS_H_
#define PAXOSSTORE_CORE_BASE_SLOTS_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace paxosstore {

inline constexpr uint32_t kSlots = 16384;
// CRC16 (XMODEM) modulo kSlots.
uint16_t SlotOfObject(std::string_view object);

// Slots that follow each other; at least one.
struct Slots {
  uint32_t first = 0, last = kSlots - 1;  // both included

  uint32_t size() const { return last - first + 1; }
  // One of `parts` about equal parts, from 0. Nothing if there are too few slots for it.
  std::optional<Slots> Part(uint32_t part, uint32_t parts) const;
  uint32_t PartOf(uint32_t slot, uint32_t parts) const { return (slot - first) * parts / size(); }
  friend bool operator==(const Slots&, const Slots&) = default;
};

class SlotSet {
 public:
  SlotSet() = default;
  SlotSet(Slots slots) : ranges_{slots} {}  // NOLINT(google-explicit-constructor)
  static SlotSet All() { return Slots(); }
  // "5" or "0-2047,4096-6143". Nothing if it is not of this form.
  static std::optional<SlotSet> Parse(std::string_view text);

  // Ascending; no two touch each other.
  const std::vector<Slots>& ranges() const { return ranges_; }
  bool empty() const { return ranges_.empty(); }
  uint32_t size() const;
  bool Contains(uint32_t slot) const;
  // The lowest `count` of them.
  SlotSet First(uint32_t count) const;

  friend SlotSet operator&(const SlotSet& a, const SlotSet& b);
  friend SlotSet operator~(const SlotSet& set);
  friend SlotSet operator-(const SlotSet& a, const SlotSet& b) { return a & ~b; }
  friend SlotSet operator|(const SlotSet& a, const SlotSet& b) { return ~(~a & ~b); }
  friend bool operator==(const SlotSet&, const SlotSet&) = default;

 private:
  std::vector<Slots> ranges_;
};

// As SlotSet::Parse reads it.
std::string ToString(const SlotSet& slots);

// A number for each slot, such as how many keys it has.
class SlotCounts {
 public:
  void Add(uint32_t slot, int64_t difference);
  int64_t Sum(Slots slots) const;
  int64_t total() const { return total_; }

 private:
  std::vector<int64_t> counts_;  // empty while all are 0
  int64_t total_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_SLOTS_H_
