// Oracle "one value per ballot": equal ballots of one entry have equal values, on every platter and
// in every message.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_ONE_VALUE_PER_BALLOT_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_ONE_VALUE_PER_BALLOT_H_

#include <paxsim/judge.h>

#include "sim/store/library.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

class OneValuePerBallot {
 public:
  static constexpr char kName[] = "one value per ballot";

  explicit OneValuePerBallot(Judge* judge) : judge_(judge) {}

  // Records that the value `id` was accepted or proposed at `ballot`, and fails if that ballot
  // already has another value. Returns the record of the ballot, which is valid until another
  // ballot is added to `track`. REQUIRES: `ballot` is not none.
  AcceptTrack& See(const ObjectTrack& object, EntryId entry, EntryTrack& track, Ballot ballot,
                   ProposalId id);

 private:
  Judge* const judge_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_ONE_VALUE_PER_BALLOT_H_
