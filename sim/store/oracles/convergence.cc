#include "sim/store/oracles/convergence.h"

namespace paxosstore::sim {
namespace {

bool SameContent(const ValuePtr& a, const ValuePtr& b) {
  if (a == b) return true;
  if (a == nullptr || b == nullptr) return false;
  return a->id == b->id && a->live_keys == b->live_keys && a->window == b->window &&
         a->payload == b->payload && a->elements == b->elements && a->effects == b->effects &&
         a->expiry == b->expiry && a->skip_to == b->skip_to;
}

std::string Show(const ReplicaState& replica) {
  const LogState& state = replica.log;
  return "node " + ToString(replica.node) + " has version " + ToString(state.chosen) +
         (state.chosen_value == nullptr ? std::string()
                                        : " (value " + ToString(state.chosen_value->id) + ")") +
         ", pending " + ToString(state.pending) + ", " +
         std::to_string(replica.held.elements.size()) + " elements of entry " +
         ToString(replica.held.applied);
}

}  // namespace

EntryId ElementsDue(const LogState& log) {
  const bool any =
      log.chosen_value != nullptr && log.chosen_value->elements != Value::Elements::kNone;
  return any ? log.chosen : EntryId();
}

std::optional<std::string> FindDivergence(const std::string& object,
                                          const std::vector<ReplicaState>& replicas) {
  for (const ReplicaState& replica : replicas) {
    const ReplicaState& first = replicas.front();
    const LogState& log = replica.log;
    if (log.chosen != first.log.chosen || !SameContent(log.chosen_value, first.log.chosen_value)) {
      return object + ": the logs differ: " + Show(first) + "; " + Show(replica);
    }
    if (log.pending.value != nullptr) return object + " is still pending: " + Show(replica);
    if (log.recovering) return object + " is still recovering: " + Show(replica);
    if (replica.held.applied != ElementsDue(log)) {
      return object + ": the engine is not where the log is: " + Show(replica);
    }
    if (replica.held.elements != first.held.elements) {
      return object + ": elements differ: " + Show(first) + "; " + Show(replica);
    }
  }
  return std::nullopt;
}

}  // namespace paxosstore::sim
