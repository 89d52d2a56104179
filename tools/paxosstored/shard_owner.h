// The file OWNER in the folder of a shard: whose the folder is, and of which founding
// (net/transport/founding.h). The entries in the folder of another shard, node or cluster would
// pass for chosen ones, and spread to all replicas.
//
// A folder without the file, or with a damaged one, is taken for the node's own: older programs
// write none.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_OWNER_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_OWNER_H_

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "net/transport/founding.h"
#include "tools/paxosstored/config.h"

namespace paxosstore {

// In the data folder, once every shard has had its folder there.
inline constexpr char kStartedFile[] = "STARTED";

// The id of the founding in the folder of a shard. Nothing if it has none yet.
std::optional<uint64_t> ReadFounding(const std::string& folder);

class ShardOwner {
 public:
  // What the file says.
  struct Record {
    std::string whose;
    FoundingId founding;
    bool replaces_lost = false;  // the node had a folder for the shard before this one
  };

  // `config` must outlive this. `warn` gets lines for the log.
  ShardOwner(const NodeConfig* config, std::string folder,
             absl::AnyInvocable<void(const std::string&)> warn)
      : config_(config), folder_(std::move(folder)), warn_(std::move(warn)) {}

  // Call this before the folder is made. `had_folder`: at an earlier start. FailedPrecondition if
  // it is gone, and no other node can fill it again.
  absl::Status Look(bool had_folder);
  // Call this when the folder is locked. `proposal` is random. FailedPrecondition if the folder is
  // somebody else's.
  absl::Status Claim(ShardId shard, uint64_t proposal);

  // REQUIRES for both: Claim has succeeded.
  bool may_found() const { return !config_->joins && !record_.replaces_lost; }
  net::Founding* founding() { return &*founding_; }

 private:
  void Write();

  const NodeConfig* const config_;
  const std::string folder_;
  absl::AnyInvocable<void(const std::string&)> warn_;
  Record record_;
  std::optional<net::Founding> founding_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_OWNER_H_
