#include "sim/lib/disk/sim_disk_pages.h"

#include <isa-l/mem_routines.h>

#include <cstring>

namespace paxosstore::sim {
namespace {

// This avoids memcpy: if g++ knows that the length is at most a page, it replaces memcpy by an
// instruction with a high startup cost.
void Copy(const char* from, uint64_t length, char* to) { std::memmove(to, from, length); }

}  // namespace

bool AreZeros(std::string_view bytes) {
  // isal_zero_detect only reads the buffer, although its parameter is not const.
  return isal_zero_detect(const_cast<char*>(bytes.data()), bytes.size()) == 0;
}

const PageBytes* SparsePages::Find(uint64_t page) const {
  if (page == last_index_) return last_;
  const auto it = pages_.find(page);
  if (it == pages_.end()) return nullptr;
  last_index_ = page;
  last_ = it->second.get();
  return last_;
}

PageBytes& SparsePages::Make(uint64_t page) {
  if (page == last_index_) return *last_;
  std::unique_ptr<PageBytes>& bytes = pages_[page];
  if (bytes == nullptr) bytes = std::make_unique<PageBytes>();
  last_index_ = page;
  last_ = bytes.get();
  return *last_;
}

void SparsePages::Forget() {
  last_index_ = kNone;
  last_ = nullptr;
}

void SparsePages::Write(uint64_t offset, std::string_view bytes) {
  ForEachPagePiece(offset, bytes.size(),
                   [&](uint64_t page, uint64_t in_page, uint64_t length, uint64_t done) {
                     const std::string_view piece = bytes.substr(done, length);
                     if (length == kPageBytes && AreZeros(piece)) {
                       Zero(page * kPageBytes, kPageBytes);
                     } else {
                       Copy(piece.data(), length, Make(page).data() + in_page);
                     }
                   });
}

void SparsePages::Zero(uint64_t offset, uint64_t length) {
  if (length == 0) return;
  Forget();
  const uint64_t end = offset + length;
  auto it = pages_.lower_bound(offset / kPageBytes);
  while (it != pages_.end() && it->first * kPageBytes < end) {
    const uint64_t page_start = it->first * kPageBytes;
    const uint64_t from = std::max(offset, page_start) - page_start;
    const uint64_t to = std::min(end - page_start, kPageBytes);
    if (from == 0 && to == kPageBytes) {
      it = pages_.erase(it);
      continue;
    }
    std::memset(it->second->data() + from, 0, to - from);
    ++it;
  }
}

void SparsePages::Cut(uint64_t size) {
  // No file reaches the end of the number range.
  Zero(size, ~uint64_t{0} - size);
}

void SparsePages::Clear() {
  Forget();
  pages_.clear();
}

void SparsePages::Read(uint64_t offset, uint64_t length, char* out) const {
  if (length == 0) return;
  const uint64_t end = offset + length;
  uint64_t at = offset;
  const auto zeros_up_to = [&](uint64_t place) { std::memset(out + (at - offset), 0, place - at); };
  ForEachPresent(offset / kPageBytes, (end - 1) / kPageBytes,
                 [&](uint64_t page, const PageBytes& bytes) {
                   const uint64_t from = std::max(at, page * kPageBytes);
                   zeros_up_to(from);
                   at = std::min(end, (page + 1) * kPageBytes);
                   Copy(bytes.data() + from % kPageBytes, at - from, out + (from - offset));
                 });
  zeros_up_to(end);
}

void SparsePages::CopyPage(uint64_t page, const SparsePages& other) {
  const PageBytes* bytes = other.Find(page);
  if (bytes == nullptr) {
    Zero(page * kPageBytes, kPageBytes);
  } else {
    Make(page) = *bytes;
  }
}

void SparsePages::CopyAll(const SparsePages& other) {
  Clear();
  for (const auto& [page, bytes] : other.pages_) {
    pages_.emplace_hint(pages_.end(), page, std::make_unique<PageBytes>(*bytes));
  }
}

}  // namespace paxosstore::sim
