#include "tools/paxosctl/client_commands.h"

namespace paxosstore::admin {

absl::Status ForEachCommand(const NewestObject& object,
                            absl::FunctionRef<void(const Words&)> visit) {
  model::ObjectState state = object.state;
  ElementOverlay elements = object.elements;
  state.stamp_ms = model::kNoTime;  // Keys that expire are written with their expiry time.
  model::Keyspace keys(state, elements);
  const auto visit_if_redis_knows = [&](const Words& words) {
    if (words[0] != "XGROUP" || words[1] != "SETSEEN") visit(words);
    return true;
  };
  for (const auto& [key, entry] : object.state.keys) {
    if (!VisitReplacement(keys, key, visit_if_redis_knows)) {
      return absl::DataLossError("table " + key + ": malformed row");
    }
  }
  return absl::OkStatus();
}

}  // namespace paxosstore::admin
