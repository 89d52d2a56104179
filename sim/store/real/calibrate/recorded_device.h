// A disk that records its writes and flushes, so that a power cut at any past moment can be
// reconstructed. It is a file of fixed size, served through FUSE; a loop device makes a block
// device of it.
#ifndef PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_RECORDED_DEVICE_H_
#define PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_RECORDED_DEVICE_H_

#include <paxsim/sim_random.h>

#include <cstdint>
#include <memory>
#include <string>

#include "absl/status/statusor.h"
#include "sim/store/library.h"

namespace paxosstore::sim::calibrate {

struct Recording;

class RecordedDevice {
 public:
  // Creates a device of `bytes` bytes, as the only file of a FUSE file system that is mounted at
  // the empty directory `folder`. Returns Unavailable if this machine does not allow FUSE.
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<RecordedDevice>> Mount(std::string folder,
                                                                             uint64_t bytes);
  ~RecordedDevice();
  RecordedDevice(const RecordedDevice&) = delete;
  RecordedDevice& operator=(const RecordedDevice&) = delete;

  // Returns the path of the file that backs the device.
  std::string path() const;
  // Discards the recording so far. Power cuts can be reconstructed only from this moment on.
  void Begin();
  // Returns the number of writes and flushes since Begin.
  uint64_t position() const;
  // Returns the whole content after a power cut that follows the first `position` writes and
  // flushes: everything up to the last flush, and of each later write nothing, everything, or some
  // sectors.
  std::string AfterPowerCut(uint64_t position, sim::RandomStream& random) const;
  // For tests: makes the device acknowledge flushes without making anything durable.
  void IgnoreFlushes();

 private:
  explicit RecordedDevice(std::unique_ptr<Recording> recording);

  const std::unique_ptr<Recording> recording_;
};

}  // namespace paxosstore::sim::calibrate

#endif  // PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_RECORDED_DEVICE_H_
