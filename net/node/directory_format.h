// The data format of this node's data directory.
//
// A newer binary keeps the format of the older one until all nodes of the cluster read the newer
// format. Until then, each node can be downgraded. storage/FORMAT.md has the steps.
#ifndef PAXOSSTORE_NET_NODE_DIRECTORY_FORMAT_H_
#define PAXOSSTORE_NET_NODE_DIRECTORY_FORMAT_H_

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <vector>

#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "net/node/config.h"
#include "storage/log/format_negotiation.h"

namespace spdlog {
class logger;
}

namespace paxosstore {

class DirectoryFormat {
 public:
  using Announced = storage::AnnouncedFormats;

  // Manages the format version of config->data_dir. The pointers must outlive this object.
  DirectoryFormat(System* system, const NodeConfig* config, std::shared_ptr<spdlog::logger> log);

  // Checks that the data directory belongs to this node, marks it so if it is new, and loads its
  // data format. Call this before any other method.
  [[nodiscard]] absl::Status ClaimDirectory();

  // Returns the newest format in which anything may be written now. Any thread may call this.
  uint32_t now() const { return now_; }
  // Upgrades the data format if this node and all `others` can read a newer one, and blocks until
  // the change is durable. If the write fails, the format stays unchanged, and later calls try
  // again.
  void Follow(const Announced& others, Instant time);
  // Raises the format to `format` regardless of what the other nodes have announced, because one of
  // them already uses it. Any thread may call this.
  [[nodiscard]] absl::Status Claim(uint32_t format);
  // Returns the nodes that delay the upgrade of the data format, because they have not announced
  // that they can read this binary's newest format.
  std::vector<NodeId> Awaited(const Announced& others) const;

 private:
  absl::Status Raise(uint32_t format);

  System* system_;
  const NodeConfig* config_;
  std::shared_ptr<spdlog::logger> log_;
  // Serializes the event loops that raise the format. It is held while the file is written.
  std::mutex raising_;
  std::atomic<uint32_t> now_ = 0;
  // The earliest time at which a failed upgrade of the format is retried.
  Instant not_before_;
  size_t failures_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_DIRECTORY_FORMAT_H_
