#include "core/model/move_marker.h"

#include <utility>

#include "core/model/commands/families.h"
#include "core/model/number.h"

namespace paxosstore::model {
namespace {

Reply EvaluateMoveMarker(const Command&, Keyspace&) { return Reply::Ok(); }

constexpr CommandSpec kMoveMarkerSpec = {
    "(move an object)", 3, kRead, 1, 1, 1, CommandGroup::kGeneric, "1.1.0", "Does nothing",
    EvaluateMoveMarker};

}  // namespace

Command MoveMarker(std::string object, uint64_t move_id) {
  return {&kMoveMarkerSpec, {std::move(object), std::to_string(move_id)}};
}

std::optional<uint64_t> MoveIdOf(const Command& command) {
  if (command.spec != &kMoveMarkerSpec) return std::nullopt;
  return ParseUint64(command.args[1]).value_or(0);
}

}  // namespace paxosstore::model
