// The file OWNER in a shard's directory records which shard, node and cluster the directory belongs
// to, and its bootstrap id (net/transport/bootstrap.h). Entries in the directory of another shard,
// node or cluster would be taken as chosen, and spread to all replicas.
//
// If the file is missing or damaged, the directory is assumed to be the node's own, because older
// versions do not write the file.
#ifndef PAXOSSTORE_NET_NODE_SHARD_OWNER_H_
#define PAXOSSTORE_NET_NODE_SHARD_OWNER_H_

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "net/node/config.h"
#include "net/transport/bootstrap.h"

namespace paxosstore {

// This file is created in the data directory once every shard has its directory there.
inline constexpr char kStartedFile[] = "STARTED";

// Returns the bootstrap id in a shard's directory, or nullopt if no id is settled yet.
std::optional<uint64_t> ReadBootstrapId(const std::string& folder);

class ShardOwner {
 public:
  // The content of the file.
  struct Record {
    std::string whose;
    BootstrapId bootstrap;
    bool replaces_lost = false;  // the node had an earlier directory for this shard, and lost it
  };

  // `config` must outlive this object. `warn` gets lines for the log.
  ShardOwner(const NodeConfig* config, std::string folder,
             absl::AnyInvocable<void(const std::string&)> warn)
      : config_(config), folder_(std::move(folder)), warn_(std::move(warn)) {}

  // Checks whether the directory was lost. Call this before it is created. `had_folder` says
  // whether it existed at an earlier start. FailedPrecondition if it is lost and no other node can
  // restore its data.
  absl::Status Inspect(bool had_folder);
  // Reads or creates the file. Call this once the directory is locked. `proposal` is a random
  // candidate for the bootstrap id. FailedPrecondition if the directory has another owner.
  absl::Status Claim(ShardId shard, uint64_t proposal);

  // REQUIRES for both: Claim has succeeded.
  bool may_found() const { return !config_->joins && !record_.replaces_lost; }
  net::Bootstrap* bootstrap() { return &*bootstrap_; }

 private:
  void Write();

  const NodeConfig* const config_;
  const std::string folder_;
  absl::AnyInvocable<void(const std::string&)> warn_;
  Record record_;
  std::optional<net::Bootstrap> bootstrap_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_SHARD_OWNER_H_
