// Oracle "exactly once": a request takes effect in at most one entry of the log, an answer names
// this entry, and a request that was reported as not done never takes effect.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_EXACTLY_ONCE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_EXACTLY_ONCE_H_

#include <paxsim/judge.h>

#include "core/paxos/value.h"
#include "sim/store/library.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

class ExactlyOnce {
 public:
  static constexpr char kName[] = "exactly once";

  ExactlyOnce(Judge* judge, History* history) : judge_(judge), history_(history) {}

  // Reports that `value` is chosen at `entry` of object number `object`. Call it once per entry. It
  // also records in the history which operations took effect at that entry.
  void OnChosen(uint32_t object, EntryId entry, const Value& value);
  // Checks all operations at the end of a run.
  void CheckAll();

 private:
  void CheckOne(const Operation& operation);

  Judge* const judge_;
  History* const history_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_EXACTLY_ONCE_H_
