#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>
#include <variant>

#include "sim/store/real/etcd_requests.h"
#include "sim/store/real/stream.h"

namespace paxosstore::paxsim::real {
namespace {

namespace http = boost::beast::http;
using nlohmann::json;

class EtcdConnection final : public Connection {
 public:
  explicit EtcdConnection(Address address) : address_(std::move(address)) {}

  Answer Ask(const std::vector<std::string>& argv, Duration timeout) override;

 private:
  Answer Do(const model::Command& command);
  // Returns nullopt if there is no answer or an error. Neither shows whether a write took effect.
  std::optional<json> Post(const std::string& method, const std::string& body);

  const Address address_;
  std::unique_ptr<Stream> stream_;  // null: not connected
};

std::optional<json> EtcdConnection::Post(const std::string& method, const std::string& body) {
  stream_->Send("POST /v3/kv/" + method + " HTTP/1.1\r\nHost: etcd\r\nContent-Length: " +
                std::to_string(body.size()) + "\r\n\r\n" + body);
  http::response_parser<http::string_body> parser;
  parser.eager(true);
  std::string input;
  while (!parser.is_done()) {
    if (!stream_->Receive(&input)) return std::nullopt;
    boost::system::error_code error;
    input.erase(0, parser.put(boost::asio::buffer(input), error));
    if (error && error != http::error::need_more) return std::nullopt;
  }
  if (parser.get().result() != http::status::ok) return std::nullopt;
  json answer = json::parse(parser.get().body(), nullptr, false);
  if (!answer.is_object()) return std::nullopt;
  return answer;
}

Answer EtcdConnection::Do(const model::Command& command) {
  for (;;) {
    std::optional<EtcdKey> key;
    if (ReadsFirst(command)) {
      const std::optional<json> found = Post("range", RangeRequest(command));
      // A write is certainly not done before its transaction is sent.
      if (!found.has_value()) {
        return {command.MayWrite() ? Answer::Kind::kNotSent : Answer::Kind::kLost};
      }
      key = KeyIn(*found);
    }
    EtcdStep step = StepOf(command, key);
    if (step.transaction.empty()) return {Answer::Kind::kReply, std::move(step.reply)};
    const std::optional<json> written = Post("txn", step.transaction);
    if (!written.has_value()) return {Answer::Kind::kLost};
    if (written->value("succeeded", false)) return {Answer::Kind::kReply, std::move(step.reply)};
  }
}

Answer EtcdConnection::Ask(const std::vector<std::string>& argv, Duration timeout) {
  std::variant<model::Command, model::Reply> parsed = model::ParseCommand(argv);
  if (const auto* error = std::get_if<model::Reply>(&parsed)) {
    return {Answer::Kind::kReply, *error};
  }
  if (stream_ == nullptr) stream_ = Stream::Open(address_, timeout);
  if (stream_ == nullptr) return {};
  stream_->SetTimeout(timeout);
  Answer answer = Do(std::get<model::Command>(parsed));
  if (answer.kind != Answer::Kind::kReply) stream_.reset();
  return answer;
}

}  // namespace

std::unique_ptr<Connection> MakeEtcdConnection(const Address& address) {
  return std::make_unique<EtcdConnection>(address);
}

}  // namespace paxosstore::paxsim::real
