// A parser for the subset of Extensible Data Notation (EDN) that Jepsen histories use.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_FORMATS_EDN_H_
#define PAXOSSTORE_SIM_LIB_CHECK_FORMATS_EDN_H_

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"

namespace paxsim {

struct Edn {
  enum class Kind { kNil, kAtom, kKeyword, kString, kVector, kMap };

  Kind kind = Kind::kNil;
  // The content of a scalar: an atom (number, symbol, true) as written, a string, or a keyword
  // without its ':'.
  std::string text;
  // The elements of a vector, list or set, or the alternating keys and values of a map.
  std::vector<Edn> items;
  // The byte offset at which this value begins in the parsed text.
  size_t offset = 0;

  // Returns the value that this map has for the key `keyword`, or nullptr if there is none.
  const Edn* Find(std::string_view keyword) const;
  // Returns this value as text, such as nil, 3, "x" or [1 2]. The text is shown to users and also
  // identifies a register value.
  std::string ToString() const;
};

// Parses one value at `*offset` of `text`, skipping tags, and advances `*offset` past it. On an
// error, `*offset` is the position of the error, and the message says what was expected.
absl::StatusOr<Edn> ReadEdn(std::string_view text, size_t* offset);
// Advances `*offset` past white space, commas and comments. Returns false if it reaches the end of
// `text`.
bool SkipToEdn(std::string_view text, size_t* offset);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_FORMATS_EDN_H_
