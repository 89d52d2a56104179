// Hashes a name at compile time, such as one from the catalogues planted_bugs.def and
// sometimes.def.
//
// Code that uses one name does not depend on the others, and is not compiled again when the
// catalogue grows. tools/lint checks that each name is in its catalogue.
#ifndef PAXOSSTORE_CORE_BASE_NAME_HASH_H_
#define PAXOSSTORE_CORE_BASE_NAME_HASH_H_

#include <cstdint>
#include <string_view>

namespace paxosstore {

// Returns the 64-bit FNV-1a hash of `name`. No name in the catalogues (planted_bugs.def,
// sometimes.def) hashes to 0.
constexpr uint64_t HashOfName(std::string_view name) {
  uint64_t hash = 0xcbf29ce484222325;
  for (const char c : name) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3;
  return hash;
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_NAME_HASH_H_
