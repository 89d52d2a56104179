// The evidence that a history is not linearizable, ready to be drawn. It consists of words and
// times and does not depend on the data type.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_EVIDENCE_H_
#define PAXOSSTORE_SIM_LIB_CHECK_EVIDENCE_H_

#include <optional>
#include <string>
#include <vector>

#include "sim/lib/check/span.h"

namespace paxosstore::sim {

// One operation of a history, as a labelled bar on a time line.
struct Bar {
  std::string who;   // the client or process that issued the operation
  std::string what;  // the operation and its result, such as "write 3" or "read: 7"
  Span span;
  // Where the operation is in its file, such as "lines 3, 7"; empty if there is no file.
  std::string lines = {};
};

struct Evidence {
  // One sentence on why the operations are not linearizable. If it is empty, the reason is just
  // that no order explains them.
  std::string why;
  // The values that the register may have had before these operations, as text; may be empty.
  std::string before;
  // The operations that show the violation, in the order of their starts.
  std::vector<Bar> guilty;
  // The operation up to whose end no order explains the history, if the search has found it.
  std::optional<Bar> culprit = {};
  // The answers that would have been legal for `culprit` (legal_answers.h).
  std::string legal = {};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_EVIDENCE_H_
