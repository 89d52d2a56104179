// Enumerates all outcomes of a series of choices. The code that makes the choices calls Choose for
// each, and runs again until Advance returns false:
//
//   Choices choices;
//   do {
//     Build(choices);  // calls choices.Choose(2), choices.Choose(3) ...
//   } while (choices.Advance());
//
// Later choices may depend on earlier ones: the outcomes are the leaves of a tree.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_CHOICES_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_CHOICES_H_

#include <paxsim/sim_random.h>

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/base/check.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

class Choices {
 public:
  // Makes the next choice of the current outcome, and returns it as a number in [0, options). In
  // the first outcome every choice is 0. REQUIRES: options > 0.
  uint32_t Choose(uint32_t options) {
    CHECK_GT(options, 0u);
    if (depth_ == taken_.size()) {
      const auto drawn = random_ == nullptr ? 0 : static_cast<uint32_t>(random_->Below(options));
      taken_.push_back({drawn, options});
    }
    return taken_[depth_++].option;
  }

  // Moves on to the next combination of choices. Returns false if all have been enumerated.
  bool Advance() {
    taken_.resize(depth_);
    depth_ = 0;
    while (!taken_.empty()) {
      if (++taken_.back().option < taken_.back().options) return true;
      taken_.pop_back();
    }
    return false;
  }

  // Starts a new outcome whose choices are drawn from `random` instead of being enumerated.
  // `random` must stay valid while Choose is called. Do not call Advance afterwards.
  void Sample(RandomStream* random) {
    random_ = random;
    taken_.clear();
    depth_ = 0;
  }

 private:
  struct Taken {
    uint32_t option;
    uint32_t options;
  };
  std::vector<Taken> taken_;
  size_t depth_ = 0;
  RandomStream* random_ = nullptr;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_CHOICES_H_
