// Oracle "pipelines keep their order": the requests of one connection for one object take effect in
// the order in which they were sent. A request whose outcome is unknown may take effect later.
// RESP replies have no versions, so with whole nodes the model of a connection checks the order.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PIPELINE_ORDER_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PIPELINE_ORDER_H_

#include <optional>
#include <string>
#include <string_view>

#include "core/model/command_table.h"
#include "sim/store/model/history/history.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kPipelineOrderName, "pipelines keep their order",
               "The requests of one connection for one object take effect in the order in which "
               "they were sent.");

// Returns true if the operation only appends to its key, and its reply is the new length.
inline bool TellsNewLength(const Operation& operation) {
  const std::string_view name = operation.commands[0].spec->name;
  return operation.commands.size() == 1 &&
         (name == "append" || name == "lpush" || name == "rpush") &&
         operation.replies.at(0).kind == model::Reply::Kind::kInteger;
}

// Returns true if `later` reports a smaller length of the same key than `earlier`. Versions do not
// show the order of operations within an entry, but these lengths do.
inline bool HasShrunk(const Operation& earlier, const Operation& later) {
  return TellsNewLength(earlier) && TellsNewLength(later) &&
         earlier.commands[0].Key(0) == later.commands[0].Key(0) &&
         later.replies[0].integer < earlier.replies[0].integer;
}

// Checks that two requests of one connection for one object took effect in the order in which they
// were sent. Describes the violation, or returns nullopt if there is none. `are_adjacent` means
// that no other request can have reached the node between the two.
inline std::optional<std::string> FindOvertaking(const Operation& earlier, const Operation& later,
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

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PIPELINE_ORDER_H_
