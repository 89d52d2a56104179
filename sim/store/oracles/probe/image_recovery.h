// Runs only the recovery code on the image of a disk: with its own event queue, without network and
// shard.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_IMAGE_RECOVERY_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_IMAGE_RECOVERY_H_

#include <paxsim/determinism_hash.h>
#include <paxsim/event_queue.h>
#include <paxsim/sim_executor.h>

#include <memory>

#include "core/paxoslog/entry_store.h"
#include "sim/store/library.h"
#include "sim/store/oracles/probe/image_disk.h"
#include "storage/options.h"

namespace paxosstore::sim {

class ImageRecovery {
 public:
  // Opens a log store on `image`, and runs its recovery until the store is open and durable, or has
  // failed. status() has the result.
  ImageRecovery(DiskImage image, const storage::StoreOptions& options, ImageFaults faults = {});
  ImageRecovery(const ImageRecovery&) = delete;
  ImageRecovery& operator=(const ImageRecovery&) = delete;

  const absl::Status& status() const { return status_; }
  // Returns the recovered store. REQUIRES: status() is OK.
  EntryStore& store() { return *store_; }
  // Returns the files as recovery has left them.
  const DiskImage& image() const { return disk_.image(); }
  ImageDisk& disk() { return disk_; }
  // Runs the store's background work. The disk takes no time.
  void RunFor(Duration time);

 private:
  DeterminismHash hash_;
  EventQueue queue_;
  SimExecutor executor_;
  ImageDisk disk_;
  absl::Status status_;
  std::unique_ptr<EntryStore> store_;
};

// Returns the number of the last record that a start without repair finds, or why it refuses the
// log. Does not change the files.
absl::StatusOr<uint64_t> FindEndOfLog(DiskImage image, bool hints);

// Returns the total size of the log's segment files, including the spare ones.
uint64_t LogBytesOf(const DiskImage& image);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_IMAGE_RECOVERY_H_
