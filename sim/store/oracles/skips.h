// Oracle "removal changes nothing", and the meaning of skip values for the other oracles.
//
// A node that has a default object for a slot may remove the record of another object there only if
// its platter holds the same state for both (core/paxoslog/default_object.h). All other rules about
// default objects are judged by the other oracles, because Watch reports each record of a default
// object also for every object that has no record on that platter.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SKIPS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SKIPS_H_

#include <paxsim/judge.h>

#include "sim/store/library.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

class Skips {
 public:
  static constexpr char kName[] = "removal changes nothing";

  explicit Skips(Judge* judge) : judge_(judge) {}

  // If the value chosen at `entry` is a skip value (one that advances the log to a later entry),
  // marks that later entry as chosen too. This may grow `object.entries`.
  void Follow(ObjectTrack& object, EntryId entry);
  // Checks that the durable removal of `object` on `node` changes nothing: the node must hold the
  // same state for `default_object`, which stands for all objects of the slot without a record.
  void OnRemoved(const ObjectTrack& object, const ObjectTrack& default_object, NodeId node);

 private:
  Judge* const judge_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SKIPS_H_
