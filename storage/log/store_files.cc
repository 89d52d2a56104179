#include "storage/log/store_files.h"

#include <algorithm>

namespace paxosstore::storage {
namespace {

constexpr std::string_view kSingle[] = {"memory", "memory-new", "lsm-manifest-1", "lsm-manifest-2",
                                        "lsm-manifest-new"};
constexpr std::string_view kNumbered[] = {
    "log-",          "new-", "hint-",    "bitcask-", "bitcask-new-", "bitcask-free-",
    "bitcask-hint-", "lsm-", "md-main-", "md-log-",  "md-log-new-",  "md-log-free-"};
constexpr size_t kDigitsMin = 6;

std::string_view WithoutDigits(std::string_view name) {
  return name.substr(0, name.find_last_not_of("0123456789") + 1);
}

}  // namespace

bool IsStoreFile(std::string_view name) {
  if (name.starts_with(kQuarantinePrefix)) {
    name.remove_prefix(kQuarantinePrefix.size());
    const std::string_view first = WithoutDigits(name);  // the second of a name ends in ".2"
    if (first != name && first.ends_with('.')) name = first.substr(0, first.size() - 1);
  }
  const std::string_view kind = WithoutDigits(name);
  return std::ranges::count(kSingle, name) > 0 ||
         (std::ranges::count(kNumbered, kind) > 0 && name.size() - kind.size() >= kDigitsMin);
}

}  // namespace paxosstore::storage
