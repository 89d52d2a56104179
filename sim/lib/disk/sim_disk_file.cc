#include <isa-l/mem_routines.h>
#include <paxsim/sim_disk_file.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <set>
#include <utility>

#include "core/base/check.h"

namespace paxsim {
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

namespace {

constexpr uint64_t kReportBytes = 64 << 10;
// A range that was written with zeros is reported in pieces of this block.
constexpr std::array<char, kReportBytes> kZeroBlock{};

// Returns true if `bytes` are all zeros and at least a page long. Shorter runs of zeros save no
// memory.
bool IsZeroBlock(std::string_view bytes) { return bytes.size() >= kPageBytes && AreZeros(bytes); }

void ReadUpTo(const SparsePages& pages, uint64_t size, uint64_t offset, uint64_t length,
              std::string* out) {
  out->resize(offset >= size ? 0 : std::min(length, size - offset));
  pages.Read(offset, out->size(), out->data());
}

}  // namespace

void SimDiskFile::Log(OpKind kind, uint64_t offset, uint64_t length, std::string_view bytes) {
  operations_.push_back({kind, offset, length, bytes_base_ + bytes_.size()});
  bytes_.append(bytes);
}

void SimDiskFile::Write(uint64_t offset, std::string_view bytes) {
  if (bytes.empty()) return;
  if (IsZeroBlock(bytes)) {
    Log(OpKind::kZero, offset, bytes.size(), {});
    cache_.Zero(offset, bytes.size());
  } else {
    Log(OpKind::kWrite, offset, bytes.size(), bytes);
    cache_.Write(offset, bytes);
  }
  size_ = std::max(size_, offset + bytes.size());
  std::erase_if(unreadable_,
                [&](uint64_t at) { return at >= offset && at - offset < bytes.size(); });
}

void SimDiskFile::Truncate(uint64_t size) {
  if (size == size_) return;
  if (size < size_ && size % kPageBytes != 0) {
    // The rest of the last page is zeroed by a separate write, which may reach the platter although
    // the truncation does not. (Found with `paxsim calibrate` on ext4.)
    const uint64_t page_end = (size / kPageBytes + 1) * kPageBytes;
    Log(OpKind::kZero, size, std::min(size_, page_end) - size, {});
  }
  Log(OpKind::kTruncate, size, 0, {});
  if (size < size_) cache_.Cut(size);
  std::erase_if(unreadable_, [size](uint64_t at) { return at >= size; });
  size_ = size;
}

void SimDiskFile::Read(uint64_t offset, uint64_t length, std::string* out) const {
  ReadUpTo(cache_, size_, offset, length, out);
}

void SimDiskFile::ReadPlatter(uint64_t offset, uint64_t length, std::string* out) const {
  ReadUpTo(platter_, platter_size_, offset, length, out);
}

void SimDiskFile::Unsynced::ApplyTo(SparsePages* pages) const {
  switch (kind) {
    case Kind::kWrite:
      return pages->Write(offset, bytes);
    case Kind::kZero:
      return pages->Zero(offset, length);
    case Kind::kTruncate:
      return pages->Cut(offset);
  }
}

void SimDiskFile::ApplyToPlatter(const Unsynced& op) {
  if (op.kind != OpKind::kTruncate || op.offset < platter_size_) op.ApplyTo(&platter_);
  platter_size_ = op.SizeAfter(platter_size_);
}

void SimDiskFile::Commit(uint64_t upto, RangeFn durable) {
  if (upto <= first_) return;
  const uint64_t count = upto - first_;
  CHECK_LE(count, operations_.size());
  Ranges ranges;
  bool truncated = false;
  for (uint64_t i = 0; i < count; ++i) {
    const Operation& op = operations_[i];
    ApplyToPlatter(View(op));
    if (op.kind == OpKind::kTruncate) {
      truncated = true;
    } else if (op.kind == OpKind::kZero) {
      ranges.push_back({op.offset, op.length, kZeros});
    } else if (!ranges.empty() && ranges.back().bytes_at + ranges.back().length == op.bytes_at &&
               ranges.back().offset + ranges.back().length == op.offset) {
      ranges.back().length += op.length;  // this write extends the previous range
    } else {
      ranges.push_back({op.offset, op.length, op.bytes_at});
    }
  }
  if (truncated || ranges.size() > 1) {
    ReportFromPlatter(std::move(ranges), durable);
  } else {
    Report(ranges, durable);
  }
  DropOperations(count);
}

void SimDiskFile::DropOperations(uint64_t count) {
  const bool all = count == operations_.size();
  const uint64_t keep_from =
      all ? bytes_base_ + bytes_.size() : operations_[static_cast<size_t>(count)].bytes_at;
  bytes_.erase(0, keep_from - bytes_base_);
  bytes_base_ = keep_from;
  operations_.erase(operations_.begin(), operations_.begin() + static_cast<ptrdiff_t>(count));
  first_ += count;
}

void SimDiskFile::Report(const Ranges& ranges, RangeFn durable) const {
  for (const Range& range : ranges) {
    if (range.bytes_at != kZeros) {
      durable(range.offset, {BytesAt(range.bytes_at), range.length});
      continue;
    }
    for (uint64_t done = 0; done < range.length; done += kReportBytes) {
      durable(range.offset + done,
              {kZeroBlock.data(), std::min(kReportBytes, range.length - done)});
    }
  }
}

void SimDiskFile::ReportFromPlatter(Ranges ranges, RangeFn durable) const {
  std::sort(ranges.begin(), ranges.end(),
            [](const Range& a, const Range& b) { return a.offset < b.offset; });
  std::string bytes;
  for (size_t i = 0; i < ranges.size();) {
    const uint64_t start = ranges[i].offset;
    uint64_t end = start;
    for (; i < ranges.size() && ranges[i].offset <= end; ++i) {
      end = std::max(end, ranges[i].offset + ranges[i].length);
    }
    end = std::min(end, platter_size_);
    if (start >= end) continue;
    ReadPlatter(start, end - start, &bytes);
    durable(start, bytes);
  }
}

SimDiskFile::Unsynced SimDiskFile::View(const Operation& op) const {
  const uint64_t stored = op.kind == OpKind::kWrite ? op.length : 0;
  return {op.kind, op.offset, op.length, {BytesAt(op.bytes_at), stored}};
}

void SimDiskFile::ForEachUnsynced(absl::FunctionRef<void(const Unsynced&)> fn) const {
  for (const Operation& op : operations_) fn(View(op));
}

bool SimDiskFile::HasUnsynced(uint64_t page) const {
  return std::any_of(operations_.begin(), operations_.end(), [page](const Operation& op) {
    if (op.kind == OpKind::kTruncate) return true;
    return op.offset / kPageBytes <= page && page <= (op.offset + op.length - 1) / kPageBytes;
  });
}

uint64_t SimDiskFile::PlatterDigest() const {
  uint64_t digest = platter_size_ * 0x9E3779B97F4A7C15ull;
  const auto mix = [&digest](uint64_t word) {
    digest = (digest ^ word) * 0xD6E8FEB86659FD93ull;
    digest ^= digest >> 32;
  };
  platter_.ForEachPresent(0, ~uint64_t{0}, [&](uint64_t page, const PageBytes& bytes) {
    // A page of zeros may be present or absent: both cases must give the same digest.
    if (IsZeroBlock({bytes.data(), bytes.size()})) return;
    mix(page);
    for (size_t i = 0; i < bytes.size(); i += sizeof(uint64_t)) {
      uint64_t word;
      std::memcpy(&word, bytes.data() + i, sizeof(word));
      mix(word);
    }
  });
  return digest;
}

std::string_view FolderOf(std::string_view name) {
  if (name.ends_with('/')) name.remove_suffix(1);
  return name.substr(0, name.rfind('/') + 1);
}

SimDirectory::FilePtr SimDirectory::Find(std::string_view name) const {
  const auto it = cached_.find(name);
  return it == cached_.end() ? nullptr : it->second;
}

SimDirectory::FilePtr SimDirectory::Create(std::string_view name) {
  auto file = std::make_shared<SimDiskFile>(std::string(name));
  const bool inserted = cached_.emplace(name, file).second;
  CHECK(inserted);
  operations_.push_back({OpKind::kCreate, std::string(name), file});
  return file;
}

bool SimDirectory::Rename(std::string_view from, std::string_view to) {
  const FilePtr file = Find(from);
  if (file == nullptr) return false;
  if (from == to) return true;
  operations_.push_back({OpKind::kRename, std::string(to), file, std::string(FolderOf(from))});
  Apply(operations_.back(), &cached_);
  file->set_name(to);
  return true;
}

bool SimDirectory::Remove(std::string_view name) {
  const FilePtr file = Find(name);
  if (file == nullptr) return false;
  operations_.push_back({OpKind::kRemove, std::string(name), file});
  Apply(operations_.back(), &cached_);
  return true;
}

// Earlier operations may have been lost in a crash, so an operation identifies its file as well as
// the name.
void SimDirectory::Apply(const Operation& op, Names* names) {
  if (op.kind == OpKind::kRemove) {
    const auto it = names->find(op.name);
    if (it != names->end() && it->second == op.file) names->erase(it);
    return;
  }
  if (op.kind == OpKind::kRename) {
    // A file has at most one name. The old name usually sorts just behind the new one.
    const auto is_file = [&op](const auto& entry) { return entry.second == op.file; };
    auto old = std::find_if(names->lower_bound(op.name), names->end(), is_file);
    if (old == names->end()) old = std::ranges::find_if(*names, is_file);
    if (old != names->end()) names->erase(old);
  }
  (*names)[op.name] = op.file;
}

void SimDirectory::Commit(uint64_t upto) {
  if (upto <= first_) return;
  const uint64_t count = upto - first_;
  for (uint64_t i = 0; i < count; ++i) {
    if (!operations_[i].committed) Apply(operations_[i], &durable_);
  }
  operations_.erase(operations_.begin(), operations_.begin() + static_cast<ptrdiff_t>(count));
  first_ = upto;
}

void SimDirectory::CommitFolder(std::string_view folder, uint64_t upto) {
  std::set<std::string_view> folders = {folder};
  std::vector<Operation*> covered;  // the newest first
  for (uint64_t number = upto; number > first_; --number) {
    Operation& op = operations_[number - 1 - first_];
    const std::string_view to = FolderOf(op.name);
    const std::string_view from = op.kind == OpKind::kRename ? op.old_folder : to;
    if (op.committed || (!folders.contains(from) && !folders.contains(to))) continue;
    folders.insert({from, to});
    covered.push_back(&op);
  }
  for (auto op = covered.rbegin(); op != covered.rend(); ++op) {
    Apply(**op, &durable_);
    (*op)->committed = true;
  }
  for (; !operations_.empty() && operations_.front().committed; ++first_) {
    operations_.erase(operations_.begin());
  }
}

void SimDirectory::DropOrphans() {
  // A folder sorts before its contents, so one pass suffices.
  for (auto it = cached_.begin(); it != cached_.end();) {
    const std::string_view folder = FolderOf(it->first);
    if (folder.empty() || cached_.contains(folder)) {
      ++it;
    } else {
      durable_.erase(it->first);
      it = cached_.erase(it);
    }
  }
}

SimDirectory::Names SimDirectory::NamesAfterCrash(
    absl::FunctionRef<bool(std::string_view name)> survives) const {
  Names names = durable_;
  for (const Operation& op : operations_) {
    if (!op.committed && survives(op.name)) Apply(op, &names);
  }
  return names;
}

void SimDirectory::Crash(RandomStream& stream, NameFates* fates) {
  durable_ = NamesAfterCrash([&](std::string_view) {
    const bool survives = stream.Chance({1, 2});
    ++(survives ? fates->kept : fates->lost);
    return survives;
  });
  DropUnsynced();
}

void SimDirectory::DropUnsynced() {
  first_ += operations_.size();
  operations_.clear();
  for (const auto& [name, file] : durable_) file->set_name(name);
  cached_ = durable_;
}

void SimDirectory::Clear() {
  first_ += operations_.size();
  operations_.clear();
  cached_.clear();
  durable_.clear();
}

void SimDirectory::Reset(Names names) {
  Clear();
  cached_ = names;
  durable_ = std::move(names);
}

}  // namespace paxsim
