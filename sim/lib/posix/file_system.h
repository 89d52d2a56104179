// The folders, files and descriptors that one life of a simulated process sees on its disk.
#ifndef PAXOSSTORE_SIM_LIB_POSIX_FILE_SYSTEM_H_
#define PAXOSSTORE_SIM_LIB_POSIX_FILE_SYSTEM_H_

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sim/lib/posix/open_file.h"

namespace paxsim::posix {

// Simulated descriptors begin at Linux's default limit for real ones.
inline constexpr int kFirstDescriptor = 1 << 20;

// A path is relative to the top of the disk, and has no empty, "." or ".." components. It is "" for
// the top, and may end with a slash to demand a folder. The functions behave like the system calls.
class FileSystem {
 public:
  // Returns the file system of the running life of `process`, and mounts it at the first call.
  static FileSystem& Of(Process& process);
  explicit FileSystem(Process* process);

  // Returns a new descriptor.
  Result Open(std::string_view path, int flags);
  Result OpenRandomDevice(int flags);
  Result Duplicate(int descriptor);
  Result Close(int descriptor);
  // Returns null if `descriptor` is not open.
  std::shared_ptr<OpenFile> Find(int descriptor) const;

  Result Stat(std::string_view path, struct stat* out);
  Result Truncate(std::string_view path, int64_t size);
  Result Rename(std::string_view from, std::string_view to);
  Result Unlink(std::string_view path);
  Result MakeFolder(std::string_view path);
  Result RemoveFolder(std::string_view path);

  struct Entry {
    std::string name;
    const Inode* inode;
  };
  // Returns ".", ".." and then the entries of `folder` (OpenFile::name) in ascending order.
  std::vector<Entry> List(const std::string& folder);

 private:
  // The result of looking up a path.
  struct Place {
    Result error = 0;        // set if the path cannot exist, as when a folder is missing
    std::string name = {};   // the name on the disk, which ends with a slash if a folder has it
    Inode* inode = nullptr;  // null if nothing has this name
    // Returns the error of a call that needs the path to exist.
    Result missing() const;
    bool is_folder() const { return inode != nullptr && inode->type == S_IFDIR; }
  };
  Place Look(std::string_view path);
  // Returns null if the disk has no such name.
  Inode* InodeOf(const std::string& name);
  Result Install(std::shared_ptr<OpenFile> file);

  Process* const process_;
  const std::unique_ptr<SimDisk> disk_;
  // Each life has its own range of descriptors, so that one from an earlier life is invalid.
  const int first_descriptor_;
  Inode top_{{}, 1, S_IFDIR}, random_device_{{}, 2, S_IFCHR};
  std::map<std::weak_ptr<SimDiskFile>, Inode, std::owner_less<>> inodes_;  // never iterated
  std::vector<std::shared_ptr<OpenFile>> descriptors_;
};

}  // namespace paxsim::posix

#endif  // PAXOSSTORE_SIM_LIB_POSIX_FILE_SYSTEM_H_
