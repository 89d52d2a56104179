// One simulated file (an inode, not a name): its durable content (the platter), its content in the
// page cache, and the unsynced operations between the two.
//
// Invariant: cache = platter + unsynced operations in their order, except for what a failed sync
// has dropped (then `diverged_`).
#ifndef PAXSIM_SIM_DISK_FILE_H_
#define PAXSIM_SIM_DISK_FILE_H_

#include <paxsim/sim_random.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/container/inlined_vector.h"
#include "absl/functional/function_ref.h"

namespace paxsim {

// A sparse array of bytes in pages of 4096: the content of a simulated file, in the cache or on the
// platter. Absent pages read as zeros and cost nothing.

inline constexpr uint64_t kPageBytes = 4096;
inline constexpr uint64_t kSectorBytes = 512;

using PageBytes = std::array<char, kPageBytes>;

bool AreZeros(std::string_view bytes);

// Calls `fn(page index, offset in the page, length, offset in the range)` for each page that
// [offset, offset + length) touches, in ascending order.
template <typename Fn>
void ForEachPagePiece(uint64_t offset, uint64_t length, Fn fn) {
  for (uint64_t done = 0; done < length;) {
    const uint64_t page = (offset + done) / kPageBytes;
    const uint64_t in_page = (offset + done) % kPageBytes;
    const uint64_t piece = std::min(length - done, kPageBytes - in_page);
    fn(page, in_page, piece, done);
    done += piece;
  }
}

class SparsePages {
 public:
  // Writes `bytes` at `offset`. Whole pages of zeros are not stored, which saves memory because the
  // log fills its files with zeros in advance.
  void Write(uint64_t offset, std::string_view bytes);
  // Sets `length` bytes from `offset` to zero, and frees the pages that the range covers entirely.
  void Zero(uint64_t offset, uint64_t length);
  // Copies the `length` bytes at `offset` to `out`. Pages that are not stored read as zeros.
  void Read(uint64_t offset, uint64_t length, char* out) const;
  // Truncates the content: all bytes from offset `size` on become zero.
  void Cut(uint64_t size);
  void Clear();

  // Returns the page with index `page`, or nullptr if it is not stored (and so reads as zeros).
  const PageBytes* Find(uint64_t page) const;
  // Returns the page with index `page`, creating it with zeros if it is not stored.
  PageBytes& Make(uint64_t page);
  // Replaces the page with index `page` by the same page of `other`.
  void CopyPage(uint64_t page, const SparsePages& other);
  void CopyAll(const SparsePages& other);

  // Returns the byte offset just past the last stored page, or 0 if no page is stored.
  uint64_t end() const { return pages_.empty() ? 0 : (pages_.rbegin()->first + 1) * kPageBytes; }
  // Calls `fn(index, bytes)` for each present page in [first, last], in ascending order.
  template <typename Fn>
  void ForEachPresent(uint64_t first, uint64_t last, Fn fn) const {
    for (auto it = pages_.lower_bound(first); it != pages_.end() && it->first <= last; ++it) {
      fn(it->first, *it->second);
    }
  }

 private:
  static constexpr uint64_t kNone = ~uint64_t{0};

  void Forget();

  absl::btree_map<uint64_t, std::unique_ptr<PageBytes>> pages_;
  // The index of the page that was used last, or kNone. That page is cached in `last_`, because
  // most writes append to it.
  mutable uint64_t last_index_ = kNone;
  mutable PageBytes* last_ = nullptr;
};

// Counts how many unsynced pages were kept, lost or torn (partly written) in crashes and failed
// syncs.
struct PageFates {
  uint64_t kept = 0;
  uint64_t lost = 0;
  uint64_t torn = 0;
};

class Writeback;

class SimDiskFile {
 public:
  explicit SimDiskFile(std::string name) : name_(std::move(name)) {}

  // Returns the file's most recent name, which may not be durable yet. For hooks and messages.
  const std::string& name() const { return name_; }
  void set_name(std::string_view name) { name_ = name; }

  // --- The cache ---

  void Write(uint64_t offset, std::string_view bytes);
  void Truncate(uint64_t size);
  uint64_t size() const { return size_; }
  // Reads up to `length` bytes at `offset` from the page cache, replacing the content of `*out`.
  void Read(uint64_t offset, uint64_t length, std::string* out) const;

  // --- Durability ---

