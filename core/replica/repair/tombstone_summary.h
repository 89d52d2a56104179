// What must outlive a set of tombstones (records of objects without keys): their newest chosen
// entry, the requests and proposals that they remember, and the counters of their state that never
// decrease. A skip value, which has no keys and moves a log on to a later entry (Value::skip_to),
// carries such a summary.
#ifndef PAXOSSTORE_CORE_REPLICA_REPAIR_TOMBSTONE_SUMMARY_H_
#define PAXOSSTORE_CORE_REPLICA_REPAIR_TOMBSTONE_SUMMARY_H_

#include "core/model/object_state.h"
#include "core/paxoslog/object_log.h"
#include "core/paxoslog/request_window.h"

namespace paxosstore {

class TombstoneSummary {
 public:
  // Merges the state of the newest chosen entry of `log` into this summary. Returns false, and
  // changes nothing, if the entry is malformed.
  [[nodiscard]] bool Add(const ObjectLog& log);
  void Add(const TombstoneSummary& other);

  // Returns whether the newest entry of `default_log` is later than all the tombstones, and keeps
  // everything in this summary. `default_log` is the log of the slot's default object, whose state
  // stands for all objects without a record.
  bool IsCoveredBy(const ObjectLog& default_log) const;
  // Returns a value without keys, with proposal id `id`, that holds this summary and moves a log on
  // to the entry after the newest tombstone.
  ValuePtr MakeSkip(ProposalId id) const;

 private:
  EntryId version_;
  RequestWindow window_;
  model::ObjectState state_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REPAIR_TOMBSTONE_SUMMARY_H_
