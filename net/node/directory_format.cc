#include "net/node/directory_format.h"

#include <spdlog/logger.h>

#include <string>

#include "core/base/status_macros.h"
#include "core/runtime/runtime.h"
#include "net/node/data_identity.h"

namespace paxosstore {
namespace {

// A failed upgrade of the data format is retried after these delays. They start short because the
// setting single_objects needs the new format, and clients cannot use the keys that it names until
// the upgrade succeeds.
constexpr ExponentialBackoff kUpgradeRetries{Seconds(2), Seconds(60)};

}  // namespace

DirectoryFormat::DirectoryFormat(System* system, const NodeConfig* config,
                                 std::shared_ptr<spdlog::logger> log)
    : system_(system), config_(config), log_(std::move(log)) {}

absl::Status DirectoryFormat::ClaimDirectory() {
  ASSIGN_OR_RETURN(now_, ClaimDataDirectory(*system_, *config_));
  return absl::OkStatus();
}

// The new format is made durable before now() reports it.
absl::Status DirectoryFormat::Raise(uint32_t format) {
  const std::lock_guard lock(raising_);
  if (format <= now_) return absl::OkStatus();
  RETURN_IF_ERROR(SetDataFormat(*system_, *config_, format));
  now_ = format;
  return absl::OkStatus();
}

absl::Status DirectoryFormat::Claim(uint32_t format) {
  RETURN_IF_ERROR(storage::CheckMayFollow(config_->reads_upto, format));
  RETURN_IF_ERROR(Raise(format));
  log_->info("another node uses data format {}: the data directory is upgraded to it", format);
  return absl::OkStatus();
}

void DirectoryFormat::Follow(const Announced& others, Instant time) {
  const uint32_t all_read = storage::FormatThatAllRead(config_->reads_upto, others);
  if (all_read <= now_ || time < not_before_) return;
  if (absl::Status raised = Raise(all_read); !raised.ok()) {
    not_before_ = time + kUpgradeRetries.At(failures_++);
    log_->warn("cannot upgrade the data directory from format {}: {}", now(),
               std::string(raised.message()));
    return;
  }
  log_->info(
      "all nodes read data format {}: the data directory is upgraded to it, and older versions "
      "refuse it",
      all_read);
}

std::vector<NodeId> DirectoryFormat::Awaited(const Announced& others) const {
  std::vector<NodeId> awaited;
  if (now_ == config_->reads_upto) return awaited;
  for (const auto& [node, reads_upto] : others) {
    if (reads_upto < config_->reads_upto) awaited.push_back(node);
  }
  return awaited;
}

}  // namespace paxosstore
