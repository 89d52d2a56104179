// The content of a disk after a power cut, as a Disk for the recovery code. It is in memory and
// uses the pages of the platter, which are neither copied nor changed. Every write is durable at
// once.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_IMAGE_DISK_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_IMAGE_DISK_H_

#include <paxsim/sim_disk_file.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/runtime/runtime.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

// An in-memory, copy-on-write view of the durable pages of a simulated file.
class ImageFile {
 public:
  ImageFile() = default;
  // Creates a file of `size` bytes whose content is `platter`, the durable pages of a simulated
  // file. `platter` must outlive the file and must not change.
  ImageFile(const SparsePages* platter, uint64_t size)
      : platter_(platter), platter_end_(size), size_(size) {}

  uint64_t size() const { return size_; }
  // Writes `bytes` at `offset`, and grows the file if necessary.
  void Write(uint64_t offset, std::string_view bytes);
  void Zero(uint64_t offset, uint64_t length);
  void SetSize(uint64_t size);
  // Replaces *out with up to `length` bytes of the file, starting at `offset`.
  void Read(uint64_t offset, uint64_t length, std::string* out) const;
  std::string Contents() const;
  std::shared_ptr<ImageFile> Clone() const;

 private:
  // Returns the current content of the page, or nullptr if it is all zeros.
  const PageBytes* Find(uint64_t page) const;
  PageBytes& Make(uint64_t page);

  const SparsePages* platter_ = nullptr;
  // The offset from which `platter_` is ignored, because the file ends or was truncated there.
  uint64_t platter_end_ = 0;
  SparsePages over_;
  uint64_t size_ = 0;
};

using DiskImage = std::map<std::string, std::shared_ptr<ImageFile>, std::less<>>;

struct ImageFaults {
  // Each call of this kind fails.
  enum class Call : uint8_t { kNone, kWrite, kSync, kSyncDirectory, kRename };
  Call failing = Call::kNone;
  // If this is set, each ReadAt passes its bytes through it, and returns its status.
  std::function<absl::Status(std::string* bytes)> on_read = nullptr;

  absl::Status Of(Call call) const {
    return call == failing ? absl::DataLossError("input/output error") : absl::OkStatus();
  }
};

class ImageDisk : public Disk {
 public:
  // Creates a disk with the files of `image`. Completion callbacks run on `executor`, which must
  // outlive the disk. It may be null if the disk is only read.
  ImageDisk(DiskImage image, Executor* executor)
      : image_(std::move(image)), executor_(executor), alive_(std::make_shared<char>()) {}

  [[nodiscard]] absl::StatusOr<std::unique_ptr<File>> Open(std::string_view name,
                                                           OpenMode mode) override;
  [[nodiscard]] absl::Status Rename(std::string_view from, std::string_view to) override;
  [[nodiscard]] absl::Status Remove(std::string_view name) override;
  [[nodiscard]] absl::StatusOr<std::vector<std::string>> List() const override;
  void SyncDirectory(Done done) override;
  uint64_t FreeBytes() const override { return free_bytes_; }

  // Sets what FreeBytes returns. If it is 0, files cannot grow.
  void set_free_bytes(uint64_t bytes) { free_bytes_ = bytes; }
  void set_faults(ImageFaults faults) { faults_ = std::move(faults); }
  const DiskImage& image() const { return image_; }

 private:
  class OpenFile;

  DiskImage image_;
  Executor* const executor_;
  const std::shared_ptr<char> alive_;
  uint64_t free_bytes_ = UINT64_MAX;
  ImageFaults faults_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_IMAGE_DISK_H_
