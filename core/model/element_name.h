// The names of the elements of an object's collections: the id of the collection in 8 bytes,
// big-endian, then the element's own name. So the elements of one collection are together, in the
// order of their own names, and can be deleted as one range.
#ifndef PAXOSSTORE_CORE_MODEL_ELEMENT_NAME_H_
#define PAXOSSTORE_CORE_MODEL_ELEMENT_NAME_H_

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace paxosstore::model {

inline constexpr size_t kCollectionPrefixBytes = 8;

// Returns the name under which an element is stored: the 8-byte id of `collection`, followed by
// `own_name`, such as the field of a hash. `own_name` may be empty.
std::string ElementName(uint64_t collection, std::string_view own_name);
// These return the bounds of the name range that holds all elements of `collection`.
// REQUIRES for CollectionEnd: collection < UINT64_MAX.
std::string CollectionBegin(uint64_t collection);
std::string CollectionEnd(uint64_t collection);
// Returns the part of the name after the collection id, or an empty view if the name is too short.
std::string_view OwnName(std::string_view element_name);

// Returns the smallest string that is greater than every string with the prefix `bytes`, or an
// empty string if there is none.
std::string PrefixEnd(std::string_view bytes);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_ELEMENT_NAME_H_
