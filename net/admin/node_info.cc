#include "net/admin/node_info.h"

#include <cstdlib>
#include <sstream>

#include "core/base/status_macros.h"
#include "net/client/resp_client.h"

namespace paxosstore::admin {
namespace {

// Returns true if `reply` says that the node is in protected mode or requires TLS. The node closes
// the connection after either error.
bool RefusesConnection(const model::Reply& reply) {
  return reply.text.starts_with("DENIED") || reply.text.starts_with("ERR this node requires TLS");
}

}  // namespace

std::optional<std::string> NodePassword(const System& system) {
  return system.Environment("REDISCLI_AUTH");
}

std::string NodeUser(const System& system) {
  return system.Environment("PAXOSCTL_USER").value_or("default");
}

absl::StatusOr<std::string> AskNode(System& system, const std::string& host, uint16_t port,
                                    const std::vector<std::string>& words) {
  net::RespClient client(system, host, port, Seconds(2));
  // A wrong password shows in the reply to the actual command.
  const std::optional<std::string> password = NodePassword(system);
  if (password.has_value()) {
    const model::Reply login = client.Call({"AUTH", NodeUser(system), *password});
    if (RefusesConnection(login)) return absl::UnauthenticatedError(login.text);
  }
  const model::Reply reply = client.Call(words);
  if (reply.kind == model::Reply::Kind::kInteger) return std::to_string(reply.integer);
  if (RefusesConnection(reply)) return absl::UnauthenticatedError(reply.text);
  if (reply.text.starts_with("NOAUTH")) {
    return absl::UnauthenticatedError(
        !password.has_value()
            ? "the node requires a password: set REDISCLI_AUTH"
            : "the password in REDISCLI_AUTH is wrong, or PAXOSCTL_USER does not name its user");
  }
  if (reply.kind != model::Reply::Kind::kBulk) return absl::UnavailableError(reply.text);
  return reply.text;
}

absl::StatusOr<NodeInfo> NodeInfo::Ask(System& system, const std::string& host, uint16_t port,
                                       const std::vector<std::string>& words) {
  ASSIGN_OR_RETURN(const std::string text, AskNode(system, host, port, words));
  return Parse(text);
}

NodeInfo NodeInfo::Parse(const std::string& text) {
  NodeInfo info;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    const size_t at = line.find(':');
    if (at == std::string::npos) continue;
    if (line.back() == '\r') line.pop_back();
    info.fields_[line.substr(0, at)] = line.substr(at + 1);
  }
  return info;
}

std::string NodeInfo::Text(const std::string& field) const {
  const auto at = fields_.find(field);
  return at == fields_.end() ? std::string() : at->second;
}

uint64_t NodeInfo::Number(const std::string& field) const {
  return std::strtoull(Text(field).c_str(), nullptr, 10);
}

}  // namespace paxosstore::admin
