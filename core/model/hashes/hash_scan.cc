#include "core/model/hashes/hash_scan.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include "core/base/place.h"
#include "core/base/threshold.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"

namespace paxosstore::model {
namespace {

constexpr auto kHashPageBytesMax = THRESHOLD(kScanPageBytes, size_t{32} << 20);

size_t BytesOnPage(std::string_view field, std::string_view value) {
  return 2 * sizeof(std::string) + field.size() + value.size();
}

// Keeps the fields with the lowest places among those that it is offered, in any order.
class LowestPlaces {
 public:
  explicit LowestPlaces(const PageQuery& query) : query_(query) {}

  // Returns false if the field lies beyond the page.
  bool Offer(std::string_view field, std::string_view value) {
    const uint64_t place = PlaceOf(field) >> (64 - query_.place_bits);
    if (place >= query_.from && IsBeforeNext(place)) {
      page_.fields.emplace(std::string(field), std::string(value));
      AtPlace& here = places_[place];
      here.fields.emplace_back(field);
      here.bytes += BytesOnPage(field, value);
      bytes_ += BytesOnPage(field, value);
      Trim();
    }
    return IsBeforeNext(place);
  }
  HashPage Finish() && { return std::move(page_); }

 private:
  struct AtPlace {
    std::vector<std::string> fields;
    size_t bytes = 0;
  };

  bool IsBeforeNext(uint64_t place) const { return place < page_.next.value_or(UINT64_MAX); }

  // Drops the fields with the highest places, as long as the remaining ones fill the page.
  void Trim() {
    while (places_.size() > 1) {
      const auto last = std::prev(places_.end());
      const auto& [fields, bytes] = last->second;
      if (page_.fields.size() - fields.size() < query_.count && bytes_ - bytes < kHashPageBytesMax)
        return;
      for (const std::string& field : fields) page_.fields.erase(field);
      bytes_ -= bytes;
      page_.next = last->first;
      places_.erase(last);
    }
  }

  const PageQuery query_;
  HashPage page_;
  absl::btree_map<uint64_t, AtPlace> places_;
  size_t bytes_ = 0;
};

Reply EvaluateFieldsPage(const Command& command, Keyspace& keys) {
  const Hash hash(keys, command.args[0]);
  if (hash.wrong_type()) return WrongTypeError();
  const PageQuery query = {kFieldsPageBits, ParseUint64(command.args[1]).value_or(0),
                           ParseUint64(command.args[2]).value_or(1)};
  HashPage page =
      ReadHashPage(hash, query, [](std::string_view, std::string_view) { return true; });
  std::vector<Reply> items;
  for (auto& [field, value] : page.fields) {
    items.push_back(Reply::Bulk(field));
    items.push_back(Reply::Bulk(std::move(value)));
  }
  if (page.next.has_value()) items.push_back(Reply::Integer(static_cast<int64_t>(*page.next)));
  return Reply::Array(std::move(items));
}

}  // namespace

HashPage ReadHashPage(const Hash& hash, PageQuery query, Hash::Visit on_read) {
  hash.AskForConversion();
  // Until the conversion ends, each page reads all unconverted fields. Large pages keep the cost of
  // a whole scan linear.
  constexpr uint64_t kPages = 16;
  constexpr auto kReadByScanMax = THRESHOLD(kScanReadNames, uint64_t{1'000'000});
  if (!hash.is_scattered() && hash.size() * hash.size() > kReadByScanMax)
    query.count = std::max(query.count, hash.size() / kPages);
  LowestPlaces lowest(query);
  hash.ScanScattered(query.from << (64 - query.place_bits),
                     [&](std::string_view field, std::string_view value) {
                       return on_read(field, value) && lowest.Offer(field, value);
                     });
  hash.ScanNamed({}, [&](std::string_view field, std::string_view value) {
    lowest.Offer(field, value);
    return on_read(field, value);
  });
  return std::move(lowest).Finish();
}

Command FieldsPage(std::string key, uint64_t place, uint64_t count) {
  static constexpr CommandSpec kSpec = {
      "(page of fields)", 4, kRead, 1, 1, 1, CommandGroup::kHash, "1.1.0", "Returns some fields",
      EvaluateFieldsPage};
  return {&kSpec, {std::move(key), std::to_string(place), std::to_string(count)}};
}

}  // namespace paxosstore::model
