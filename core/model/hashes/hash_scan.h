// Reads one page of HSCAN. Pages follow the order of places (core/base/place.h) in every layout, so
// a cursor stays valid while its hash is converted.
#ifndef PAXOSSTORE_CORE_MODEL_HASHES_HASH_SCAN_H_
#define PAXOSSTORE_CORE_MODEL_HASHES_HASH_SCAN_H_

#include <cstdint>
#include <optional>
#include <string>

#include "absl/container/btree_map.h"
#include "core/model/hashes/hash.h"

namespace paxosstore::model {

struct PageQuery {
  int place_bits;  // Only this many leading bits of a field's place count.
  uint64_t from;   // the first place of the page
  uint64_t count;  // the number of fields that the client has asked for
};

// Maps fields to their values.
using FieldMap = absl::btree_map<std::string, std::string>;

struct HashPage {
  FieldMap fields;
  std::optional<uint64_t> next;  // the first place of the next page, if there is one
};

// Returns about `query.count` fields, or fewer if they are large. Fields that share a place are on
// the same page. `on_read` gets each field that is read; if it returns false, the page is invalid.
HashPage ReadHashPage(const Hash& hash, PageQuery query, Hash::Visit on_read);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_HASHES_HASH_SCAN_H_
