#include "core/messages/request.h"

#include <algorithm>
#include <utility>

#include "core/model/command_table.h"

namespace paxosstore {

bool MayWrite(const Request& request) {
  return std::ranges::any_of(request.commands, &model::Command::MayWrite);
}

uint64_t BytesOf(const Request& request) {
  uint64_t bytes = 0;
  for (const model::Command& command : request.commands) {
    for (const std::string& arg : command.args) bytes += arg.size();
  }
  return bytes;
}

bool MayWait(const Request& request) {
  return request.waiter != 0 && request.commands.size() == 1 &&
         request.commands[0].WaitMs().has_value();
}

void MoveAndRecycle(Request& from, Request& to) {
  // The binding stops compiling when Request gets another field.
  auto& [object, commands, id, waiter, connection, unchanged, forward_id, restores, forwarder,
         delegated] = from;
  to.object.swap(object);
  to.commands.swap(commands);
  to.id = id;
  to.waiter = waiter;
  to.connection = connection;
  to.unchanged = std::move(unchanged);
  to.forward_id = forward_id;
  to.restores = restores;
  to.forwarder = forwarder;
  to.delegated = delegated;
}

namespace {

// Assigning an empty request would keep the capacity of the object's name.
[[gnu::noinline]] void ReleaseAllBuffers(Request& request) {
  const Request released = std::move(request);
}

}  // namespace

void ReleaseLargeBuffers(Request& request) {
  constexpr size_t kKeptBytesMax = 1 << 10;
  size_t bytes = request.object.capacity();
  for (const model::Command& command : request.commands) {
    bytes += command.args.capacity() * sizeof(std::string);
    for (const std::string& arg : command.args) bytes += arg.capacity();
  }
  if (bytes <= kKeptBytesMax && request.commands.capacity() <= 1 && request.unchanged.empty())
    return;
  ReleaseAllBuffers(request);
}

std::string_view ToString(Outcome outcome) {
  switch (outcome) {
    case Outcome::kOk:
      return "ok";
    case Outcome::kRefused:
      return "refused";
    case Outcome::kExpired:
      return "expired";
    case Outcome::kUnknown:
      return "unknown";
  }
  return "?";
}

std::string ToString(const Request& request) {
  if (request.commands.empty()) return "an internal request";
  constexpr size_t kArgumentMax = 24, kCommandsMax = 72;
  std::string text;
  for (const model::Command& command : request.commands) {
    text.append(text.empty() ? "" : "; ").append(command.spec->name);
    for (const std::string& arg : command.args)
      text.append(" ").append(arg, 0, kArgumentMax).append(arg.size() > kArgumentMax ? "..." : "");
  }
  text = "`" + text.substr(0, kCommandsMax) + (text.size() > kCommandsMax ? "...`" : "`");
  const RequestId& id = request.id;
  if (id.client == ClientId(0)) return text;
  text += " (request " + std::to_string(id.sequence) + " of client " + ToString(id.client);
  text += id.first ? ", first attempt" : ", since entry " + ToString(id.since);
  return text + ")";
}

std::string ToString(const Result& result) {
  std::string text(ToString(result.outcome));
  if (result.outcome != Outcome::kOk) return text + " (" + result.reason + ")";
  text += " at entry " + ToString(result.version);
  for (const model::Reply& reply : result.replies) text += ", " + ToString(reply);
  return text;
}

}  // namespace paxosstore
