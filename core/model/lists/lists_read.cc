// LLEN, LINDEX, LRANGE, LPOS. The order of the checks is Redis's: LINDEX of a missing key is nil,
// whatever the index.
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/model/arguments.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/lists/list.h"
#include "core/model/number.h"

namespace paxosstore::model {
namespace {

struct PosOptions {
  int64_t rank = 1;  // which match to return first; negative counts from the right
  std::optional<int64_t> count;
  int64_t longest = 0;  // maximum number of elements to examine; 0 means all
};

// Returns an error reply, or nullopt on success.
std::optional<Reply> Parse(const Command& command, PosOptions& options) {
  const auto& args = command.args;
  for (size_t i = 2; i < args.size(); i += 2) {
    const bool rank = EqualsIgnoreCase(args[i], "rank"), count = EqualsIgnoreCase(args[i], "count");
    if (i + 1 == args.size() || (!rank && !count && !EqualsIgnoreCase(args[i], "maxlen")))
      return SyntaxError();
    const std::optional<int64_t> value = ParseInt64(ArgAt(args, i + 1));
    if (rank && !value.has_value()) return NotAnIntegerError();
    if (rank && *value == 0)
      return Reply::Error(
          "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or "
          "use "
          "negative to start from the end of the list");
    if (value.value_or(-1) < 0 && !rank) return NegativeError(count ? "COUNT" : "MAXLEN");
    if (rank) options.rank = *value;
    if (count) options.count = *value;
    if (!rank && !count) options.longest = *value;
  }
  return std::nullopt;
}

Reply EvaluateLlen(const Command& command, Keyspace& keys) {
  const List list(keys, command.args[0]);
  if (list.wrong_type()) return WrongTypeError();
  return Reply::Integer(static_cast<int64_t>(list.size()));
}

Reply EvaluateLindex(const Command& command, Keyspace& keys) {
  const List list(keys, command.args[0]);
  if (list.wrong_type()) return WrongTypeError();
  if (list.size() == 0) return Reply::Null();
  const std::optional<int64_t> index = ParseInt64(command.args[1]);
  if (!index.has_value()) return NotAnIntegerError();
  const std::optional<uint64_t> rank = list.RankOf(*index);
  return rank.has_value() ? Reply::Bulk(list.Get(list.PlaceOf(*rank))) : Reply::Null();
}

Reply EvaluateLrange(const Command& command, Keyspace& keys) {
  const auto from = ParseInt64(command.args[1]), to = ParseInt64(command.args[2]);
  if (!from.has_value() || !to.has_value()) return NotAnIntegerError();
  const List list(keys, command.args[0]);
  if (list.wrong_type()) return WrongTypeError();
  const List::Part part = list.PartOf(*from, *to);
  std::vector<Reply> items;
  if (part.count == 0) return Reply::Array({});
  items.reserve(part.count);
  list.Scan(
      End::kRight,
      [&](std::string_view, std::string_view value) {
        items.push_back(Reply::Bulk(std::string(value)));
        return items.size() < part.count;
      },
      list.PlaceOf(part.rank));
  return Reply::Array(std::move(items));
}

Reply EvaluateLpos(const Command& command, Keyspace& keys) {
  PosOptions options;
  if (std::optional<Reply> error = Parse(command, options)) return *std::move(error);
  const List list(keys, command.args[0]);
  if (list.wrong_type()) return WrongTypeError();
  const bool from_right = options.rank < 0;
  // INT64_MIN cannot be negated, so compute -rank - 1 as a bitwise complement.
  uint64_t skip =
      from_right ? ~static_cast<uint64_t>(options.rank) : static_cast<uint64_t>(options.rank) - 1;
  const int64_t wanted = options.count.value_or(1);
  std::vector<Reply> found;
  int64_t seen = 0;
  list.Scan(from_right ? End::kLeft : End::kRight, [&](std::string_view, std::string_view value) {
    const int64_t rank = from_right ? static_cast<int64_t>(list.size()) - 1 - seen : seen;
    ++seen;
    if (value == command.args[1]) {
      if (skip > 0) {
        --skip;
      } else {
        found.push_back(Reply::Integer(rank));
      }
    }
    return seen != options.longest && (wanted == 0 || std::ssize(found) < wanted);
  });
  if (options.count.has_value()) return Reply::Array(std::move(found));
  return found.empty() ? Reply::Null() : found.front();
}

}  // namespace

std::span<const CommandSpec> ListReads() {
  static constexpr CommandSpec kRows[] = {
      {"lindex", 3, kRead, 1, 1, 1, CommandGroup::kList, "1.0.0",
       "Returns the element with this index", EvaluateLindex},
      {"llen", 2, kReadFast, 1, 1, 1, CommandGroup::kList, "1.0.0", "Counts the elements",
       EvaluateLlen},
      {"lpos", -3, kRead, 1, 1, 1, CommandGroup::kList, "6.0.6",
       "Returns the index of equal elements", EvaluateLpos},
      {"lrange", 4, kRead, 1, 1, 1, CommandGroup::kList, "1.0.0",
       "Returns the elements from one index to another", EvaluateLrange},
  };
  return kRows;
}

}  // namespace paxosstore::model
