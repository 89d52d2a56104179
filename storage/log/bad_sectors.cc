#include "storage/log/bad_sectors.h"

#include <algorithm>

namespace paxosstore::storage {
namespace {

constexpr uint64_t kPageBytes = 4096;
constexpr int kReadingsMax = 8;

}  // namespace

std::string ReadWhatIsReadable(const File& file, uint64_t offset, uint64_t length) {
  std::string all, page;
  while (all.size() < length) {
    const uint64_t at = offset + all.size();
    const uint64_t wanted = std::min(kPageBytes - at % kPageBytes, length - all.size());
    for (int readings = 0; readings < kReadingsMax && !file.ReadAt(at, wanted, &page).ok();
         ++readings) {
      page.clear();
    }
    page.resize(wanted);
    all += page;
  }
  return all;
}

}  // namespace paxosstore::storage
