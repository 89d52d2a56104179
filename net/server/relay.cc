#include "net/server/relay.h"

#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/write.hpp>
#include <utility>

#include "core/model/reply.h"
#include "net/resp/reply_writer.h"
#include "net/transport/name_lookup.h"
#include "net/transport/socket.h"

namespace paxosstore::net {

using boost::system::error_code;

// The connection to one node. It is made when there is something to say.
class Relay::Wire : public std::enable_shared_from_this<Wire> {
 public:
  Wire(AsioExecutor* loop, NodeFacts::Peer peer, std::string greeting)
      : loop_(loop),
        peer_(std::move(peer)),
        greeting_(std::move(greeting)),
        lookup_(loop, SystemLookUp),
        socket_(loop->context()) {}

  void Send(const std::string& command) {
    // More than this waits only for a node that has gone.
    constexpr size_t kWaitingMax = 16 << 20;
    if (state_ == State::kResting || waiting_.size() > kWaitingMax) return;
    waiting_ += command;
    if (state_ == State::kIdle) return Dial();
    if (state_ == State::kUp) Write();
  }

  void Stop() {
    state_ = State::kResting;
    error_code ignored;
    socket_.close(ignored);
  }

 private:
  enum class State : uint8_t { kIdle, kDialling, kUp, kResting };

  void Dial() {
    state_ = State::kDialling;
    lookup_.Start(peer_.host, peer_.port,
                  [weak = weak_from_this()](const Endpoints& found, const std::string&) {
                    if (const auto self = weak.lock()) self->Connect(found);
                  });
  }

  void Connect(const Endpoints& found) {
    if (state_ != State::kDialling) return;
    if (found.empty()) return Rest();
    socket_.async_connect(found.front(), [self = shared_from_this()](error_code error) {
      if (self->state_ != State::kDialling) return;
      if (error) return self->Rest();
      self->state_ = State::kUp;
      self->waiting_.insert(0, self->greeting_);
      self->Read();
      self->Write();
    });
  }

  // What was to be sent is dropped: it was for this moment.
  void Rest() {
    if (state_ == State::kResting) return;
    Stop();
    waiting_.clear();
    loop_->After(Seconds(1), [weak = weak_from_this()] {
      if (const auto self = weak.lock()) self->state_ = State::kIdle;
    });
  }

  void Write() {
    if (!writing_.empty() || waiting_.empty()) return;
    writing_.swap(waiting_);
    boost::asio::async_write(socket_, boost::asio::buffer(writing_),
                             [self = shared_from_this()](error_code error, size_t) {
                               self->writing_.clear();
                               if (self->state_ != State::kUp) return;
                               if (error) return self->Rest();
                               self->Write();
                             });
  }

  // The answers mean nothing, but their end does.
  void Read() {
    socket_.async_read_some(boost::asio::buffer(answers_),
                            [self = shared_from_this()](error_code error, size_t) {
                              if (self->state_ != State::kUp) return;
                              if (error) return self->Rest();
                              self->Read();
                            });
  }

  AsioExecutor* loop_;
  const NodeFacts::Peer peer_;
  const std::string greeting_;  // the first command
  NameLookup lookup_;
  Socket socket_;
  State state_ = State::kIdle;
  std::string waiting_;
  std::string writing_;
  std::array<char, 4096> answers_;
};

namespace {

std::string InProtocol(std::vector<std::string> words) {
  std::string command;
  AppendReply(model::Reply::Array(model::Bulks(std::move(words))), RespVersion::kResp2, command);
  return command;
}

}  // namespace

Relay::Relay(AsioExecutor* loop, const NodeFacts& node, const Users& users) : loop_(loop) {
  if (users.needed()) {
    greeting_ = InProtocol({"AUTH", std::string(Users::kNode), users.node_password()});
  }
  Follow(node);
}

Relay::~Relay() {
  for (const auto& [node, wire] : wires_) wire->Stop();
}

void Relay::Follow(const NodeFacts& node) {
  auto before = std::exchange(wires_, {});
  for (const NodeFacts::Peer& peer : node.Everybody()) {
    if (peer.id == node.self || wires_.insert(before.extract(peer)).inserted) continue;
    wires_[peer] = std::make_shared<Wire>(loop_, peer, greeting_);
  }
  for (const auto& [gone, wire] : before) wire->Stop();
}

void Relay::Send(const std::string& channel, const std::string& message) {
  const std::string command = InProtocol({"CLUSTER", "DELIVER", channel, message});
  for (const auto& [node, wire] : wires_) wire->Send(command);
}

}  // namespace paxosstore::net
