#include "tools/paxosctl/client_commands.h"

#include "absl/strings/str_format.h"
#include "tools/paxosctl/output.h"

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

std::vector<std::string> DescribeLosses(const NewestObject& object) {
  if (!object.unreadable && !object.incomplete) return {};
  const std::string name = Printable(object.name);
  if (object.unreadable) return {name + ": cannot be read in any directory, and is lost"};
  std::vector<std::string> lines = {
      name +
      ": no copy is complete: data may be missing or out of date, and deleted data may be back"};
  for (const auto& [key, before, now] : object.damaged_keys) {
    lines.push_back(absl::StrFormat("%s: key %s has %u elements instead of %u", name,
                                    Printable(key), now, before));
  }
  if (object.unnamed_keys_lost > 0) {
    lines.push_back(absl::StrFormat("%s: at least %u keys are lost, and so are their names", name,
                                    object.unnamed_keys_lost));
  }
  return lines;
}

}  // namespace paxosstore::admin
