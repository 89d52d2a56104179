// Selects a page in the order of places (core/base/place.h) from names that come in another order.
//
// The fields of a hash and the keys of a {tag} are stored in name order, and a cursor is too short
// to hold a name. So each call of a scan offers all names to a selector. To keep the work of a
// whole scan linear, pages grow with the number of names: a scan makes 16 passes over them, or
// reads a million names in total if that is more. It takes more calls only if a page would exceed
// 32 MiB.
#ifndef PAXOSSTORE_NET_SERVER_PAGE_SELECTOR_H_
#define PAXOSSTORE_NET_SERVER_PAGE_SELECTOR_H_

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace paxosstore::net {

class PageSelector {
 public:
  using PlaceFn = uint64_t (*)(std::string_view name);
  struct Options {
    PlaceFn place_of;                 // returns the place of a name
    uint64_t from;                    // the first place of the page
    uint64_t count;                   // how many names the client has asked for; at least 1
    uint64_t count_max = UINT64_MAX;  // upper bound on the growth of the page
  };
  explicit PageSelector(Options options) : options_(options) {}

  void Offer(std::string name, std::string value);

  struct Item {
    uint64_t place;
    std::string name;
    std::string value;
  };
  struct Page {
    // All offered items with a place in [from, next), sorted by name.
    std::vector<Item> items;
    std::optional<uint64_t> next;  // greater than `from`; nullopt if this is the last page
  };
  Page Finish() &&;

 private:
  // Keeps the first `count` items by place, within the byte limit, and all further items that have
  // the same place as the last one kept.
  void Trim(uint64_t count);

  Options options_;
  Page page_;
  uint64_t offered_ = 0;
  size_t bytes_since_trim_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_PAGE_SELECTOR_H_
