// A bit set of operations that are in progress at one moment of a history. Each such operation is
// identified by a small number, its slot.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_OPEN_SET_H_
#define PAXOSSTORE_SIM_LIB_CHECK_OPEN_SET_H_

#include <bit>
#include <cstdint>

namespace paxosstore::sim {

class OpenSet {
 public:
  static constexpr uint32_t kSlots = 256;

  bool Has(uint32_t slot) const { return (words_[slot / 64] >> (slot % 64) & 1) != 0; }
  void Insert(uint32_t slot) { words_[slot / 64] |= uint64_t{1} << (slot % 64); }
  void Erase(uint32_t slot) { words_[slot / 64] &= ~(uint64_t{1} << (slot % 64)); }

  // Returns true if this set is a subset of `other`.
  bool Within(const OpenSet& other) const {
    uint64_t outside = 0;
    for (uint32_t i = 0; i < kWords; ++i) outside |= words_[i] & ~other.words_[i];
    return outside == 0;
  }
  // Returns true if this set and `other` have a slot in common.
  bool Meets(const OpenSet& other) const {
    uint64_t common = 0;
    for (uint32_t i = 0; i < kWords; ++i) common |= words_[i] & other.words_[i];
    return common != 0;
  }
  friend OpenSet operator-(OpenSet a, const OpenSet& b) {
    for (uint32_t i = 0; i < kWords; ++i) a.words_[i] &= ~b.words_[i];
    return a;
  }
  friend OpenSet operator&(OpenSet a, const OpenSet& b) {
    for (uint32_t i = 0; i < kWords; ++i) a.words_[i] &= b.words_[i];
    return a;
  }

  friend OpenSet operator|(OpenSet a, const OpenSet& b) {
    for (uint32_t i = 0; i < kWords; ++i) a.words_[i] |= b.words_[i];
    return a;
  }
  friend bool operator==(const OpenSet& a, const OpenSet& b) = default;

  uint32_t Size() const {
    uint32_t size = 0;
    for (uint32_t i = 0; i < kWords; ++i) size += static_cast<uint32_t>(std::popcount(words_[i]));
    return size;
  }
  // Returns the smallest slot number that is not in the set, or kSlots if the set is full.
  uint32_t FirstFree() const {
    for (uint32_t i = 0; i < kWords; ++i) {
      if (~words_[i] != 0) return i * 64 + static_cast<uint32_t>(std::countr_one(words_[i]));
    }
    return kSlots;
  }
  template <typename Visit>
  void ForEach(Visit visit) const {
    for (uint32_t i = 0; i < kWords; ++i) {
      for (uint64_t rest = words_[i]; rest != 0; rest &= rest - 1) {
        visit(i * 64 + static_cast<uint32_t>(std::countr_zero(rest)));
      }
    }
  }

 private:
  static constexpr uint32_t kWords = kSlots / 64;
  uint64_t words_[kWords] = {};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_OPEN_SET_H_
