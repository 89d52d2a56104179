// Extensible Data Notation, as far as histories use it.
#ifndef PAXOSSTORE_SIM_CHECK_FORMATS_EDN_H_
#define PAXOSSTORE_SIM_CHECK_FORMATS_EDN_H_

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"

namespace paxosstore::sim {

struct Edn {
  enum class Kind { kNil, kAtom, kKeyword, kString, kVector, kMap };

  Kind kind = Kind::kNil;
  std::string text;        // an atom (number, symbol, true) as written; a keyword without ':'
  std::vector<Edn> items;  // keys and values of a map alternate; lists and sets count as vectors
  size_t offset = 0;       // where it begins in the text

  // The value of a keyword in a map; nullptr if there is none.
  const Edn* Find(std::string_view keyword) const;
  // For people, and to name a value: nil, 3, "x", [1 2].
  std::string ToString() const;
};

// Reads one value at `*offset` and moves behind it. Skips tags. After an error, `*offset` is its
// place and the message says what was expected.
absl::StatusOr<Edn> ReadEdn(std::string_view text, size_t* offset);
// Moves over white space, commas and comments. False at the end.
bool SkipToEdn(std::string_view text, size_t* offset);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_CHECK_FORMATS_EDN_H_
