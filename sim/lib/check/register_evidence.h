// Finds the few operations of a register that show that its history is not linearizable.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_REGISTER_EVIDENCE_H_
#define PAXOSSTORE_SIM_LIB_CHECK_REGISTER_EVIDENCE_H_

#include <paxsim/evidence.h>
#include <paxsim/register_history.h>
#include <paxsim/steps.h>

#include <cstdint>
#include <string>
#include <vector>

namespace paxsim {

struct RegisterEvidence {
  // The operations that show the violation, in the order of their starts.
  std::vector<RegisterOperation> guilty;
  // The values that the register may have had before the operations in `guilty`, in ascending
  // order. Empty if the register was still new. Earlier operations that may still take effect are
  // included in `guilty`, without an end.
  std::vector<ValueId> before;
  // The reason for the violation; if empty, just that no order fits the operations.
  std::string why;
};

// Returns a few operations that show that a history is not linearizable. If the fast check
// (chain_monitor.h) finds the violation, these are operations whose values and times contradict
// each other. Otherwise they are a part of the history that is not linearizable either, and from
// which no operation can be removed. The result is empty if the search `budget` runs out first.
RegisterEvidence FindEvidence(const std::vector<RegisterOperation>& operations, Values* values,
                              uint64_t budget);

// Returns the answers that would have been legal for `operations[culprit]`: values for a read, and
// "ok" or "refused" for a compare-and-set. REQUIRES: the operation is one of these two, and was
// answered.
LegalAnswers FindLegalAnswers(const std::vector<RegisterOperation>& operations, Values* values,
                              uint32_t culprit);

// Converts the evidence to texts that can be drawn.
Evidence InWords(const RegisterEvidence& evidence, const Values& values);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_REGISTER_EVIDENCE_H_
