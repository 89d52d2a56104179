#include "net/server/page_selector.h"

#include <algorithm>
#include <utility>

#include "core/base/threshold.h"

namespace paxosstore::net {
namespace {

constexpr auto kPageBytesMax = THRESHOLD(kScanPageBytes, size_t{32} << 20);
constexpr uint64_t kPassesMin = 16;
constexpr auto kNamesReadByScan = THRESHOLD(kScanReadNames, uint64_t{1'000'000});

size_t BytesOfItem(const PageSelector::Item& item) {
  return sizeof(item) + item.name.size() + item.value.size();
}

}  // namespace

void PageSelector::Offer(std::string name, std::string value) {
  ++offered_;
  const uint64_t place = options_.place_of(name);
  if (place < options_.from || place >= page_.next.value_or(UINT64_MAX)) return;
  page_.items.push_back({place, std::move(name), std::move(value)});
  bytes_since_trim_ += BytesOfItem(page_.items.back());
  if (bytes_since_trim_ > kPageBytesMax) Trim(options_.count_max);
}

PageSelector::Page PageSelector::Finish() && {
  const uint64_t passes = std::max(kPassesMin, kNamesReadByScan / (offered_ + 1));
  Trim(std::min(CROSSES(kScanReadNames, offered_ / passes > options_.count) ? offered_ / passes
                                                                            : options_.count,
                options_.count_max));
  std::ranges::sort(page_.items, {}, &Item::name);
  return std::move(page_);
}

void PageSelector::Trim(uint64_t count) {
  std::vector<Item>& items = page_.items;
  std::ranges::sort(items, {}, &Item::place);
  bytes_since_trim_ = 0;
  size_t bytes = 0;
  for (size_t kept = 1; kept < items.size(); ++kept) {
    bytes += BytesOfItem(items[kept - 1]);
    const bool is_full = kept >= count || bytes >= kPageBytesMax;
    if (!is_full || items[kept].place == items[kept - 1].place) continue;
    page_.next = items[kept].place;
    return items.resize(kept);
  }
}

}  // namespace paxosstore::net
