#include "net/admin/node_info.h"

#include <hiredis/hiredis.h>
#include <sys/time.h>

#include <cstdlib>
#include <memory>
#include <sstream>

#include "core/base/status_macros.h"

namespace paxosstore::admin {
namespace {

constexpr timeval kInfoTimeout = {2, 0};

struct Free {
  void operator()(redisContext* context) const { redisFree(context); }
  void operator()(redisReply* reply) const { freeReplyObject(reply); }
};

}  // namespace

absl::StatusOr<std::string> AskNode(const std::string& host, uint16_t port,
                                    const std::vector<std::string>& words) {
  const std::unique_ptr<redisContext, Free> client(
      redisConnectWithTimeout(host.c_str(), port, kInfoTimeout));
  if (client == nullptr || client->err != 0) {
    return absl::UnavailableError(client == nullptr ? "no memory" : client->errstr);
  }
  redisSetTimeout(client.get(), kInfoTimeout);
  // redis-cli uses the same variable. A wrong password shows in the reply to the actual command.
  const char* const password = std::getenv("REDISCLI_AUTH");
  if (password != nullptr) {
    const std::unique_ptr<redisReply, Free> ignored(
        static_cast<redisReply*>(redisCommand(client.get(), "AUTH %s", password)));
  }
  std::vector<const char*> data;
  std::vector<size_t> sizes;
  for (const std::string& word : words) {
    data.push_back(word.data());
    sizes.push_back(word.size());
  }
  const std::unique_ptr<redisReply, Free> reply(static_cast<redisReply*>(
      redisCommandArgv(client.get(), static_cast<int>(words.size()), data.data(), sizes.data())));
  if (reply == nullptr) return absl::UnavailableError(client->errstr);
  if (reply->type == REDIS_REPLY_INTEGER) return std::to_string(reply->integer);
  const std::string text(reply->str, reply->len);
  if (text.starts_with("NOAUTH")) {
    return absl::UnavailableError(password == nullptr
                                      ? "the node requires a password: set REDISCLI_AUTH"
                                      : "the password in REDISCLI_AUTH is wrong");
  }
  if (reply->type != REDIS_REPLY_STRING) return absl::UnavailableError(text);
  return text;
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
