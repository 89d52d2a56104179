#include "storage/log/store_files.h"

#include <algorithm>
#include <charconv>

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

std::string NumberedName(std::string_view prefix, uint64_t number) {
  std::string digits = std::to_string(number);
  if (digits.size() < kDigitsMin) digits.insert(0, kDigitsMin - digits.size(), '0');
  return std::string(prefix) + digits;
}

std::optional<uint64_t> ParseNumberedName(std::string_view prefix, std::string_view name,
                                          uint64_t most) {
  if (!name.starts_with(prefix)) return std::nullopt;
  // The comparison with the canonical name also rejects whatever from_chars cannot parse.
  uint64_t number = 0;
  std::from_chars(name.data() + prefix.size(), name.data() + name.size(), number);
  if (number > most || NumberedName(prefix, number) != name) return std::nullopt;
  return number;
}

}  // namespace paxosstore::storage
