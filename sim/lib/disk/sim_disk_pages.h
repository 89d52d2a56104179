// A sparse array of bytes in pages of 4096: the content of a simulated file, in the cache or on the
// platter. Absent pages read as zeros and cost nothing.
#ifndef PAXOSSTORE_SIM_LIB_DISK_SIM_DISK_PAGES_H_
#define PAXOSSTORE_SIM_LIB_DISK_SIM_DISK_PAGES_H_

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <string_view>

#include "absl/container/btree_map.h"

namespace paxosstore::sim {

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

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_DISK_SIM_DISK_PAGES_H_
