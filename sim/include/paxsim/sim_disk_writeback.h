// Models which unsynced data of a file becomes durable (reaches the platter) at a power loss or a
// failed sync.
//
// Data and size become durable independently: pages are written back one by one, at any time, in
// any order, while the size and truncations go through a journal, in order. So the size is that of
// some moment since the last sync, and each page has a fate of its own. But a file grows as its
// pages are written back: it may also end with any of the pages by which it grew. (Found with
// `paxsim calibrate` on ext4.)
//
// The caller chooses the outcome: sim_disk.cc draws one at random, and
// sim/store/oracles/probe/crash_image.cc enumerates them.
#ifndef PAXSIM_SIM_DISK_WRITEBACK_H_
#define PAXSIM_SIM_DISK_WRITEBACK_H_

#include <paxsim/sim_disk_file.h>

#include <cstdint>
#include <map>
#include <vector>

#include "absl/functional/function_ref.h"

namespace paxsim {

struct PageFate {
  // A part of a page, which ends at byte `until` and begins where the previous span ends. Only the
  // first `writes` unsynced writes to the page survive in this part. The caller must fill `spans`
  // so that they cover the whole page, in ascending order.
  struct Span {
    uint64_t until;
    uint32_t writes;
  };
  std::vector<Span> spans;
  uint32_t writes = 0;                  // the number of unsynced writes to the page
  uint64_t low = kPageBytes, high = 0;  // the unsynced writes lie in bytes [low, high) of the page
};

// The size of a file, in bytes, at its last sync or truncation (`from`) and after the later writes
// (`to`).
struct Growth {
  uint64_t from;
  uint64_t to;

  // Returns the number of page boundaries strictly between the sizes `from` and `to`. After a crash
  // the file may end at any of them. PageEnd numbers them from 0.
  uint64_t page_ends() const {
    return to > PageEnd(0) ? (to - 1) / kPageBytes - from / kPageBytes : 0;
  }
  uint64_t PageEnd(uint64_t number) const { return (from / kPageBytes + 1 + number) * kPageBytes; }
};

class Writeback {
 public:
  // Prepares the partial write-back of the first `count` unsynced operations of `file`. `file` must
  // keep these operations until the last Replay ends.
  Writeback(const SimDiskFile& file, uint64_t count);
  explicit Writeback(const SimDiskFile& file) : Writeback(file, ~uint64_t{0}) {}

  uint64_t count() const { return operations_.size(); }
  // Returns the pages that the unsynced operations may change, by page index. The caller fills in
  // each PageFate::spans to choose which writes survive.
  std::map<uint64_t, PageFate>& pages() { return pages_; }
  // Returns the old and new size of the file if the file system's journal has committed the first
  // `journal` unsynced operations.
  const Growth& growth(uint64_t journal) const { return growth_[journal]; }

  // Corrects the chosen spans for ext4 with data=ordered, whose journal has committed `journal`
  // operations. The appends among them survive, and so do the first `allocated` operations in pages
  // that had no block. A write to a page that an uncommitted truncation has freed is lost.
  void OrderData(uint64_t journal, uint64_t allocated);

  // Replay calls an ApplyFn, in order, for each write and truncation that becomes durable, given
  // that the file system's journal has committed `journal` operations and the file ends at `size`.
  using ApplyFn = absl::FunctionRef<void(const SimDiskFile::Unsynced&)>;
  void Replay(uint64_t journal, uint64_t size, ApplyFn apply) const;

 private:
  std::vector<SimDiskFile::Unsynced> operations_;
  std::vector<Growth> growth_;
  std::map<uint64_t, PageFate> pages_;
};

}  // namespace paxsim

#endif  // PAXSIM_SIM_DISK_WRITEBACK_H_
