#include "sim/lib/machines/power_cut.h"

#include <algorithm>
#include <map>

#include "absl/strings/str_cat.h"

namespace paxsim {
namespace {

// A file as a process would read it. `bytes` leaves out the preallocated zeros at its end.
struct CachedFile {
  explicit CachedFile(SimDirectory::FilePtr file) : inode(std::move(file)), size(inode->size()) {
    constexpr uint64_t kReadMin = 1 << 20;
    uint64_t end = std::max(kReadMin, inode->platter_data_end());
    inode->ForEachUnsynced([&end](const SimDiskFile::Unsynced& one) {
      if (!one.bytes.empty()) end = std::max(end, one.offset + one.length);
    });
    inode->Read(0, std::min(end, size), &bytes);
    bytes.erase(bytes.find_last_not_of('\0') + 1);
  }

  SimDirectory::FilePtr inode;
  uint64_t size;
  std::string bytes;
};

}  // namespace

std::vector<std::string> DescribePowerCut(const DiskModel& disk, absl::FunctionRef<void()> cut) {
  std::map<std::string, CachedFile> before;
  for (const auto& [name, file] : disk.directory().cached()) before.emplace(name, file);
  cut();
  std::vector<std::string> lines;
  for (const auto& [name, file] : disk.directory().cached()) {
    const auto found = before.extract(name);
    if (found.empty() || found.mapped().inode != file) {
      lines.push_back("gets back the old file " + name +
                      " in the power cut: its removal or renaming was not synced");
      continue;
    }
    const CachedFile& old = found.mapped();
    const CachedFile now(file);
    if (old.size == now.size && old.bytes == now.bytes) continue;
    const auto same = std::ranges::mismatch(now.bytes, old.bytes).in1 - now.bytes.begin();
    lines.push_back(absl::StrCat("loses unsynced changes of ", name,
                                 " in the power cut, from byte ", same, " on; it had ", old.size,
                                 " bytes, and has ", now.size));
  }
  for (const auto& [name, file] : before)
    lines.push_back("loses the file " + name + " in the power cut: its name was not synced");
  return lines;
}

}  // namespace paxsim
