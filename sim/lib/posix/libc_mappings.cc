// The functions of the C library that map files into memory. The mapping of a simulated file is a
// copy, which later writes to the file update.
#include <sys/mman.h>

#include <algorithm>
#include <cerrno>
#include <map>

#include "sim/lib/posix/call.h"
#include "sim/lib/posix/libc.h"

namespace paxsim::posix {
namespace {

// The shared mappings of one life by their first byte. The order decides nothing.
struct SharedMapping {
  size_t size;
  Inode* inode;
};
using SharedMappings = std::map<char*, SharedMapping>;

size_t WholePages(size_t size) { return (size + kPageBytes - 1) / kPageBytes * kPageBytes; }

// Returns the shared mapping of a simulated file that overlaps a range, or null. Allocators map
// memory too, so this function must not allocate.
SharedMappings::value_type* MappingIn(void* address, size_t size) {
  SharedMappings* const all = Caller() == nullptr ? nullptr : Caller()->Find<SharedMappings>();
  if (all == nullptr) return nullptr;
  auto found = all->lower_bound(static_cast<char*>(address) + size);
  if (found == all->begin()) return nullptr;
  --found;
  return found->first + found->second.size > address ? &*found : nullptr;
}

[[noreturn]] void RefuseWritableMapping() {
  Refuse("a writable shared mmap of a file", "configure the code to use write or pwrite");
}

}  // namespace

LIBC(void*, mmap, void* address, size_t size, int protection, int flags, int fd, off_t offset) {
  const bool is_shared = (flags & MAP_SHARED) != 0, is_file = (flags & MAP_ANONYMOUS) == 0;
  if (is_file && is_shared && (protection & PROT_WRITE) != 0 && Caller() != nullptr) {
    RefuseWritableMapping();
  }
  if (!is_file || !IsSimulated(fd)) return REAL(mmap)(address, size, protection, flags, fd, offset);
  if ((flags & MAP_FIXED) != 0)
    Refuse("mmap of a file with MAP_FIXED", "let mmap choose the address");
  void* mapped = MAP_FAILED;
  PerformOn("mmap", fd, [&](OpenFile& file) -> Result {
    if (size == 0 || offset < 0 || static_cast<uint64_t>(offset) % kPageBytes != 0) return -EINVAL;
    if (!file.readable()) return -EACCES;
    if (file.inode().type != S_IFREG) return -ENODEV;
    mapped = REAL(mmap)(nullptr, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (mapped == MAP_FAILED) return -ENOMEM;
    const std::span memory(static_cast<char*>(mapped), WholePages(size));
    if (const Result read = file.Read(memory, offset); read < 0) {
      ::munmap(std::exchange(mapped, MAP_FAILED), size);
      return read;
    }
    ::mprotect(mapped, size, protection);
    if (is_shared) {
      file.inode().mappings.push_back({memory, static_cast<uint64_t>(offset)});
      StateOf<SharedMappings>(*Caller())[memory.data()] = {memory.size(), &file.inode()};
    }
    return 0;
  });
  return mapped;
}
LIBC_ALIAS(mmap64, mmap);

LIBC(int, munmap, void* address, size_t size) {
  if (const auto* const found = MappingIn(address, size)) {
    if (found->first != address || found->second.size != WholePages(size)) {
      Refuse("munmap of a part of a file's mapping", "unmap exactly what was mapped");
    }
    std::erase_if(found->second.inode->mappings,
                  [address](const Inode::Mapping& one) { return one.memory.data() == address; });
    StateOf<SharedMappings>(*Caller()).erase(static_cast<char*>(address));
  }
  return REAL(munmap)(address, size);
}

LIBC(int, mprotect, void* address, size_t size, int protection) {
  if ((protection & PROT_WRITE) != 0 && MappingIn(address, size) != nullptr)
    RefuseWritableMapping();
  return REAL(mprotect)(address, size, protection);
}

LIBC(void*, mremap, void* address, size_t size, size_t new_size, int flags, void* target) {
  if (MappingIn(address, size) != nullptr)
    Refuse("mremap of a file", "use munmap and mmap instead");
  return REAL(mremap)(address, size, new_size, flags, target);
}

}  // namespace paxsim::posix
