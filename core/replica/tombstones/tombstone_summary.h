// What must outlive a set of tombstones: their newest version, the requests and proposals that they
// remember, and the counters of their state that never go back. A skip value (Value::skip_to)
// carries such a summary.
#ifndef PAXOSSTORE_CORE_REPLICA_TOMBSTONES_TOMBSTONE_SUMMARY_H_
#define PAXOSSTORE_CORE_REPLICA_TOMBSTONES_TOMBSTONE_SUMMARY_H_

#include <cstdint>

#include "core/model/object_state.h"
#include "core/paxoslog/object_log.h"
#include "core/paxoslog/request_window.h"

namespace paxosstore {

class TombstoneSummary {
 public:
  // Adds the newest chosen entry of `log`. Returns false, and adds nothing, if it is malformed.
  [[nodiscard]] bool Add(const ObjectLog& log);
  void Add(const TombstoneSummary& other);

  // Whether the newest entry of this default object is later than all the tombstones, and keeps
  // everything in this summary.
  bool IsCoveredBy(const ObjectLog& default_log) const;
  // Returns a skip value that covers this summary.
  ValuePtr MakeSkip(ProposalId id) const;

 private:
  EntryId version_;
  RequestWindow window_;
  model::ObjectState state_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_TOMBSTONES_TOMBSTONE_SUMMARY_H_
