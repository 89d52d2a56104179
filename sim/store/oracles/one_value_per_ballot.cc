// Oracle "one value per ballot": equal ballots of one entry have equal values, on every platter and
// in every message.
#include "sim/store/oracles/oracle.h"

namespace paxosstore::sim {
namespace {

class OneValuePerBallot final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kVotes;
  using Oracle::Oracle;

  void OnValueOfBallot(const ObjectTrack& object, EntryId entry, Ballot ballot,
                       ProposalId id) override {
    tally().Judged();
    const AcceptTrack* const known = object.At(entry).Find(ballot);
    if (known == nullptr || known->id == id) return;
    Fail(object.name + " entry " + ToString(entry) + ": ballot " + ToString(ballot) +
         " carries value " + ToString(known->id) + " and value " + ToString(id));
  }
};
STORE_ORACLE(OneValuePerBallot, "one value per ballot",
             "A ballot belongs to one proposer, which proposes one value with it. Equal ballots of "
             "an entry carry equal values, on disks and in messages.");

}  // namespace
}  // namespace paxosstore::sim
