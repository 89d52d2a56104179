#include "core/model/element_name.h"

#include <algorithm>

#include "core/base/check.h"
#include "core/base/codec.h"

namespace paxosstore::model {

std::string ElementName(uint64_t collection, std::string_view own_name) {
  std::string name;
  name.reserve(kCollectionPrefixBytes + own_name.size());
  name += ToBigEndian(collection);
  name += own_name;
  return name;
}

std::string CollectionBegin(uint64_t collection) { return ElementName(collection, {}); }

std::string CollectionEnd(uint64_t collection) {
  CHECK_LT(collection, ~uint64_t{0});
  return ElementName(collection + 1, {});
}

std::string_view OwnName(std::string_view element_name) {
  return element_name.substr(std::min(kCollectionPrefixBytes, element_name.size()));
}

std::string PrefixEnd(std::string_view bytes) {
  const size_t last = bytes.find_last_not_of('\xff');
  if (last == std::string_view::npos) return {};
  std::string end(bytes.substr(0, last + 1));
  end.back() = static_cast<char>(static_cast<uint8_t>(end.back()) + 1);
  return end;
}

}  // namespace paxosstore::model
