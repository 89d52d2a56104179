// The part of the oracle "budgets kept" (budgets.h) that watches what piles up in the memory of a
// replica. It counts the bytes itself, and compares them with ShardOptions::backlog_bytes_max.
//
// - Whatever a replica accepts while its disk is stalled stays in memory. Beyond the limit, the
//   replica must stop following the writes of the others.
// - A proposal that has timed out stays in memory until its entry is chosen. Beyond the limit, the
//   replica must refuse new writes.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_BACKLOG_LIMIT_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_BACKLOG_LIMIT_H_

#include <paxsim/judge.h>

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "core/base/ids.h"
#include "core/messages/request.h"
#include "core/paxos/acceptor_state.h"
#include "core/replica/shard.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

// Checks that a replica limits the data that waits in its memory for the disk or for a quorum. One
// instance watches one incarnation (one start) of one shard.
class BacklogLimit {
 public:
  // Creates the oracle for the replica on `node`. Failures go to `judge`, which must outlive it.
  BacklogLimit(Judge* judge, NodeId node, const ShardOptions& options)
      : judge_(judge),
        node_(node),
        bytes_max_(options.backlog_bytes_max),
        request_timeout_(options.request_timeout) {}

  // Reports that the replica has written `state` to its log while its disk is stalled until
  // `stalled_until`. Fails if the replica keeps accepting values beyond its backlog limit.
  void OnStalledWrite(std::string_view object, EntryId entry, const AcceptorState& state,
                      Instant stalled_until);

  // Wraps `done` in a check that the replica refuses the write `request` if too many timed-out
  // proposals are still in its memory. `now` returns the virtual time. REQUIRES: the replica serves
  // the request itself, and its members never change.
  ResultFn Checked(const Request& request, std::function<Instant()> now, ResultFn done);
  // Reports that an entry of `object` is chosen, which frees a timed-out proposal of that object.
  void OnChosen(std::string_view object);

 private:
  struct Accepted {
    EntryId newest;
    // The number of entries of the object that were accepted after the limit was reached.
    uint32_t beyond_limit = 0;
  };

  Judge* const judge_;
  const NodeId node_;
  const uint64_t bytes_max_;
  const Duration request_timeout_;
  std::set<std::string, std::less<>> timed_out_;  // The objects whose proposal has timed out.
  // The time at which the current disk stall ends.
  Instant stalled_until_;
  // The estimated size of the records that the replica has accepted during the current stall.
  uint64_t bytes_ = 0;
  // The entries accepted during the current stall, by object name.
  std::map<std::string, Accepted, std::less<>> objects_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_BACKLOG_LIMIT_H_
