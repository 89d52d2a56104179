// Parses the arguments and builds the replies of SSCAN and related commands.
#ifndef PAXOSSTORE_CORE_MODEL_CURSOR_H_
#define PAXOSSTORE_CORE_MODEL_CURSOR_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/glob.h"
#include "core/model/reply.h"

namespace paxosstore::model {

// Parses a cursor; returns nullopt if it is invalid. The empty string is 0, as in Redis. Cursor 0
// begins a scan in a request and ends it in a reply.
std::optional<uint64_t> ParseCursor(std::string_view text);

struct CursorOptions {
  uint64_t count = 10;  // approximate number of elements to examine
  std::optional<std::string_view> pattern;
  std::optional<std::string_view> type;  // the key type to filter by (TYPE); only for SCAN
  // Returns whether `name` matches the MATCH pattern. Without a pattern, every name does.
  bool Wants(std::string_view name) const { return !pattern || MatchesGlob(name, *pattern); }
};

// Parses the options in args[from...]. The result holds views into `args`. On failure, sets
// `error`, and the result must be ignored.
CursorOptions ParseCursorOptions(const std::vector<std::string>& args, size_t from,
                                 std::optional<Reply>& error, bool may_have_type = false);

// Returns the reply of a scan: the next cursor and the items.
Reply CursorReply(uint64_t cursor, std::vector<Reply> items);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_CURSOR_H_
