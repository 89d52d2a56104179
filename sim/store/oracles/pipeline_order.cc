#include "sim/store/oracles/pipeline_order.h"

#include <string_view>

#include "core/model/command_table.h"

namespace paxosstore::sim {
namespace {

// Returns true if the operation only appends to its key, and its reply is the new length.
bool TellsNewLength(const Operation& operation) {
  const std::string_view name = operation.commands[0].spec->name;
  return operation.commands.size() == 1 &&
         (name == "append" || name == "lpush" || name == "rpush") &&
         operation.replies.at(0).kind == model::Reply::Kind::kInteger;
}

// Returns true if `later` reports a smaller length of the same key than `earlier`. Versions do not
// show the order of operations within an entry, but these lengths do.
bool HasShrunk(const Operation& earlier, const Operation& later) {
  return TellsNewLength(earlier) && TellsNewLength(later) &&
         earlier.commands[0].Key(0) == later.commands[0].Key(0) &&
         later.replies[0].integer < earlier.replies[0].integer;
}

}  // namespace

std::optional<std::string> FindOvertaking(const Operation& earlier, const Operation& later,
                                          bool are_adjacent) {
  if (earlier.fate != Fate::kOk || later.fate != Fate::kOk) return std::nullopt;
  const bool within_entry = are_adjacent && later.version == earlier.version;
  if (later.version >= earlier.version && !(within_entry && HasShrunk(earlier, later))) {
    return std::nullopt;
  }
  return "a request has overtaken an earlier one of its connection: " + ToString(later) +
         " took effect before " + ToString(earlier);
}

}  // namespace paxosstore::sim
