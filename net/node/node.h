// A production node: a host for each shard of the cluster, on one or more threads. Each thread also
// serves a part of the clients; the first one accepts them.
//
//   Prepare: directories, locks, ports  an error here or during recovery: exit 1
//   recover: all shards read their disks in parallel
//   join:    wait until a majority is connected, for at most a second
//   serve:   until SIGTERM or SIGINT, until it is removed from the cluster, or until a store fails
//            (exit 1: it may not vote any more)
//   drain:   finish the commands that have begun and deliver their replies, then those of other
//            nodes; for at most ServerOptions::drain_max; then exit 0
#ifndef PAXOSSTORE_NET_NODE_NODE_H_
#define PAXOSSTORE_NET_NODE_NODE_H_

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "core/peers/failure_detector.h"
#include "core/runtime/system.h"
#include "net/node/address_book.h"
#include "net/node/config.h"
#include "net/node/declaration_agreement.h"
#include "net/node/directory_format.h"
#include "net/node/node_shard.h"
#include "net/server/server.h"
#include "net/server/shard_backend.h"

namespace paxosstore {

class Node {
 public:
  // `system` must outlive the node. Destroy the node only while Run is not in progress.
  Node(System* system, NodeConfig config, std::shared_ptr<spdlog::logger> log);

  [[nodiscard]] absl::Status Prepare();
  // Runs the node until it stops, with the first event loop on the calling thread, and returns the
  // process's exit code. Returns nullopt if the data directory turns out to be out of date; the
  // caller must then start the node again with StoreOptions::memory_lost.
  std::optional<int> Run();

 private:
  EventLoop& home() { return *loops_.front(); }
  void MakeHosts();

  // Called when a shard has started. This method and those below run on the first event loop,
  // home().
  void OnShardReady(Incarnation incarnation);
  void OnMoved(ShardId shard, NodeId node, const Place& place);
  void OnMembers(ShardId shard, const Configuration& now);
  void LeaveIfRemoved();
  NodeShard::Nodes NodesToDial() const;
  DirectoryFormat::Announced DataFormatsOfOthers() const;
  std::set<NodeId> NodesUnreadyForDeclarations();
  void JoinThenServe();
  void WatchDataFormat();
  void WatchOthers(FailureDetector detector);
  void Serve();
  void BeginShutdown(const std::string& why);
  void OnDrained();
  void Fail(const absl::Status& status);
  void StopAll();

  System* const system_;
  NodeConfig config_;
  std::shared_ptr<spdlog::logger> log_;
  Placement placement_;
  AddressBook book_{&config_, &placement_};
  DirectoryFormat data_format_;
  DeclarationAgreement declarations_{system_, &config_, log_};
  // The event loops. They are declared before the fields that use them, so they outlive those.
  std::vector<std::unique_ptr<EventLoop>> loops_;
  // The node's shards, indexed by shard id.
  std::vector<std::unique_ptr<NodeShard>> hosts_;
  std::unique_ptr<Pending> signals_;
  // The server's interface to the shards, one for each event loop.
  std::vector<std::unique_ptr<net::ShardBackend>> backends_;
  std::unique_ptr<net::Server> server_;

  struct {
    size_t ready = 0, drained = 0;
    // The highest incarnation (count of starts) that any shard has reported.
    Incarnation incarnation;
    bool have_moved = false;
    Instant joining_since;
  } shards_;
  bool stopping_ = false;
  std::optional<int> exit_code_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_NODE_H_
