#include <map>
#include <optional>
#include <string>
#include <utility>

#include "net/client/resp_client.h"
#include "net/system/real_system.h"
#include "sim/store/real/node_connection.h"

namespace paxosstore::sim::real {
namespace {

// Sorts a map reply by field. Redis promises no order of a hash's fields, but the final reads
// compare the replies of different nodes.
void SortMap(model::Reply* reply) {
  if (reply->kind != model::Reply::Kind::kMap) return;
  std::map<std::string, model::Reply> sorted;
  for (size_t i = 0; i + 1 < reply->items.size(); i += 2) {
    sorted.emplace(reply->items[i].text, std::move(reply->items[i + 1]));
  }
  reply->items.clear();
  for (auto& [name, value] : sorted) {
    reply->items.push_back(model::Reply::Bulk(name));
    reply->items.push_back(std::move(value));
  }
}

class RespConnection final : public NodeConnection {
 public:
  explicit RespConnection(Address address) : address_(std::move(address)) {}

  Answer Ask(const std::vector<std::string>& argv, Duration timeout) override;

 private:
  const Address address_;
  std::optional<net::RespClient> client_;  // nullopt: not connected
};

Answer RespConnection::Ask(const std::vector<std::string>& argv, Duration timeout) {
  std::vector<net::RespClient::Words> requests;
  if (!client_.has_value() || !client_->ok()) {
    client_.emplace(net::RealSystem(), address_.host, address_.port, timeout,
                    net::RespClient::Version::kResp3);
    if (!client_->ok()) return {};
    // RESP3 distinguishes maps from arrays. A server without RESP3 rejects HELLO and continues with
    // RESP2.
    requests.push_back({"HELLO", "3"});
    if (!address_.password.empty())
      requests.back().insert(requests.back().end(), {"AUTH", "default", address_.password});
  }
  requests.push_back(argv);
  client_->set_timeout(timeout);
  std::optional<std::vector<model::Reply>> replies = client_->Exchange(requests);
  if (!replies.has_value()) {
    client_.reset();
    return {Answer::Kind::kLost};
  }
  if (argv.front() == "hgetall") SortMap(&replies->back());
  return {Answer::Kind::kReply, std::move(replies->back())};
}

}  // namespace

std::unique_ptr<NodeConnection> MakeRespConnection(const Address& address) {
  return std::make_unique<RespConnection>(address);
}

}  // namespace paxosstore::sim::real
