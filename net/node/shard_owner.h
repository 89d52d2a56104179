// The file OWNER in a shard's directory records which shard, node and cluster the directory belongs
// to, and its bootstrap id (net/transport/bootstrap.h). Entries in the directory of another shard,
// node or cluster would be taken as chosen, and spread to all replicas.
//
// If the file is missing or damaged, the directory is assumed to be the node's own, because older
// versions do not write the file. A single failed read is not damage, but a sector that stays
// unreadable is.
#ifndef PAXOSSTORE_NET_NODE_SHARD_OWNER_H_
#define PAXOSSTORE_NET_NODE_SHARD_OWNER_H_

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "net/node/config.h"
#include "net/transport/bootstrap.h"

namespace paxosstore {

// The name of a marker file that is created in the data directory once every shard has its
// subdirectory. If the marker exists, a missing subdirectory means lost data.
inline constexpr char kStartedFile[] = "STARTED";

// Returns the bootstrap id (the random id that a shard gets when its cluster is created) from the
// shard directory `folder`, or nullopt if no final id is recorded there. Fails if the file OWNER
// cannot be read for a reason other than damage.
absl::StatusOr<std::optional<uint64_t>> ReadBootstrapId(System& system, const std::string& folder);

class ShardOwner {
 public:
  // The contents of the file OWNER, which says which shard, node and cluster a directory belongs
  // to.
  struct Record {
    std::string whose;
    BootstrapId bootstrap;
    // True if this directory replaces an earlier one of the same shard that the node has lost.
    bool replaces_lost = false;
  };

  // Manages the file OWNER in the shard directory `folder`. `warn` is called with warnings to log.
  // The pointers must outlive this object.
  ShardOwner(System* system, const NodeConfig* config, std::string folder,
             absl::AnyInvocable<void(const std::string&)> warn)
      : system_(system), config_(config), folder_(std::move(folder)), warn_(std::move(warn)) {}

  // Checks whether the shard's directory was lost; call this before the directory is created.
  // `had_directory` says whether it existed at an earlier start. Returns FailedPrecondition if it
  // is lost and no other node can restore its data.
  absl::Status Inspect(bool had_directory);
  // Reads the file OWNER, or creates it for this node and `shard`. Call this once the directory is
  // locked. `proposal` is a random candidate for the shard's bootstrap id. Returns
  // FailedPrecondition if the directory belongs to another shard, node or cluster, and the error of
  // the file system if the file cannot be read for a reason other than damage.
  absl::Status Claim(ShardId shard, uint64_t proposal);

  // Returns whether this node may take part in bootstrapping the shard as a new, empty one: false
  // if it is configured only to join, or has lost its directory. REQUIRES: Claim has succeeded.
  bool may_bootstrap() const { return !config_->joins && !record_.replaces_lost; }
  // Returns the object that tracks the shard's bootstrap id, which tells this cluster from an
  // earlier one with the same name. REQUIRES: Claim has succeeded.
  net::Bootstrap* bootstrap() { return &*bootstrap_; }

 private:
  void Write();

  System* const system_;
  const NodeConfig* const config_;
  const std::string folder_;
  absl::AnyInvocable<void(const std::string&)> warn_;
  Record record_;
  std::optional<net::Bootstrap> bootstrap_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_SHARD_OWNER_H_
