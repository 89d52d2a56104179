// Shows the progress of a run: as a bar on a terminal, otherwise as one line per phase.
#ifndef PAXOSSTORE_SIM_STORE_REAL_RUN_PROGRESS_H_
#define PAXOSSTORE_SIM_STORE_REAL_RUN_PROGRESS_H_

#include <string>

#include "core/runtime/time.h"

namespace paxosstore::paxsim::real {

class RunProgress {
 public:
  explicit RunProgress(Duration whole);
  ~RunProgress();
  RunProgress(const RunProgress&) = delete;
  RunProgress& operator=(const RunProgress&) = delete;

  // `what` names the current phase, such as "faults".
  void Show(const std::string& what, Instant now);

 private:
  const Duration whole_;
  const bool terminal_;
  std::string last_what_;
  Instant shown_at_;
};

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_RUN_PROGRESS_H_
