// The set of situations (Standing) that the linearizability search considers possible after some
// events of a history. A situation is left out if another one allows everything that it allows.
#ifndef PAXSIM_DETAIL_FRONTIER_H_
#define PAXSIM_DETAIL_FRONTIER_H_

#include <algorithm>
#include <bit>
#include <cstdint>
#include <numeric>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/container/inlined_vector.h"

namespace paxsim {

// A bit set of operations that are in progress at one moment of a history. Each such operation is
// identified by a small number, its slot.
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

// One situation of the linearizability search: a state of the data type, and which of the
// operations in progress have yet to take effect.
struct Standing {
  uint32_t state = 0;
  OpenSet must;  // operations in progress that still have to take effect
  OpenSet may;   // operations in progress that may still change the state
  // How many unanswered operations of each kind (StepTraits::kind) have taken effect. Missing
  // numbers at the end are 0.
  absl::InlinedVector<uint32_t, 4> used;

  void Use(uint32_t kind) {
    if (used.size() <= kind) used.resize(kind + 1);
    ++used[kind];
  }
  uint32_t Used(uint32_t kind) const { return kind < used.size() ? used[kind] : 0; }

  // Returns true if every continuation of the history that is possible from `other` is also
  // possible from this situation: the state is equal, no more operations are required, and no fewer
  // are allowed.
  bool AsGoodAs(const Standing& other) const {
    if (state != other.state || !must.Within(other.must) || !other.may.Within(may)) return false;
    for (uint32_t kind = 0; kind < used.size(); ++kind) {
      if (used[kind] > other.Used(kind)) return false;
    }
    return true;
  }

  // Merges `other` into this situation, so that the result requires only what both require, and
  // allows everything that either allows.
  void Join(const Standing& other) {
    must = must & other.must;
    may = may | other.may;
    if (used.size() > other.used.size()) used.resize(other.used.size());
    for (uint32_t kind = 0; kind < used.size(); ++kind) {
      used[kind] = std::min(used[kind], other.used[kind]);
    }
  }
  uint64_t UsedInAll() const { return std::accumulate(used.begin(), used.end(), uint64_t{0}); }
};

class Frontier {
 public:
  // Adds `standing` and returns true, unless the frontier already has a situation that allows
  // everything that `standing` allows. Situations that the new one makes superfluous stay, which
  // only costs time.
  bool Add(Standing standing) {
    uint32_t& chain = heads_[standing.state];
    for (uint32_t at = chain; at != 0; at = next_[at - 1]) {
      ++comparisons_;
      if (all_[at - 1].AsGoodAs(standing)) return false;
    }
    all_.push_back(std::move(standing));
    next_.push_back(chain);
    chain = static_cast<uint32_t>(all_.size());
    return true;
  }
  // Returns all situations in the order in which they were added. Add may be called during an
  // iteration by index.
  const std::vector<Standing>& all() const { return all_; }
  std::vector<Standing> Take() {
    next_.clear();
    heads_.clear();
    return std::exchange(all_, {});
  }
  // Returns the number of pairs of situations that Add has compared since the last call.
  uint64_t TakeComparisons() { return std::exchange(comparisons_, 0); }

 private:
  uint64_t comparisons_ = 0;
  std::vector<Standing> all_;
  // Links the situations that have the same state: next_[i] is 1 + the index in `all_` of the
  // previous such situation, or 0 if there is none.
  std::vector<uint32_t> next_;
  absl::flat_hash_map<uint32_t, uint32_t> heads_;
};

}  // namespace paxsim

#endif  // PAXSIM_DETAIL_FRONTIER_H_
