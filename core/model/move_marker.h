// An internal command that does nothing. As the first command of a request, it marks the request as
// part of a key move (core/cluster/declaration_record.h), which may use objects that clients may
// not.
#ifndef PAXOSSTORE_CORE_MODEL_MOVE_MARKER_H_
#define PAXOSSTORE_CORE_MODEL_MOVE_MARKER_H_

#include <cstdint>
#include <optional>
#include <string>

#include "core/model/command.h"

namespace paxosstore::model {

Command MoveMarker(std::string object, uint64_t move_id);
// Returns the id in a MoveMarker, or nullopt for any other command.
std::optional<uint64_t> MoveIdOf(const Command& command);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_MOVE_MARKER_H_
