// The set of situations (Standing) that the linearizability search considers possible after some
// events of a history. A situation is left out if another one allows everything that it allows.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_FRONTIER_H_
#define PAXOSSTORE_SIM_LIB_CHECK_FRONTIER_H_

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/container/inlined_vector.h"
#include "sim/lib/check/open_set.h"

namespace paxosstore::sim {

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

 private:
  std::vector<Standing> all_;
  // Links the situations that have the same state: next_[i] is 1 + the index in `all_` of the
  // previous such situation, or 0 if there is none.
  std::vector<uint32_t> next_;
  absl::flat_hash_map<uint32_t, uint32_t> heads_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_FRONTIER_H_
