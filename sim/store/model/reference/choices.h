// Enumerates all paths through code that makes nondeterministic choices, by running the code once
// for each path:
//
//   Choices choices;
//   do {
//     if (choices.Choose(2) == 0) ...
//   } while (choices.Next());
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_CHOICES_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_CHOICES_H_

#include <cstddef>
#include <vector>

namespace paxosstore::sim::reference {

class Choices {
 public:
  // Returns this run's choice among `count` alternatives, from 0. `count` must not be 0, and must
  // be the same in all runs whose earlier choices were the same.
  size_t Choose(size_t count) {
    if (used_ == path_.size()) path_.push_back({0, count});
    return path_[used_++].taken;
  }

  // Prepares the next combination of choices. Returns false if all have been tried.
  bool Next() {
    used_ = 0;
    while (!path_.empty() && ++path_.back().taken == path_.back().count) path_.pop_back();
    return !path_.empty();
  }

 private:
  struct Fork {
    size_t taken;
    size_t count;
  };

  std::vector<Fork> path_;
  size_t used_ = 0;
};

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_CHOICES_H_