  // Returns the sequence number that the next write or truncation will get. A sync that is
  // requested now covers all operations with lower numbers.
  uint64_t next_operation() const { return first_ + operations_.size(); }
  // Commit makes the operations with sequence numbers below `upto` durable. It calls a RangeFn for
  // each contiguous range of bytes that they wrote.
  using RangeFn = absl::FunctionRef<void(uint64_t offset, std::string_view bytes)>;
  void Commit(uint64_t upto, RangeFn durable);
  // Models a failed sync of the operations numbered below `upto`: some pages become durable, and
  // the others never will, although the cache shows them.
  void FailCommit(uint64_t upto, RandomStream& stream, Ratio torn_inside_sector, PageFates* fates);
  // Models a sync that falsely reports success for this file's unsynced operations numbered below
  // `upto`. Calls `durable` with each byte range that the sync claims to have made durable. The
  // operations stay unsynced, and a power cut before the next real sync loses all of them.
  void Lie(uint64_t upto, RangeFn durable);
  // Models a power cut: a random part of the unsynced operations becomes durable, and the cache is
  // reset to the durable content. Counts the outcomes of the pages in `*fates`.
  void Crash(RandomStream& stream, Ratio torn_inside_sector, PageFates* fates);
  // What the journal of ext4 has decided about this file's operations. Each field is a sequence
  // number, and speaks of the operations below it.
  struct Journaled {
    uint64_t at_least = 0;            // their changes of the size survive a power cut
    uint64_t at_most = ~uint64_t{0};  // no later change of the size survives
    uint64_t allocated = 0;           // their writes to new pages survive
  };
  Journaled& journaled() { return journaled_; }
  // Like Crash, but within the guarantees of ext4 and the limits of journaled().
  void CrashOnExt4(RandomStream& stream, PageFates* fates);

  // --- The platter ---

  uint64_t platter_size() const { return platter_size_; }
  const SparsePages& platter() const { return platter_; }
  // A write or truncation that is in the page cache but not durable yet. `bytes` is valid until the
  // file changes.
  struct Unsynced {
    enum class Kind : uint8_t { kWrite, kZero, kTruncate };
    Kind kind;
    uint64_t offset;         // where the write begins; for kTruncate, the new file size
    uint64_t length;         // the number of bytes written; 0 for kTruncate
    std::string_view bytes;  // the data of a kWrite; empty for the other kinds

    void ApplyTo(SparsePages* pages) const;
    uint64_t SizeAfter(uint64_t size) const {
      return kind == Kind::kTruncate ? offset : std::max(size, offset + length);
    }
  };
  void ForEachUnsynced(absl::FunctionRef<void(const Unsynced&)> fn) const;
  void ReadPlatter(uint64_t offset, uint64_t length, std::string* out) const;
  // Returns an offset after which the file's durable content is all zeros.
  uint64_t platter_data_end() const { return std::min(platter_.end(), platter_size_); }
  // Overwrites the file's durable content directly, to simulate damage. The cache shows the change
  // too, except in pages with unsynced writes. Never grows the file.
  void OverwritePlatter(uint64_t offset, std::string_view bytes);
  // Makes a lost write durable at its intended offset. Unsynced writes, which are newer, take
  // precedence in the cache.
  void Restore(uint64_t offset, std::string_view bytes);
  // Returns a copy of this file that has only the durable content, without the unsynced operations.
  std::shared_ptr<SimDiskFile> ClonePlatter() const;
  // A byte range of the file. LastWrite returns the range of the last unsynced write numbered below
  // `upto`, or a length of 0 if there is none.
  struct Extent {
    uint64_t offset = 0;
    uint64_t length = 0;
  };
  Extent LastWrite(uint64_t upto) const;
  // Whether some data is not durable although a sync has confirmed it.
  bool lied_to() const { return lied_upto_ > first_; }
  // The number of bytes that power cuts have destroyed although a sync had confirmed them.
  uint64_t lied_away() const { return lied_away_; }
  // Inverts a bit of the durable content, and of the cache unless that page has unsynced writes.
  // REQUIRES: offset < platter_size().
  void FlipBit(uint64_t offset, uint32_t bit);
  // Makes reads of the byte at `offset` fail until it is overwritten or truncated away.
  void MakeUnreadable(uint64_t offset) { unreadable_.push_back(offset); }
  bool IsUnreadable(uint64_t offset, uint64_t length) const;
  uint64_t PlatterDigest() const;

 private:
  using OpKind = Unsynced::Kind;
  struct Operation {
    OpKind kind;
    uint64_t offset;    // where the write begins; for kTruncate, the new file size
    uint64_t length;    // the number of bytes written; 0 for kTruncate
    uint64_t bytes_at;  // where a kWrite's data is: it begins at bytes_[bytes_at - bytes_base_]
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

