// A file system in a disk image file.
#ifndef PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_VOLUME_H_
#define PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_VOLUME_H_

#include <memory>
#include <string>

#include "absl/status/statusor.h"

namespace paxosstore::sim::calibrate {

// Moves this process, and the threads that it starts later, to a private mount namespace. Returns
// Unavailable without root privileges.
[[nodiscard]] absl::Status LeaveMountsOfMachine();

// Formats the disk image `file` with a file system of `type`: ext4, xfs or btrfs. Returns
// Unavailable if mkfs is missing or fails.
[[nodiscard]] absl::Status MakeFileSystem(const std::string& type, const std::string& file);

class Volume {
 public:
  // Mounts the disk image `file` at the directory `at`, through a loop device. If the image is from
  // a power cut, mounting runs the file system's recovery.
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<Volume>> Mount(const std::string& type,
                                                                     const std::string& file,
                                                                     const std::string& at);
  ~Volume();
  Volume(const Volume&) = delete;
  Volume& operator=(const Volume&) = delete;

  // Flushes everything that was written so far to the disk.
  void SyncAll() const;

 private:
  explicit Volume(std::string at) : at_(std::move(at)) {}

  const std::string at_;
};

}  // namespace paxosstore::sim::calibrate

#endif  // PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_VOLUME_H_
