#include "net/admin/node_info.h"

#include <cstdlib>
#include <sstream>

#include "core/base/status_macros.h"
#include "net/client/resp_client.h"

namespace paxosstore::admin {

absl::StatusOr<std::string> AskNode(const std::string& host, uint16_t port,
                                    const std::vector<std::string>& words) {
  net::RespClient client(host, port, Seconds(2));
  // redis-cli uses the same variable. A wrong password shows in the reply to the actual command.
  const char* const password = std::getenv("REDISCLI_AUTH");
  if (password != nullptr) client.Call({"AUTH", password});
  const model::Reply reply = client.Call(words);
  if (reply.kind == model::Reply::Kind::kInteger) return std::to_string(reply.integer);
  if (reply.text.starts_with("NOAUTH")) {
    return absl::UnavailableError(password == nullptr
                                      ? "the node requires a password: set REDISCLI_AUTH"
                                      : "the password in REDISCLI_AUTH is wrong");
  }
  if (reply.kind != model::Reply::Kind::kBulk) return absl::UnavailableError(reply.text);
  return reply.text;
}

absl::StatusOr<NodeInfo> NodeInfo::Ask(const std::string& host, uint16_t port,
                                       const std::vector<std::string>& words) {
  ASSIGN_OR_RETURN(const std::string text, AskNode(host, port, words));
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
