// A sparse array of bytes in pages of 4096: the content of a simulated file, in the cache or on the
// platter. Absent pages read as zeros and cost nothing.
#ifndef PAXOSSTORE_SIM_DISK_SIM_DISK_PAGES_H_
#define PAXOSSTORE_SIM_DISK_SIM_DISK_PAGES_H_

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
  // Pages that are written as zeros stay absent: a log fills its files with zeros in advance.
  void Write(uint64_t offset, std::string_view bytes);
  // Drops pages that become completely zero.
  void Zero(uint64_t offset, uint64_t length);
  // Fills out[0, length).
  void Read(uint64_t offset, uint64_t length, char* out) const;
  // Sets everything from `size` on to zero.
  void Cut(uint64_t size);
  void Clear();

  // Returns nullptr if the page is absent.
  const PageBytes* Find(uint64_t page) const;
  // Returns the page. If it is absent, it is created with zeros.
  PageBytes& Make(uint64_t page);
  // Copies the page from `other`.
  void CopyPage(uint64_t page, const SparsePages& other);
  void CopyAll(const SparsePages& other);

  // The end of the last present page.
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
  // The last page used is cached, because most writes append to it.
  mutable uint64_t last_index_ = kNone;
  mutable PageBytes* last_ = nullptr;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_DISK_SIM_DISK_PAGES_H_
