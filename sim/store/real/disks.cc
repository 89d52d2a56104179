#include "sim/store/real/disks.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <system_error>

#include "storage/log/format.h"

namespace paxosstore::sim::real {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::seconds kSettled{1};
constexpr int kTries = 1000;

// IDENTITY is spared because only an operator can restore it. LOCK has no content.
bool IsSpared(const fs::path& file) {
  return file.filename() == "IDENTITY" || file.filename() == "LOCK";
}

// Returns the non-empty files that are not spared, sorted by path. Files that disappear during the
// listing are omitted.
std::vector<fs::path> FilesIn(const fs::path& folder) {
  std::vector<fs::path> files;
  std::error_code error;
  for (fs::recursive_directory_iterator it(folder, error), end; !error && it != end;
       it.increment(error)) {
    std::error_code ignored;
    const bool empty = fs::file_size(it->path(), ignored) == 0;
    if (it->is_regular_file(ignored) && !empty && !IsSpared(it->path())) {
      files.push_back(it->path());
    }
  }
  std::sort(files.begin(), files.end());
  return files;
}

bool IsLog(const fs::path& file) {
  return storage::ParseSlotName(file.filename().string()).has_value();
}

void Replace(const fs::path& folder, const fs::path& by) {
  std::error_code ignored;
  fs::remove_all(folder, ignored);
  fs::copy(by, folder, fs::copy_options::recursive, ignored);
}

// Flips one bit of a byte that is not 0, because much of a log is not written yet. Returns false if
// it finds no such byte.
bool FlipBit(int fd, uint64_t size, sim::RandomStream& random) {
  for (int i = 0; i < kTries; ++i) {
    const auto at = static_cast<off_t>(random.Below(size));
    char byte = 0;
    if (::pread(fd, &byte, 1, at) != 1 || byte == 0) continue;
    byte = static_cast<char>(byte ^ 1 << random.Below(8));
    return ::pwrite(fd, &byte, 1, at) == 1;
  }
  return false;
}

}  // namespace

void Disks::Fill(NodeId node) {
  const int fd = ::open(Ballast(node).c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
  // Write smaller and smaller pieces, until not one page is left.
  for (size_t bytes = 1 << 20; bytes >= 4096; bytes /= 2) {
    const std::string piece(bytes, 'x');
    while (::write(fd, piece.data(), bytes) > 0) {
    }
  }
  ::close(fd);
}

void Disks::Free(NodeId node) {
  std::error_code ignored;
  fs::remove(Ballast(node), ignored);
}

void Disks::Rot(NodeId node, uint64_t bits) {
  std::vector<fs::path> files = FilesIn(Store(node));
  std::erase_if(files, [](const fs::path& file) {
    std::error_code error;
    return fs::last_write_time(file, error) + kSettled > fs::file_time_type::clock::now();
  });
  if (files.empty()) return;
  const fs::path& file = files[random_.Below(files.size())];
  std::error_code ignored;
  const uint64_t size = fs::file_size(file, ignored);
  const int fd = ::open(file.c_str(), O_RDWR | O_CLOEXEC);
  for (uint64_t i = 0; fd >= 0 && i < bits; ++i) {
    if (!FlipBit(fd, size, random_)) break;
  }
  ::close(fd);
}

void Disks::Snapshot(NodeId node) {
  const bool was_paused = cluster_->paused(node);
  // Pause the node so that the copy is a point-in-time snapshot.
  cluster_->Pause(node);
  Replace(Copy(node), Store(node));
  if (!was_paused) cluster_->Resume(node);
}

void Disks::RollBack(NodeId node) {
  cluster_->Kill(node);
  if (!fs::exists(Copy(node))) return;
  Replace(Store(node), Copy(node));
  cluster_->TellRestored(node);
}

void Disks::Wipe(NodeId node) {
  cluster_->Kill(node);
  std::error_code ignored;
  fs::remove_all(Store(node), ignored);
}

void Disks::LoseFile(NodeId node, uint64_t which) {
  cluster_->Kill(node);
  const std::vector<fs::path> files = FilesIn(Store(node));
  std::error_code ignored;
  if (!files.empty()) fs::remove(files[which % files.size()], ignored);
}

void Disks::ReturnOldFile(NodeId node, uint64_t which) {
  cluster_->Kill(node);
  std::vector<fs::path> files = FilesIn(Copy(node));
  // An old state of the log's last file can look like a log that ended there.
  std::erase_if(files, IsLog);
  if (files.empty()) return;
  const fs::path& old = files[which % files.size()];
  std::error_code ignored;
  fs::copy_file(old, Store(node) / fs::relative(old, Copy(node)),
                fs::copy_options::overwrite_existing, ignored);
}

}  // namespace paxosstore::sim::real
