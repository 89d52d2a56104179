// One scan by a simulated client over all objects of a shard, page by page, in name order or in
// hash order. Like KEYS in the server, the whole scan runs at one node. It is not retried.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_LISTING_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_LISTING_H_

#include <cstdint>
#include <functional>
#include <vector>

#include "core/messages/object_page.h"
#include "sim/store/clients/workload/client_session.h"
#include "sim/store/oracles/complete_listing.h"

namespace paxosstore::sim {

class Listing {
 public:
  // The callback for the end of a scan. It gets the indexes of the objects that were found, even if
  // the scan did not finish.
  using OnEnd = std::function<void(const std::vector<uint32_t>&)>;

  // Starts scanning the shard of `operation.object` at `operation.node`. `on_end` runs once, in an
  // event of the client. The listing must live to the end of the run.
  Listing(const ClientSession* session, const ScriptedOperation& operation, OnEnd on_end);
  Listing(const Listing&) = delete;
  Listing& operator=(const Listing&) = delete;

 private:
  void Ask(const ListFrom& from);
  void OnPage(const ListFrom& from, const ObjectPage& page);
  bool AreAllDisksIntact() const;
  // Ends the scan if the node's process has exited, and otherwise polls again later.
  void WatchNode();
  void End();

  const ClientSession* const session_;
  const ShardId shard_;
  ReplicaHost& host_;
  const Life life_;
  const OnEnd on_end_;
  CompleteListing oracle_;
  uint32_t page_size_ = 0;
  TimerId timer_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_LISTING_H_
