// Selects a page in the order of places (core/base/place.h) from names that come in another order.
//
// The fields of an old hash and the keys of a {tag} are stored in name order, and a cursor is too
// short to hold a name. So each call of a scan offers all names to a selector. To keep the work of
// a whole scan linear, pages grow with the number of names: a scan makes 16 passes over them, or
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
    // Returns the place of a name: the hash that gives its position in scan order.
    PlaceFn place_of;
    // The smallest place (hash of a name) that the page may contain.
    uint64_t from;
    // The number of names that the client has asked for; at least 1.
    uint64_t count;
    // The upper limit on the number of names in the page, which may otherwise grow beyond `count`.
    uint64_t count_max = UINT64_MAX;
  };
  explicit PageSelector(Options options) : options_(options) {}

  // Considers one name and its value for the page.
  void Offer(std::string name, std::string value);

  struct Item {
    uint64_t place;
    std::string name;
    std::string value;
  };
  struct Page {
    // All offered items whose place (hash of the name) is in [Options::from, next), sorted by name.
    std::vector<Item> items;
    // The place (hash of a name) at which the next page begins, which is greater than
    // Options::from; nullopt if this is the last page.
    std::optional<uint64_t> next;
  };
  Page Finish() &&;

 private:
  // Shrinks the page to the `count` items with the smallest places (hashes of their names), within
  // the byte limit. Further items with the same place as the last one are kept too.
  void Trim(uint64_t count);

  Options options_;
  Page page_;
  uint64_t offered_ = 0;
  size_t bytes_since_trim_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_PAGE_SELECTOR_H_
