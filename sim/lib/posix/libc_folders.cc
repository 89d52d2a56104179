// The functions of the C library that list a directory.
#include <dirent.h>
#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <map>

#include "sim/lib/posix/call.h"
#include "sim/lib/posix/libc.h"

namespace paxsim::posix {
namespace {

// What a DIR* of a simulated folder points to.
struct Listing {
  int descriptor;
  std::vector<FileSystem::Entry> entries = {};  // taken by the first readdir
  size_t next = 0;
  dirent current = {};
};
using Listings = std::map<const void*, std::unique_ptr<Listing>>;  // never iterated

// Returns null if `stream` is real.
Listing* ListingOf(DIR* stream) {
  Listings* const all = Caller() == nullptr ? nullptr : Caller()->Find<Listings>();
  return all != nullptr && all->contains(stream) ? all->at(stream).get() : nullptr;
}

void RefuseListing(const char* call, DIR* stream) {
  if (ListingOf(stream) != nullptr) Refuse(call, "use readdir and rewinddir instead");
}

}  // namespace

LIBC(DIR*, fdopendir, int fd) {
  if (!IsSimulated(fd)) return REAL(fdopendir)(fd);
  const std::shared_ptr<OpenFile> file = FileSystem::Of(*Caller()).Find(fd);
  if (file == nullptr) return errno = EBADF, nullptr;
  if (file->inode().type != S_IFDIR) return errno = ENOTDIR, nullptr;
  auto* const listing = new Listing{fd};
  StateOf<Listings>(*Caller())[listing].reset(listing);
  return reinterpret_cast<DIR*>(listing);
}

LIBC(DIR*, opendir, const char* path) {
  if (!Resolve("opendir", AT_FDCWD, path, Access::kReads).has_value()) return REAL(opendir)(path);
  const int fd = ::open(path, O_RDONLY | O_DIRECTORY);
  return fd < 0 ? nullptr : paxsim_fdopendir(fd);
}

LIBC(dirent*, readdir, DIR* stream) {
  Listing* const listing = ListingOf(stream);
  if (listing == nullptr) return REAL(readdir)(stream);
  if (listing->next == 0) {
    PerformOn("readdir", listing->descriptor, [listing](OpenFile& folder) {
      listing->entries = FileSystem::Of(*Caller()).List(folder.name());
      return 0;
    });
  }
  if (listing->next >= listing->entries.size()) return nullptr;
  const FileSystem::Entry& entry = listing->entries[listing->next++];
  dirent& out = listing->current = {};
  out.d_ino = entry.inode->number;
  out.d_reclen = sizeof(out);
  out.d_type = entry.inode->type == S_IFDIR ? DT_DIR : DT_REG;
  entry.name.copy(out.d_name, sizeof(out.d_name) - 1);
  return &out;
}
LIBC_ALIAS(readdir64, readdir);

LIBC(void, rewinddir, DIR* stream) {
  Listing* const listing = ListingOf(stream);
  if (listing == nullptr) return REAL(rewinddir)(stream);
  listing->next = 0;
}

LIBC(int, dirfd, DIR* stream) {
  const Listing* const listing = ListingOf(stream);
  return listing == nullptr ? REAL(dirfd)(stream) : listing->descriptor;
}

LIBC(int, closedir, DIR* stream) {
  if (ListingOf(stream) == nullptr) return REAL(closedir)(stream);
  const int fd = paxsim_dirfd(stream);
  StateOf<Listings>(*Caller()).erase(stream);
  return ::close(fd);
}

LIBC(int, readdir_r, DIR* stream, dirent* entry, dirent** result) {
  RefuseListing("readdir_r", stream);
  return REAL(readdir_r)(stream, entry, result);
}
LIBC_ALIAS(readdir64_r, readdir_r);

LIBC(long, telldir, DIR* stream) {
  RefuseListing("telldir", stream);
  return REAL(telldir)(stream);
}

LIBC(void, seekdir, DIR* stream, long position) {
  RefuseListing("seekdir", stream);
  REAL(seekdir)(stream, position);
}

}  // namespace paxsim::posix
