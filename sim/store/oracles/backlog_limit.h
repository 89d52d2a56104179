// The part of the oracle "budgets kept" (budgets.h) that watches what piles up in the memory of a
// replica. It counts the bytes itself, and compares them with ShardOptions::backlog_bytes_max.
//
// - Whatever a replica accepts while its disk is stalled stays in memory. Beyond the limit, the
//   replica must stop following the writes of the others.
// - A proposal that has timed out stays in memory until its entry is chosen. Beyond the limit, the
//   replica must refuse new writes.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_BACKLOG_LIMIT_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_BACKLOG_LIMIT_H_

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
#include "sim/store/oracles/judge.h"

namespace paxosstore::sim {

// One instance watches one incarnation of one shard.
class BacklogLimit {
 public:
  // `judge` must outlive the oracle.
  BacklogLimit(Judge* judge, NodeId node, const ShardOptions& options)
      : judge_(judge),
        node_(node),
        bytes_max_(options.backlog_bytes_max),
        request_timeout_(options.request_timeout) {}

  // The replica has written this state to its log. No sync can complete before `stalled_until`,
  // which lies in the future.
  void OnStalledWrite(std::string_view object, EntryId entry, const AcceptorState& state,
                      Instant stalled_until);

  // Returns a callback that checks the result of `request` and then runs `done`.
  // REQUIRES: the replica serves the request itself, and its members never change.
  ResultFn Checked(const Request& request, std::function<Instant()> now, ResultFn done);
  void OnChosen(std::string_view object);

 private:
  struct Accepted {
    EntryId newest;
    uint32_t beyond_limit = 0;  // This many entries were accepted after the limit was reached.
  };

  Judge* const judge_;
  const NodeId node_;
  const uint64_t bytes_max_;
  const Duration request_timeout_;
  std::set<std::string, std::less<>> timed_out_;  // The objects whose proposal has timed out.
  // These three members describe the current stall.
  Instant stalled_until_;
  uint64_t bytes_ = 0;
  std::map<std::string, Accepted, std::less<>> objects_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_BACKLOG_LIMIT_H_
