#include "net/admin/read_client.h"

#include <numeric>
#include <string>

#include "absl/strings/str_cat.h"
#include "core/base/status_macros.h"

namespace paxosstore::admin {
namespace {

// Returns Unavailable for an error that another attempt may not get. A missing stream is no error,
// because a stream may expire between two of the commands that read it.
absl::Status StatusOfRead(const model::Reply& reply) {
  if (reply.kind != model::Reply::Kind::kError || reply.text == "ERR no such key" ||
      reply.text.starts_with("NOGROUP"))
    return absl::OkStatus();
  for (const char* code : {"OVERLOADED", "CLUSTERDOWN", "LOADING", "UNKNOWN", "MOVED", "BUSY "}) {
    if (reply.text.starts_with(code)) return absl::UnavailableError(reply.text);
  }
  return absl::FailedPreconditionError(reply.text);
}

}  // namespace

absl::Status ReadClient::Connect() {
  const StoreClientOptions::Node& node = options_.nodes[node_];
  connection_ = std::make_unique<net::RespClient>(*system_, node.host, node.port, options_.timeout);
  const auto call = [&](const Words& command) {
    const model::Reply reply = connection_->Call(command);
    return connection_->ok() ? StatusOfRead(reply) : absl::UnavailableError(reply.text);
  };
  if (!options_.password.empty()) RETURN_IF_ERROR(call({"AUTH", options_.user, options_.password}));
  return database_ == 0 ? absl::OkStatus() : call({"SELECT", std::to_string(database_)});
}

absl::Status ReadClient::TryOnce(const std::vector<Words>& commands, std::vector<size_t>& open,
                                 std::vector<model::Reply>& replies) {
  if (connection_ == nullptr) RETURN_IF_ERROR(Connect());
  std::vector<Words> sent;
  for (const size_t index : open) sent.push_back(commands[index]);
  auto received = connection_->Exchange(sent);
  if (!received.has_value() && options_.nodes.size() == 1)
    return absl::AbortedError(connection_->error());
  if (!received.has_value()) return absl::UnavailableError(connection_->error());
  absl::Status first_error;
  auto reply = received->begin();
  for (const size_t index : std::exchange(open, {})) {
    replies[index] = std::move(*reply++);
    const absl::Status status = StatusOfRead(replies[index]);
    if (!status.ok()) open.push_back(index);
    first_error.Update(status);
  }
  return first_error;
}

absl::StatusOr<std::vector<model::Reply>> ReadClient::AskAll(const std::vector<Words>& commands) {
  std::vector<model::Reply> replies(commands.size());
  std::vector<size_t> open(commands.size());
  std::iota(open.begin(), open.end(), 0);
  for (uint32_t attempt = 1; !open.empty(); ++attempt) {
    const absl::Status status = TryOnce(commands, open, replies);
    if (status.ok()) break;
    connection_ = nullptr;
    if (!absl::IsUnavailable(status) || attempt >= options_.attempts_max) {
      const StoreClientOptions::Node& node = options_.nodes[node_];
      return absl::Status(status.code(),
                          absl::StrCat(node.host, ":", node.port, ": ", status.message()));
    }
    node_ = (node_ + 1) % options_.nodes.size();
    if (attempt >= options_.nodes.size()) system_->Sleep(options_.pause);
  }
  return replies;
}

absl::StatusOr<model::Reply> ReadClient::Ask(const Words& command) {
  ASSIGN_OR_RETURN(std::vector<model::Reply> replies, AskAll({command}));
  return std::move(replies[0]);
}

}  // namespace paxosstore::admin
