// Selects a page in the order of places (core/base/place.h) from names that come in another order.
//
// The fields of a hash and the keys of a {tag} are stored in the order of their names, and a cursor
// is too short for a name. So each call of a scan offers all names to a selector. To keep the work
// of a whole scan linear, pages grow with the number of names: a scan reads them 16 times, or a
// million names in all if that is more. It takes more calls only where a page would exceed 32 MiB.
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
    uint64_t count;                   // the names that the client has asked for; at least 1
    uint64_t count_max = UINT64_MAX;  // the page grows no further than this
  };
  explicit PageSelector(Options options) : options_(options) {}

  void Offer(std::string name, std::string value);

  struct Item {
    uint64_t place;
    std::string name;
    std::string value;
  };
  struct Page {
    std::vector<Item> items;  // sorted by name; all that were offered with a place in [from, next)
    std::optional<uint64_t> next;  // greater than `from`; nothing if this is the last page
  };
  Page Finish() &&;

 private:
  // Keeps the first `count` items, within the limit of bytes, and all at the place of the last one.
  void Trim(uint64_t count);

  Options options_;
  Page page_;
  uint64_t offered_ = 0;
  size_t bytes_since_trim_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_PAGE_SELECTOR_H_
