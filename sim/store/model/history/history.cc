#include "sim/store/model/history/history.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/model/command_table.h"

namespace paxosstore::sim {

History::Handle History::Start(uint32_t object, ClientId client, uint64_t sequence,
                               std::vector<model::Command> commands, Instant now) {
  Operation operation;
  operation.client = client;
  operation.sequence = sequence;
  operation.commands = std::move(commands);
  operation.start = ++events_;
  operation.started_at = now;
  by_object_[object].push_back(std::move(operation));
  const Handle handle{object, static_cast<uint32_t>(by_object_[object].size() - 1)};
  if (by_client_.size() <= client.value()) by_client_.resize(client.value() + 1);
  by_client_[client.value()].push_back(handle);
  return handle;
}

std::optional<History::Handle> History::Find(ClientId client, uint64_t sequence) const {
  if (client.value() >= by_client_.size()) return std::nullopt;
  const std::vector<Handle>& handles = by_client_[client.value()];
  if (!handles.empty() && at(handles.back()).sequence == sequence) return handles.back();
  const auto it = std::lower_bound(
      handles.begin(), handles.end(), sequence,
      [this](Handle handle, uint64_t wanted) { return at(handle).sequence < wanted; });
  if (it == handles.end() || at(*it).sequence != sequence) return std::nullopt;
  return *it;
}

EntryId History::MarkEffect(Handle handle, EntryId entry, uint32_t position) {
  Operation& operation = Mutable(handle);
  const EntryId before = operation.effect_entry;
  operation.effect_entry = entry;
  operation.effect_position = position;
  return before;
}

void History::EndOk(Handle handle, std::vector<model::Reply> replies, EntryId version,
                    Instant now) {
  Operation& operation = Mutable(handle);
  operation.fate = Fate::kOk;
  operation.replies = std::move(replies);
  operation.version = version;
  operation.end = ++events_;
  operation.ended_at = now;
}

void History::EndUnknown(Handle handle, Instant now) {
  Mutable(handle).fate = Fate::kUnknown;
  Mutable(handle).ended_at = now;
}

void History::EndNotDone(Handle handle, Instant now) {
  Mutable(handle).fate = Fate::kNotDone;
  Mutable(handle).ended_at = now;
}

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
