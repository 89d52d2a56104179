#include "core/cluster/members_object.h"

#include <utility>
#include <variant>
#include <vector>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/object_state.h"

namespace paxosstore {

std::string MembersObjectOf(const Placement& placement, ShardId shard) {
  for (uint32_t number = 0;; ++number) {
    std::string name = std::string(kMembersObjectPrefix) + std::to_string(number);
    if (placement.ShardOfObject(name) == shard) return name;
  }
}

std::vector<NodeId> KeepersOf(const Placement& placement, ShardId shard, const Configuration& now) {
  return now.groups.empty() ? now.Nodes() : now.HoldersOf(MembersObjectOf(placement, shard));
}

Request ReplaceConfiguration(const std::string& object, const Configuration& now,
                             const Configuration& next) {
  std::vector<std::string> set = {"SET", "members", Encode(next)};
  if (!PLANTED_BUG(kChangeNotCompared)) {
    set.emplace_back(now.changed() ? "IFEQ" : "NX");
    if (now.changed()) set.push_back(Encode(now));
  }
  Request request;
  request.object = object;
  request.commands.push_back(std::get<model::Command>(model::ParseCommand(std::move(set))));
  DECISION(object, "asks to replace configuration {} with {} by {}", now.id, next.id, request);
  return request;
}

std::optional<Configuration> ConfigurationIn(const ValuePtr& value) {
  // Until the first change, the object may inherit a skip value from its default object.
  if (value == nullptr || value->skips()) return std::nullopt;
  const absl::StatusOr<model::ObjectState> state = model::DecodeObjectState(value->payload);
  CHECK(state.ok() && state->keys.size() == 1);
  absl::StatusOr<Configuration> decoded = DecodeConfiguration(state->keys.begin()->second.value);
  CHECK(decoded.ok());
  return *std::move(decoded);
}

}  // namespace paxosstore
