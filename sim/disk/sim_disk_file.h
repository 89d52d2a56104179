// One simulated file (an inode, not a name): its platter, its cache, and the operations between the
// two.
//
// Invariant: cache = platter + unsynced operations in their order, except for what a failed sync
// has dropped (then `diverged_`).
#ifndef PAXOSSTORE_SIM_DISK_SIM_DISK_FILE_H_
#define PAXOSSTORE_SIM_DISK_SIM_DISK_FILE_H_

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/inlined_vector.h"
#include "absl/functional/function_ref.h"
#include "sim/disk/sim_disk_pages.h"
#include "sim/kernel/sim_random.h"

namespace paxosstore::sim {

// The effect of crashes on unsynced pages.
struct PageFates {
  uint64_t kept = 0;
  uint64_t lost = 0;
  uint64_t torn = 0;
};

class Writeback;

class SimDiskFile {
 public:
  explicit SimDiskFile(std::string name) : name_(std::move(name)) {}

  // The newest name in the cache's directory, for hooks and messages.
  const std::string& name() const { return name_; }
  void set_name(std::string_view name) { name_ = name; }

  // --- The cache ---

  void Write(uint64_t offset, std::string_view bytes);
  void Truncate(uint64_t size);
  uint64_t size() const { return size_; }
  // Replaces *out with up to `length` bytes.
  void Read(uint64_t offset, uint64_t length, std::string* out) const;

  // --- Durability ---

  // The number of the next operation. A sync that is called now covers all earlier ones.
  uint64_t next_operation() const { return first_ + operations_.size(); }
  // Moves the operations before `upto` to the platter. Calls `durable` for each contiguous range of
  // bytes that they wrote.
  using RangeFn = absl::FunctionRef<void(uint64_t offset, std::string_view bytes)>;
  void Commit(uint64_t upto, RangeFn durable);
  // Models a failed sync of the operations before `upto`: some pages reach the platter, the others
  // never will, although the cache shows them.
  void FailCommit(uint64_t upto, RandomStream& stream, Ratio torn_inside_sector, PageFates* fates);
  // Models a lying sync of the operations before `upto`: calls `durable` like Commit, but the
  // operations stay unsynced. A power cut before the next real sync loses all of them.
  void Lie(uint64_t upto, RangeFn durable);
  // Models a power cut: some of the unsynced operations reach the platter. Then the cache equals
  // the platter.
  void Crash(RandomStream& stream, Ratio torn_inside_sector, PageFates* fates);

  // --- The platter ---

  uint64_t platter_size() const { return platter_size_; }
  const SparsePages& platter() const { return platter_; }
  // The operations between the platter and the cache, in their order. The views are valid until the
  // next change.
  struct Unsynced {
    enum class Kind : uint8_t { kWrite, kZero, kTruncate };
    Kind kind;
    uint64_t offset;         // kTruncate: the new size
    uint64_t length;         // kTruncate: 0
    std::string_view bytes;  // only for kWrite

    void ApplyTo(SparsePages* pages) const;
    uint64_t SizeAfter(uint64_t size) const {
      return kind == Kind::kTruncate ? offset : std::max(size, offset + length);
    }
  };
  void ForEachUnsynced(absl::FunctionRef<void(const Unsynced&)> fn) const;
  void ReadPlatter(uint64_t offset, uint64_t length, std::string* out) const;
  // The end of the bytes on the platter that may be different from zero.
  uint64_t platter_data_end() const { return std::min(platter_.end(), platter_size_); }
  // Changes the content of the platter without any operation. The cache shows the change too,
  // except in pages with unsynced writes. Never grows the file.
  void OverwritePlatter(uint64_t offset, std::string_view bytes);
  // Applies a lost write to its intended place. Unsynced writes, which are newer, take precedence
  // in the cache.
  void Restore(uint64_t offset, std::string_view bytes);
  // Returns a file with the same name and platter, and without unsynced operations.
  std::shared_ptr<SimDiskFile> ClonePlatter() const;
  // The range of the last write among the operations before `upto`; a length of 0 if there is none.
  struct Extent {
    uint64_t offset = 0;
    uint64_t length = 0;
  };
  Extent LastWrite(uint64_t upto) const;
  // Whether some data is not durable although a sync has confirmed it.
  bool lied_to() const { return lied_upto_ > first_; }
  // The number of bytes that power cuts have destroyed although a sync had confirmed them.
  uint64_t lied_away() const { return lied_away_; }
  // Inverts a bit on the platter, and in the cache unless that page has unsynced writes. REQUIRES:
  // offset < platter_size().
  void FlipBit(uint64_t offset, uint32_t bit);
  // Reads of this byte fail until it is overwritten or truncated away.
  void MakeUnreadable(uint64_t offset) { unreadable_.push_back(offset); }
  bool IsUnreadable(uint64_t offset, uint64_t length) const;
  uint64_t PlatterDigest() const;

 private:
  using OpKind = Unsynced::Kind;
  struct Operation {
    OpKind kind;
    uint64_t offset;  // kTruncate: the new size
    uint64_t length;  // kTruncate: 0
    uint64_t
        bytes_at;  // kWrite: the place in bytes_, counted from the first byte ever stored there
  };
  struct Range {
    uint64_t offset;
    uint64_t length;
    uint64_t bytes_at;
  };

  using Ranges = absl::InlinedVector<Range, 4>;
  // The value of Range::bytes_at for a range of zeros.
  static constexpr uint64_t kZeros = ~uint64_t{0};

  void Log(OpKind kind, uint64_t offset, uint64_t length, std::string_view bytes);
  const char* BytesAt(uint64_t bytes_at) const { return bytes_.data() + (bytes_at - bytes_base_); }
  Unsynced View(const Operation& op) const;
  void ApplyToPlatter(const Unsynced& op);
  void DropOperations(uint64_t count);
  bool HasUnsynced(uint64_t page) const;
  void CountLiedAway();
  void Report(const Ranges& ranges, RangeFn durable) const;
  void ReportFromPlatter(Ranges ranges, RangeFn durable) const;

  // Draws what reaches the platter without a sync. Defined in sim_disk_crash.cc.
  void ApplyByChance(Writeback* writeback, RandomStream& stream, Ratio torn_inside_sector,
                     PageFates* fates);

  std::string name_;
  uint64_t size_ = 0;
  uint64_t platter_size_ = 0;
  SparsePages cache_;
  SparsePages platter_;
  bool diverged_ = false;
  std::vector<uint64_t> unreadable_;

  uint64_t lied_upto_ = 0;  // a sync that lied has confirmed the operations before this one
  uint64_t lied_away_ = 0;

  uint64_t first_ = 0;  // number of operations_[0]
  std::vector<Operation> operations_;
  std::string bytes_;        // the data of the kWrite operations, concatenated
  uint64_t bytes_base_ = 0;  // the `bytes_at` position of bytes_[0]
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_DISK_SIM_DISK_FILE_H_
