#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "net/resp/reply_parser.h"
#include "net/resp/request_writer.h"
#include "sim/store/real/stream.h"

namespace paxosstore::paxsim::real {
namespace {

// Redis promises no order of a hash's fields. The checker's model has one.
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

class RespConnection final : public Connection {
 public:
  explicit RespConnection(Address address) : address_(std::move(address)) {}

  Answer Ask(const std::vector<std::string>& argv, Duration timeout) override;

 private:
  bool Receive(model::Reply* reply);

  const Address address_;
  std::unique_ptr<Stream> stream_;  // null: not connected
  net::ReplyParser parser_;
  std::string input_;
};

bool RespConnection::Receive(model::Reply* reply) {
  for (;;) {
    std::string_view rest = input_;
    const net::ParseStatus status = parser_.Next(rest, *reply);
    input_.erase(0, input_.size() - rest.size());
    if (status == net::ParseStatus::kDone) return true;
    if (status == net::ParseStatus::kError || !stream_->Receive(&input_)) return false;
  }
}

Answer RespConnection::Ask(const std::vector<std::string>& argv, Duration timeout) {
  std::string request;
  // RESP3 distinguishes maps from arrays. A server without RESP3 rejects HELLO and continues with
  // RESP2.
  const bool greets = stream_ == nullptr;
  if (greets) {
    stream_ = Stream::Open(address_, timeout);
    if (stream_ == nullptr) return {};
    parser_ = {};
    input_.clear();
    net::AppendRequest(std::vector<std::string>{"HELLO", "3"}, request);
  }
  net::AppendRequest(argv, request);
  stream_->SetTimeout(timeout);
  stream_->Send(request);
  Answer answer{Answer::Kind::kReply};
  if ((!greets || Receive(&answer.reply)) && Receive(&answer.reply)) {
    if (argv.front() == "hgetall") SortMap(&answer.reply);
    return answer;
  }
  stream_.reset();
  return {Answer::Kind::kLost};
}

}  // namespace

std::unique_ptr<Connection> MakeRespConnection(const Address& address) {
  return std::make_unique<RespConnection>(address);
}

}  // namespace paxosstore::paxsim::real
