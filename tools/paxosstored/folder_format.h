// The data format of this node's folder.
//
// A newer program keeps the format of the older one until all nodes of the cluster read the newer
// format. Until then, each node can go back to the older program. storage/FORMAT.md has the steps.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_FOLDER_FORMAT_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_FOLDER_FORMAT_H_

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <vector>

#include "absl/status/status.h"
#include "core/runtime/time.h"
#include "storage/log/format_negotiation.h"
#include "tools/paxosstored/config.h"

namespace spdlog {
class logger;
}

namespace paxosstore {

class FolderFormat {
 public:
  using Announced = storage::AnnouncedFormats;

  // `config` must outlive this object.
  FolderFormat(const NodeConfig* config, std::shared_ptr<spdlog::logger> log);

  // Call this first: ClaimDataFolder.
  [[nodiscard]] absl::Status ClaimFolder();
  // Call this next, when the folder is known to be valid, and before anything is written. Raises a
  // format in which this program cannot write.
  [[nodiscard]] absl::Status LeaveUnwritable();

  // The newest format in which anything may be written now. Any thread may ask.
  uint32_t now() const { return now_; }
  // Raises the format if all nodes read a newer one. Waits for the disk then. If the disk refuses,
  // the format stays, and later calls try again.
  void Follow(const Announced& others, Instant time);
  // Raises the format if it is older, whatever the others read: one of them has used the newer one.
  // Any thread may call it.
  [[nodiscard]] absl::Status Claim(uint32_t format);
  // The nodes for which this program's newest format waits.
  std::vector<NodeId> Awaited(const Announced& others) const;

 private:
  absl::Status Raise(uint32_t format);

  const NodeConfig* config_;
  std::shared_ptr<spdlog::logger> log_;
  std::mutex raising_;
  std::atomic<uint32_t> now_ = 0;
  Instant not_before_;  // after a failure
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_FOLDER_FORMAT_H_
