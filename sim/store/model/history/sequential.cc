#include "sim/store/model/history/sequential.h"

#include <algorithm>

#include "core/model/command_table.h"

namespace paxosstore::sim {
namespace {

reference::CommandView ForModel(const model::Command& command) {
  return {command.spec->name, command.args};
}

}  // namespace

reference::Step StepOf(const Operation& operation) {
  reference::Step step;
  for (const model::Command& command : operation.commands) {
    step.commands.push_back(ForModel(command));
  }
  if (operation.fate == Fate::kOk) step.replies = &operation.replies;
  // Answers of real nodes come without a version.
  if (operation.version == EntryId()) step.transport = reference::Transport::kResp3;
  // An answer with a version comes from the level of shards, which has no declared objects.
  step.may_be_declared = operation.version == EntryId();
  step.time = operation.time;
  return step;
}

bool Replay(const Operation& operation, reference::Possibilities& object) {
  return Apply(StepOf(operation), &object) == reference::Fit::kFits;
}

bool MayWrite(const Operation& operation) {
  return std::ranges::any_of(operation.commands, [](const model::Command& command) {
    return reference::MayWrite(command.spec->name);
  });
}

bool UsesTime(const Operation& operation) {
  return std::ranges::any_of(operation.commands, reference::UsesTime, ForModel);
}

bool MayBranch(const Operation& operation) {
  return std::ranges::any_of(operation.commands, reference::MayBranch, ForModel);
}

std::optional<std::string> FindUnknownCommand(const std::vector<Operation>& operations) {
  for (const Operation& operation : operations) {
    if (std::ranges::all_of(operation.commands, reference::IsKnown, ForModel)) continue;
    return "the reference model (sim/store/model/reference) does not know this script: " +
           ToString(operation);
  }
  return std::nullopt;
}

}  // namespace paxosstore::sim
