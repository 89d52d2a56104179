#include <string>

#include "core/model/command_table.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

std::string RepliesInWords(const std::vector<model::Reply>& replies) {
  std::string text;
  for (const model::Reply& reply : replies) text += (text.empty() ? "" : "; ") + ToString(reply);
  return text;
}

std::string WhatHappened(const Operation& operation) {
  std::string text;
  for (const model::Command& command : operation.commands) {
    text += (text.empty() ? "" : "; ") + std::string(command.spec->name);
    for (const std::string& arg : command.args) text += " " + arg;
  }
  if (operation.fate == Fate::kUnknown) return text + " -> ?";
  if (operation.fate == Fate::kNotDone) return text + " -> not done";
  return text + " -> " + RepliesInWords(operation.replies);
}

std::string ToString(const Operation& operation) {
  std::string text = "c" + ToString(operation.client) + "#" + std::to_string(operation.sequence) +
                     " " + WhatHappened(operation);
  const bool answered = operation.fate == Fate::kOk;
  if (answered) text += " @" + ToString(operation.version);
  text += " [" + ToString(operation.started_at) + "..";
  if (answered) text += ToString(operation.ended_at);
  return text + "]";
}

}  // namespace paxosstore::sim
