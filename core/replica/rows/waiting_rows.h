// Rows whose writes have found another replica's proposal in progress. With pipelines at several
// nodes this is frequent. Such a row waits for the commit notice and then joins the next bundle,
// whereas an Object would need about ten messages of its own.
//
// A row waits for one entry at most, and only while the replica has other work. After that it
// becomes an Object, which deals with failed proposers and contention. Only speed depends on this.
#ifndef PAXOSSTORE_CORE_REPLICA_ROWS_WAITING_ROWS_H_
#define PAXOSSTORE_CORE_REPLICA_ROWS_WAITING_ROWS_H_

#include <functional>
#include <utility>
#include <vector>

#include "core/replica/context/members.h"
#include "core/replica/rows/active_rows.h"

namespace paxosstore {

class WaitingRows {
 public:
  // `resume` is called for each row whose wait ends, and must change its stage.
  WaitingRows(ShardCore* core, Members* members, const ActiveRows* active,
              std::function<void(ActiveRow&)> resume)
      : core_(core), members_(members), active_(active), resume_(std::move(resume)) {}

  // Lets `active` wait for the entry that is pending in `row`. Returns false if it should become
  // an Object instead. `write_time` is how long this replica's own bundles take.
  bool Add(ActiveRow& active, const StoredRow& row, Duration write_time);
  // Forgets a waiting row that is being promoted.
  void Remove(ActiveRow& active) { std::erase(rows_, &active); }
  // Resumes the rows whose wait is over. A timer calls this too.
  void ResumeDue();
  bool empty() const { return rows_.empty(); }

  // Checks that all listed rows are waiting, and that a timer runs for them.
  void CheckInvariants() const;

 private:
  void Arm();

  ShardCore* core_;
  Members* members_;
  const ActiveRows* active_;
  const std::function<void(ActiveRow&)> resume_;
  std::vector<ActiveRow*> rows_;
  bool armed_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ROWS_WAITING_ROWS_H_
