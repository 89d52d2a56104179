// Computes until when the effect of an unanswered operation could still be observed, so that the
// linearizability search can ignore the operation afterwards.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_USEFULNESS_H_
#define PAXOSSTORE_SIM_LIB_CHECK_USEFULNESS_H_

#include <paxsim/steps.h>

#include <cstdint>
#include <vector>

#include "absl/container/flat_hash_map.h"

namespace paxsim {

std::vector<StepTraits> TraitsOfAll(const Steps& steps);

class Usefulness {
 public:
  // Analyses the history in `steps`. `traits` holds the traits of each operation (TraitsOfAll) and
  // must outlive this object.
  Usefulness(const Steps& steps, const std::vector<StepTraits>& traits);

  // Returns true if a later answer could still show the effect of the unanswered `operation`, were
  // it to take effect after the event number `event`.
  bool IsUseful(uint32_t operation, uint64_t event) const;

 private:
  const std::vector<StepTraits>& traits_;
  // For each state, the event number at which the last operation that requires this state ends.
  absl::flat_hash_map<uint32_t, uint64_t> wanted_until_;
  // The event number at which the last operation ends that depends on the state but does not
  // require one particular state.
  uint64_t any_until_ = 0;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_USEFULNESS_H_
