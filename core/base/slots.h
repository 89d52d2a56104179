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
// Returns the hash slot of an object: the CRC16 (XMODEM) of its name, modulo kSlots.
uint16_t SlotOfObject(std::string_view object);

// A non-empty range of consecutive hash slots. The default is all slots.
struct Slots {
  uint32_t first = 0, last = kSlots - 1;  // the lowest and the highest slot, both inclusive

  uint32_t size() const { return last - first + 1; }
  // Splits the range into `parts` subranges of about equal size, and returns the one with index
  // `part` (from 0). Returns nullopt if that subrange is empty because there are too few slots.
  std::optional<Slots> Part(uint32_t part, uint32_t parts) const;
  // Returns the index of the subrange that contains `slot` when Part splits the range into `parts`.
  uint32_t PartOf(uint32_t slot, uint32_t parts) const { return (slot - first) * parts / size(); }
  friend bool operator==(const Slots&, const Slots&) = default;
};

// A set of hash slots, stored as ranges.
class SlotSet {
 public:
  SlotSet() = default;
  SlotSet(Slots slots) : ranges_{slots} {}  // NOLINT(google-explicit-constructor)
  static SlotSet All() { return Slots(); }
  // Parses a comma-separated list of slots and slot ranges, such as "5" or "0-2047,4096-6143".
  // Returns nullopt if `text` is malformed.
  static std::optional<SlotSet> Parse(std::string_view text);

  // Returns the slots as ranges in ascending order. No two ranges overlap or are adjacent.
  const std::vector<Slots>& ranges() const { return ranges_; }
  bool empty() const { return ranges_.empty(); }
  uint32_t size() const;
  bool Contains(uint32_t slot) const;
  // Returns the subset with the `count` lowest slots of this set.
  SlotSet First(uint32_t count) const;

  friend SlotSet operator&(const SlotSet& a, const SlotSet& b);
  friend SlotSet operator~(const SlotSet& set);
  friend SlotSet operator-(const SlotSet& a, const SlotSet& b) { return a & ~b; }
  friend SlotSet operator|(const SlotSet& a, const SlotSet& b) { return ~(~a & ~b); }
  friend bool operator==(const SlotSet&, const SlotSet&) = default;

 private:
  std::vector<Slots> ranges_;
};

// Formats the set like "0-2047,4096-6143", which SlotSet::Parse can read back.
std::string ToString(const SlotSet& slots);

// Keeps one counter for each hash slot, such as the number of keys in the slot.
class SlotCounts {
 public:
  void Add(uint32_t slot, int64_t difference);
  int64_t Sum(Slots slots) const;
  int64_t total() const { return total_; }

 private:
  std::vector<int64_t> counts_;  // indexed by slot; may be empty while all counts are 0
  int64_t total_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_SLOTS_H_
