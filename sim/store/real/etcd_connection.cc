#include <optional>
#include <utility>
#include <variant>

#include "net/client/etcd_session.h"
#include "net/client/tcp_stream.h"
#include "net/system/real_system.h"
#include "sim/store/real/etcd_requests.h"
#include "sim/store/real/node_connection.h"

namespace paxosstore::sim::real {
namespace {

using google::protobuf::MessageLite;

class EtcdConnection final : public NodeConnection {
 public:
  explicit EtcdConnection(Address address) : address_(std::move(address)) {}

  Answer Ask(const std::vector<std::string>& argv, Duration timeout) override;

 private:
  Answer Do(const model::Command& command);
  // Returns false if there is no answer or an error. Neither shows whether a write took effect.
  bool Call(const char* method, const MessageLite& request, MessageLite* response);

  const Address address_;
  // Both are nullopt while there is no connection.
  std::optional<net::TcpStream> stream_;
  std::optional<net::EtcdSession> session_;
};

bool EtcdConnection::Call(const char* method, const MessageLite& request, MessageLite* response) {
  std::optional<bool> answered;
  session_->Call(method, request, [&](absl::StatusOr<std::string> result) {
    answered = result.ok() && response->ParseFromString(*result);
  });
  while (!answered.has_value()) {
    std::string out, in;
    session_->Drain(out);
    if (!stream_->Send(out) || !stream_->Receive(&in) || !session_->Take(in).ok()) return false;
  }
  return *answered;
}

Answer EtcdConnection::Do(const model::Command& command) {
  for (;;) {
    std::optional<EtcdKey> key;
    if (ReadsFirst(command)) {
      etcd::RangeResponse found;
      // A write is certainly not done before its transaction is sent.
      if (!Call("Range", RangeRequest(command), &found)) {
        return {command.MayWrite() ? Answer::Kind::kNotSent : Answer::Kind::kLost};
      }
      key = KeyIn(found);
    }
    EtcdStep step = StepOf(command, key);
    if (!step.transaction.has_value()) return {Answer::Kind::kReply, std::move(step.reply)};
    etcd::TxnResponse written;
    if (!Call("Txn", *step.transaction, &written)) return {Answer::Kind::kLost};
    if (written.succeeded()) return {Answer::Kind::kReply, std::move(step.reply)};
  }
}

Answer EtcdConnection::Ask(const std::vector<std::string>& argv, Duration timeout) {
  std::variant<model::Command, model::Reply> parsed = model::ParseCommand(argv);
  if (const auto* error = std::get_if<model::Reply>(&parsed)) {
    return {Answer::Kind::kReply, *error};
  }
  if (!stream_.has_value() || !stream_->ok()) {
    stream_.emplace(net::RealSystem(), address_.host, address_.port, timeout);
    session_.emplace();
  }
  if (!stream_->ok()) return {};
  stream_->ExpireAfter(timeout);
  Answer answer = Do(std::get<model::Command>(parsed));
  if (answer.kind != Answer::Kind::kReply) {
    stream_.reset();
    session_.reset();
  }
  return answer;
}

}  // namespace

std::unique_ptr<NodeConnection> MakeEtcdConnection(const Address& address) {
  return std::make_unique<EtcdConnection>(address);
}

}  // namespace paxosstore::sim::real
