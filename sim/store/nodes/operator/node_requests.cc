#include "sim/store/nodes/operator/node_requests.h"

#include <memory>
#include <string_view>
#include <utility>

#include "absl/strings/str_split.h"
#include "net/resp/reply_parser.h"
#include "net/resp/request_writer.h"
#include "net/tls/tls_stream.h"

namespace paxosstore::sim {
namespace {

// One request and its response, on a connection and an event loop of their own.
class NodeExchange {
 public:
  // `take` gets each piece of the response, and returns false if it needs no more.
  NodeExchange(System& system, std::string_view request, Duration timeout,
               absl::FunctionRef<bool(std::string_view)> take)
      : loop_(system.NewLoop()), unsent_(request), timeout_(timeout), take_(take) {}

  // Blocks until the response is complete, the connection ends, or nothing arrives in time. The
  // connection uses `tls` unless that is null.
  void Run(const Endpoint& to, std::unique_ptr<TlsContext> tls = nullptr) {
    StartTimer();
    const std::unique_ptr<Pending> connecting =
        loop_->streams().Connect(to, [&](absl::StatusOr<std::unique_ptr<Stream>> stream) {
          if (!stream.ok()) return loop_->Stop();
          stream_ = *std::move(stream);
          if (tls != nullptr) {
            stream_ = std::make_unique<net::TlsStream>(std::move(stream_), loop_.get(),
                                                       tls->NewClient(to.address));
          }
          Write();
          Read();
        });
    loop_->Run();
    loop_->Cancel(timer_);
  }

 private:
  void StartTimer() {
    timer_ = loop_->After(timeout_, [this] { loop_->Stop(); });
  }

  // A failed write is left for Read to report, since replies may have arrived before it.
  void Write() {
    if (unsent_.empty()) return;
    const absl::StatusOr<size_t> written = stream_->TryWrite(unsent_);
    if (!written.ok()) return;
    unsent_.remove_prefix(*written);
    if (unsent_.empty()) return;
    stream_->WaitWritable([this](absl::Status status) {
      if (status.ok()) Write();
    });
  }

  void Read() {
    stream_->Read(buffer_, [this](absl::StatusOr<size_t> size) {
      if (!size.ok() || *size == 0 || !take_({buffer_.data(), *size})) return loop_->Stop();
      loop_->Cancel(timer_);
      StartTimer();
      Read();
    });
  }

  const std::unique_ptr<EventLoop> loop_;
  std::string_view unsent_;
  const Duration timeout_;
  TimerId timer_;
  const absl::FunctionRef<bool(std::string_view)> take_;
  std::vector<char> buffer_ = std::vector<char>(4096);
  std::unique_ptr<Stream> stream_;
};

}  // namespace

std::vector<model::Reply> Ask(OperatorDesk& desk, const Endpoint& to,
                              const std::vector<CommandWords>& commands, Duration timeout) {
  const std::string& password = desk.cluster().options().server.password;
  const size_t logins = password.empty() ? 0 : 1;
  std::string request, unparsed;
  if (logins > 0) net::AppendRequest(CommandWords{"AUTH", "default", password}, request);
  for (const CommandWords& command : commands) net::AppendRequest(command, request);
  net::ReplyParser parser;
  std::vector<model::Reply> replies;
  const auto take = [&](std::string_view bytes) {
    std::string_view rest = unparsed.append(bytes);
    for (model::Reply reply; parser.Next(rest, reply) == net::ParseStatus::kDone;)
      replies.push_back(std::exchange(reply, {}));
    unparsed.erase(0, unparsed.size() - rest.size());
    return replies.size() < logins + commands.size();
  };
  const bool needs_tls = desk.cluster().options().server.tls == "required";
  NodeExchange(desk.system(), request, timeout, take)
      .Run(to, needs_tls ? NewClientTls(desk.system()) : nullptr);
  if (logins > 0) {
    if (replies.empty() || replies.front() != model::Reply::Ok()) return {};
    replies.erase(replies.begin());
  }
  return replies;
}

std::map<std::string, std::string> AskFields(OperatorDesk& desk, NodeId node,
                                             const CommandWords& command) {
  std::map<std::string, std::string> fields;
  for (const model::Reply& reply : Ask(desk, desk.cluster().status().AddressOf(node), {command})) {
    if (reply.kind != model::Reply::Kind::kBulk) continue;
    const std::vector<std::string> lines = absl::StrSplit(reply.text, absl::ByAnyChar("\r\n"));
    for (const std::string& line : lines) {
      if (const size_t colon = line.find(':'); colon != std::string::npos)
        fields[line.substr(0, colon)] = line.substr(colon + 1);
    }
  }
  return fields;
}

std::string HttpGet(OperatorDesk& desk, const Endpoint& to, const std::string& path) {
  const std::string request = "GET " + path + " HTTP/1.1\r\nConnection: close\r\n\r\n";
  std::string response;
  const auto take = [&response](std::string_view bytes) {
    response += bytes;
    return true;
  };
  NodeExchange(desk.system(), request, Seconds(5), take).Run(to);
  return response;
}

}  // namespace paxosstore::sim