  // Randomly decides which parts of the unsynced operations in `*writeback` become durable at a
  // crash or failed sync, and applies them. Defined in sim_disk.cc.
  void ApplyByChance(Writeback* writeback, RandomStream& stream, Ratio torn_inside_sector,
                     PageFates* fates);
  void ApplyInOrder(Writeback* writeback, RandomStream& stream, PageFates* fates);
  // Lets `apply` write a part of the unsynced operations, drops them all, and resets the cache.
  void LosePower(absl::FunctionRef<void(Writeback*)> apply);

  std::string name_;
  uint64_t size_ = 0;
  uint64_t platter_size_ = 0;
  SparsePages cache_;
  SparsePages platter_;
  bool diverged_ = false;
  std::vector<uint64_t> unreadable_;

  // Operations numbered below this were confirmed by a sync that made nothing durable.
  uint64_t lied_upto_ = 0;
  uint64_t lied_away_ = 0;
  Journaled journaled_;

  uint64_t first_ = 0;  // the sequence number of the oldest unsynced operation, operations_[0]
  std::vector<Operation> operations_;
  std::string bytes_;        // the data of the kWrite operations, concatenated
  uint64_t bytes_base_ = 0;  // the number of bytes dropped from the front of bytes_ so far
};

// The directory of a simulated disk: the file names in the page cache, the durable names (on the
// platter), and the unsynced operations between the two. Renames are atomic: after a crash a
// renamed file has either its old or its new name.

// Counts how many unsynced file creations, renames and removals were kept or lost in crashes.
struct NameFates {
  uint64_t kept = 0;
  uint64_t lost = 0;
};

// Returns the folder that holds `name`: "a/" for "a/b" and for the folder "a/b/", and "" for "a".
std::string_view FolderOf(std::string_view name);

class SimDirectory {
 public:
  using FilePtr = std::shared_ptr<SimDiskFile>;
  using Names = std::map<std::string, FilePtr, std::less<>>;

  // Returns the file with this name in the cache, or nullptr.
  FilePtr Find(std::string_view name) const;
  // Creates and returns an empty file. Its name is not durable until Commit. REQUIRES: no file has
  // this name.
  FilePtr Create(std::string_view name);
  // Renames a file, replacing any file named `to`. Returns false if `from` does not exist.
  bool Rename(std::string_view from, std::string_view to);
  // Removes the file `name`. Returns false if it does not exist.
  bool Remove(std::string_view name);

  const Names& cached() const { return cached_; }
  const Names& durable() const { return durable_; }

  // Returns the sequence number that the next creation, rename or removal will get. A sync that is
  // requested now covers all operations with lower numbers.
  uint64_t next_operation() const { return first_ + operations_.size(); }
  // Makes the operations with sequence numbers below `upto` durable.
  void Commit(uint64_t upto);
  // Like Commit, but only for the operations in `folder` (see FolderOf). A rename between two
  // folders belongs to both, and takes the earlier operations of both with it.
  void CommitFolder(std::string_view folder, uint64_t upto);
  // Erases the files and folders whose own folder a crash has lost.
  void DropOrphans();
  // Returns the files that would exist after a crash that keeps exactly the unsynced operations for
  // which `survives` returns true. `survives` is called once per operation, in order.
  Names NamesAfterCrash(absl::FunctionRef<bool(std::string_view name)> survives) const;
  // Simulates a power loss: randomly keeps or drops each unsynced creation, rename and removal, and
  // counts the outcomes in `*fates`. Afterwards only the durable names exist.
  void Crash(RandomStream& stream, NameFates* fates);
  // Drops the unsynced operations. Afterwards only the durable names exist.
  void DropUnsynced();
  void Clear();
  // Replaces all names with `names` and makes them durable.
  void Reset(Names names);

 private:
  enum class OpKind : uint8_t { kCreate, kRename, kRemove };
  struct Operation {
    OpKind kind;
    std::string name;  // the name that is created or removed; for kRename, the new name
    FilePtr file;
    std::string old_folder = {};  // for kRename, the folder of the old name
    bool committed = false;       // whether CommitFolder has made it durable
  };

  static void Apply(const Operation& op, Names* names);

  Names cached_;
  Names durable_;
  uint64_t first_ = 0;  // the sequence number of the oldest unsynced operation, operations_[0]
  std::vector<Operation> operations_;
};

}  // namespace paxsim

#endif  // PAXSIM_SIM_DISK_FILE_H_
