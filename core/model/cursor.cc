#include "core/model/cursor.h"

#include <utility>

#include "core/model/arguments.h"
#include "core/model/errors.h"
#include "core/model/number.h"

namespace paxosstore::model {

std::optional<uint64_t> ParseCursor(std::string_view text) {
  if (text.empty()) return 0;
  return ParseUint64(text);
}

CursorOptions ParseCursorOptions(const std::vector<std::string>& args, size_t from,
                                 std::optional<Reply>& error, bool may_have_type) {
  CursorOptions options;
  for (size_t i = from; i < args.size(); i += 2) {
    const bool has_value = i + 1 < args.size();
    if (has_value && EqualsIgnoreCase(args[i], "count")) {
      const std::optional<int64_t> count = ParseInt64(ArgAt(args, i + 1));
      if (!count.has_value()) error = NotAnIntegerError();
      if (count.value_or(1) < 1) error = SyntaxError();
      options.count = static_cast<uint64_t>(count.value_or(1));
    } else if (has_value && EqualsIgnoreCase(args[i], "match")) {
      options.pattern = ArgAt(args, i + 1);
    } else if (has_value && may_have_type && EqualsIgnoreCase(args[i], "type")) {
      options.type = ArgAt(args, i + 1);
    } else {
      error = SyntaxError();
    }
    if (error.has_value()) break;
  }
  return options;
}

Reply CursorReply(uint64_t cursor, std::vector<Reply> items) {
  return Reply::Array({Reply::Bulk(std::to_string(cursor)), Reply::Array(std::move(items))});
}

}  // namespace paxosstore::model
