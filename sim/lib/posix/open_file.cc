#include "sim/lib/posix/open_file.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <utility>

namespace paxsim::posix {
namespace {

constexpr int64_t kFileBytesMax = int64_t{1} << 40;

}  // namespace

Result ResultOf(const absl::Status& status) {
  return status.ok() ? 0 : absl::IsResourceExhausted(status) ? -ENOSPC : -EIO;
}

void FillRandomly(Process& process, std::span<char> bytes) {
  RandomStream stream = process.Draw("random bytes");
  uint64_t word = 0;
  for (size_t i = 0; i < bytes.size(); ++i, word >>= 8) {
    if (i % sizeof(word) == 0) word = stream.Next();
    bytes[i] = static_cast<char>(word);
  }
}

void Inode::Stat(Process& process, struct stat* out) const {
  const std::shared_ptr<SimDiskFile> contents = file.lock();
  *out = {};
  // C code recognises a file by these two numbers, so each life has its own device.
  out->st_dev = (uint64_t{process.id().value()} << 32) + process.starts();
  out->st_ino = number;
  out->st_mode = type | (type == S_IFDIR ? 0755 : 0644);
  out->st_nlink =
      contents == nullptr || process.disk_model().directory().Find(contents->name()) == contents;
  out->st_size = contents == nullptr ? 0 : static_cast<off_t>(contents->size());
  out->st_blksize = kPageBytes;
  out->st_blocks = (out->st_size + 511) / 512;
}

OpenFile::OpenFile(Process* process, SimDisk* disk, Inode* inode, std::unique_ptr<File> file,
                   std::string name, int flags)
    : process_(process),
      disk_(disk),
      inode_(inode),
      file_(std::move(file)),
      name_(std::move(name)),
      flags_(flags) {}

OpenFile::~OpenFile() { std::erase(inode_->lockers, this); }

void OpenFile::set_appends(bool appends) {
  flags_ = (flags_ & ~O_APPEND) | (appends ? O_APPEND : 0);
}

bool OpenFile::readable() const { return (flags_ & O_ACCMODE) != O_WRONLY; }
bool OpenFile::writable() const { return (flags_ & O_ACCMODE) != O_RDONLY; }

int64_t OpenFile::size() const {
  return file_ == nullptr ? 0 : static_cast<int64_t>(*file_->Size());
}

Result OpenFile::Read(std::span<char> out, int64_t offset) {
  if (!readable()) return -EBADF;
  if (inode_->type == S_IFDIR) return -EISDIR;
  if (inode_->type == S_IFCHR) return FillRandomly(*process_, out), std::ssize(out);
  const auto from = static_cast<uint64_t>(offset == kAtPosition ? position_ : offset);
  std::string bytes;
  if (const Result read = ResultOf(file_->ReadAt(from, out.size(), &bytes)); read < 0) return read;
  std::ranges::copy(bytes, out.begin());
  if (offset == kAtPosition) position_ += std::ssize(bytes);
  return std::ssize(bytes);
}

Result OpenFile::Write(std::string_view bytes, int64_t offset) {
  if (!writable()) return -EBADF;
  if (bytes.empty() || file_ == nullptr) return std::ssize(bytes);
  // On Linux, even pwrite appends to a file that was opened with O_APPEND.
  const int64_t from = (flags_ & O_APPEND) != 0 ? size()
                       : offset == kAtPosition  ? position_
                                                : offset;
  if (from > kFileBytesMax) return -EFBIG;
  const Result error = ResultOf(file_->WriteAt(static_cast<uint64_t>(from), bytes));
  // A full disk writes as much as fits.
  const int64_t end = std::min(from + std::ssize(bytes), size());
  if (end <= from) return error;
  UpdateMappings(static_cast<uint64_t>(from), static_cast<uint64_t>(end));
  if (offset == kAtPosition) position_ = end;
  const Result synced = (flags_ & O_DSYNC) != 0 ? Sync() : 0;  // O_SYNC includes this bit.
  return synced < 0 ? synced : end - from;
}

Result OpenFile::Seek(int64_t offset, int whence) {
  if (whence == SEEK_DATA || whence == SEEK_HOLE) {  // A file system need not report its holes.
    if (offset < 0 || offset >= size()) return -ENXIO;
    return position_ = whence == SEEK_DATA ? offset : size();
  }
  if (whence != SEEK_SET && whence != SEEK_CUR && whence != SEEK_END) return -EINVAL;
  const int64_t base = whence == SEEK_SET ? 0 : whence == SEEK_CUR ? position_ : size();
  if (offset < -base || offset > kFileBytesMax - base) return -EINVAL;
  return position_ = base + offset;
}

Result OpenFile::Truncate(int64_t new_size) {
  if (new_size < 0 || file_ == nullptr || !writable()) return -EINVAL;
  if (new_size > kFileBytesMax) return -EFBIG;
  const int64_t old_size = size();
  const Result result = ResultOf(file_->Truncate(static_cast<uint64_t>(new_size)));
  UpdateMappings(static_cast<uint64_t>(new_size), static_cast<uint64_t>(old_size));
  return result;
}

Result OpenFile::Allocate(int64_t offset, int64_t length, bool keep_size) {
  if (offset < 0 || length <= 0) return -EINVAL;
  if (!writable()) return -EBADF;
  if (length > kFileBytesMax - offset) return -EFBIG;
  return keep_size || offset + length <= size() ? 0 : Truncate(offset + length);
}

Result OpenFile::Sync() {
  if (inode_->type == S_IFCHR) return -EINVAL;
  return ResultOf(process_->Await<absl::Status>([this](auto done) {
    file_ == nullptr ? disk_->SyncFolder(name_, done) : file_->Sync(done);
  }));
}

Result OpenFile::Flock(int operation) {
  const int kind = operation & ~LOCK_NB;
  if (kind != LOCK_SH && kind != LOCK_EX && kind != LOCK_UN) return -EINVAL;
  std::erase(inode_->lockers, this);
  if (kind == LOCK_UN) return 0;
  const auto is_free = [&] {
    return inode_->lockers.empty() || (kind == LOCK_SH && !inode_->locked_exclusively);
  };
  if (!is_free()) {
    if ((operation & LOCK_NB) != 0) return -EWOULDBLOCK;
    process_->WaitUntil(is_free);
  }
  inode_->lockers.push_back(this);
  inode_->locked_exclusively = kind == LOCK_EX;
  return 0;
}

void OpenFile::UpdateMappings(uint64_t from, uint64_t to) {
  for (const auto& [memory, offset] : inode_->mappings) {
    const uint64_t begin = std::max(from, offset), end = std::min(to, offset + memory.size());
    if (begin >= end) continue;
    std::string bytes;
    inode_->file.lock()->Read(begin, end - begin, &bytes);
    bytes.resize(end - begin);
    // The replacement of mprotect refuses to make such a mapping writable.
    syscall(SYS_mprotect, memory.data(), memory.size(), PROT_READ | PROT_WRITE);
    std::ranges::copy(bytes, memory.data() + (begin - offset));
    mprotect(memory.data(), memory.size(), PROT_READ);
  }
}

}  // namespace paxsim::posix
