// The part of the oracle "budgets kept" (budgets.h) that watches a replica with a stalled disk.
//
// Whatever such a replica accepts stays in its memory until the stall ends. Once that is more than
// ShardOptions::backlog_bytes_max, the replica must stop following the writes of the others. The
// oracle counts the bytes itself, and does not rely on the replica's counter.
#ifndef PAXOSSTORE_SIM_ORACLES_BACKLOG_LIMIT_H_
#define PAXOSSTORE_SIM_ORACLES_BACKLOG_LIMIT_H_

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "core/base/ids.h"
#include "core/paxos/acceptor_state.h"
#include "sim/oracles/judge.h"

namespace paxosstore::sim {

// One instance watches one incarnation of one shard.
class BacklogLimit {
 public:
  // `judge` must outlive the oracle.
  BacklogLimit(Judge* judge, NodeId node, uint64_t bytes_max)
      : judge_(judge), node_(node), bytes_max_(bytes_max) {}

  // The replica has written this state to its log. No sync can complete before `stalled_until`,
  // which lies in the future.
  void OnStalledWrite(std::string_view object, EntryId entry, const AcceptorState& state,
                      Instant stalled_until);

 private:
  struct Accepted {
    EntryId newest;
    uint32_t beyond_limit = 0;  // This many entries were accepted after the limit was reached.
  };

  Judge* const judge_;
  const NodeId node_;
  const uint64_t bytes_max_;
  // These three members describe the current stall.
  Instant stalled_until_;
  uint64_t bytes_ = 0;
  std::map<std::string, Accepted, std::less<>> objects_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_ORACLES_BACKLOG_LIMIT_H_
