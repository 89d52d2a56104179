#include "sim/store/clients/workload/internal_commands.h"

#include <string>
#include <utility>
#include <variant>

#include "core/base/check.h"
#include "core/base/object_of_key.h"

namespace paxosstore::sim {
namespace {

constexpr uint64_t kKeysListedMax = 100;

// EXISTS removes the keys that have expired and counts the others, as DEL does.
model::Command ExistsOfAllKeys(const std::vector<model::Command>& commands) {
  std::vector<std::string> words = {"exists"};
  for (const model::Command& command : commands) {
    for (const std::string_view key : command.Keys()) words.emplace_back(key);
  }
  return PublicCommand(std::move(words));
}

// `listed` alternates between names and types.
model::Reply TypeInList(std::string_view key, const std::vector<model::Reply>& listed) {
  for (size_t i = 0; i < listed.size(); i += 2) {
    if (listed[i].text == key) return model::Reply::Simple(listed[i + 1].text);
  }
  return model::Reply::Simple("none");
}

}  // namespace

model::Command PublicCommand(std::vector<std::string> words) {
  std::variant<model::Command, model::Reply> parsed = model::ParseCommand(std::move(words));
  CHECK(std::holds_alternative<model::Command>(parsed));
  return std::get<model::Command>(std::move(parsed));
}

std::vector<model::Command> CommandsToSend(OperationKind kind,
                                           const std::vector<model::Command>& commands) {
  const std::string_view key = commands[0].Key(0);
  switch (kind) {
    case OperationKind::kWatch:
      return {model::LookAt(std::string(key)), commands[0]};
    case OperationKind::kKeys:
      return {ExistsOfAllKeys(commands),
              model::ListKeys(std::string(ObjectOfKey(key)), "", kKeysListedMax)};
    case OperationKind::kClear:
      return {ExistsOfAllKeys(commands), model::ClearObject(std::string(ObjectOfKey(key)))};
    default:
      return commands;
  }
}

std::optional<std::vector<model::Reply>> RepliesToRecord(
    OperationKind kind, const std::vector<model::Command>& commands,
    std::vector<model::Reply> replies) {
  // The checker rejects a wrong number of replies.
  if (replies.size() != 2) return replies;
  if (kind == OperationKind::kWatch) replies.erase(replies.begin());
  if (kind == OperationKind::kClear) replies.pop_back();
  if (kind != OperationKind::kKeys) return replies;
  if (replies[1].items.size() % 2 != 0) return std::nullopt;
  std::vector<model::Reply> types;
  for (const model::Command& type : commands) {
    types.push_back(TypeInList(type.Key(0), replies[1].items));
  }
  return types;
}

}  // namespace paxosstore::sim
