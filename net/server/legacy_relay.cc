#include "net/server/legacy_relay.h"

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <boost/asio/write.hpp>
#include <utility>
#include <vector>

#include "net/resp/request_writer.h"

namespace paxosstore::net {
namespace {

using boost::system::error_code;

constexpr Duration kRedialAfter = Milliseconds(100);

void AppendCommand(const std::vector<std::string>& argv, std::string& out) {
  AppendRequest(argv, out);
}

}  // namespace

LegacyRelay::LegacyRelay(AsioExecutor* loop, const Users& users, Hooks hooks)
    : loop_(loop), hooks_(std::move(hooks)), lookup_(loop, SystemLookUp), socket_(loop->context()) {
  if (users.needed())
    AppendCommand({"AUTH", std::string(Users::kNode), users.node_password()}, login_);
}

void LegacyRelay::Send(const NodeFacts::Peer& peer, const RelaySegment& segment) {
  peer_ = peer;
  const Inbox::Received received = inbox_.Receive(segment);
  if (received.gap) hooks_.lost("it was stalled or not connected for too long");
  for (const auto& [channel, message] : received.publications)
    AppendCommand({"CLUSTER", "DELIVER", channel, message}, waiting_);
  unanswered_ += std::ssize(received.publications);
  received_ = received.ack;
  Proceed();
}

void LegacyRelay::Stop() {
  state_ = State::kStopped;
  error_code ignored;
  socket_.close(ignored);
}

void LegacyRelay::Proceed() {
  if (!writing_.empty()) return;
  if (waiting_.empty()) return hooks_.acked(received_);
  if (state_ == State::kIdle) return Dial();
  if (state_ == State::kUp) Write();
}

void LegacyRelay::Dial() {
  state_ = State::kDialling;
  lookup_.Start(peer_.host, peer_.port,
                [weak = weak_from_this()](const Endpoints& found, const std::string&) {
                  if (const auto self = weak.lock()) self->Connect(found);
                });
}

void LegacyRelay::Connect(const Endpoints& found) {
  if (state_ != State::kDialling) return;
  if (found.empty()) return Fail("cannot resolve " + peer_.host);
  socket_.async_connect(found.front(), [self = shared_from_this()](error_code error) {
    if (self->state_ != State::kDialling) return;
    if (error) return self->Fail("cannot connect to its client port: " + error.message());
    self->state_ = State::kUp;
    self->waiting_.insert(0, self->login_);
    if (!self->login_.empty()) ++self->unanswered_;
    self->Read();
    self->Proceed();
  });
}

void LegacyRelay::Write() {
  writing_.swap(waiting_);
  boost::asio::async_write(socket_, boost::asio::buffer(writing_),
                           [self = shared_from_this(), ack = received_](error_code error, size_t) {
                             self->writing_.clear();
                             if (self->state_ == State::kStopped) return;
                             self->hooks_.acked(ack);
                             if (error && self->state_ == State::kUp) self->Fail(error.message());
                             self->Proceed();
                           });
}

// Each reply is one line: OK, a count, or an error. Only an error contains a minus sign.
void LegacyRelay::Read() {
  socket_.async_read_some(
      boost::asio::buffer(replies_), [self = shared_from_this()](error_code error, size_t bytes) {
        if (self->state_ != State::kUp) return;
        if (error) return self->Fail(error.message());
        std::string_view replies(self->replies_.data(), bytes);
        if (const size_t minus = replies.find('-'); minus != std::string_view::npos) {
          replies.remove_prefix(minus + 1);
          return self->Fail("it answers " + std::string(replies.substr(0, replies.find('\r'))));
        }
        self->unanswered_ -= std::ranges::count(replies, '\n');
        self->Read();
      });
}

void LegacyRelay::Fail(const std::string& reason) {
  state_ = State::kResting;
  error_code ignored;
  socket_.close(ignored);
  waiting_.clear();
  if (std::exchange(unanswered_, 0) > 0) hooks_.lost(reason);
  hooks_.acked(received_);
  loop_->After(kRedialAfter, [weak = weak_from_this()] {
    const auto self = weak.lock();
    if (self == nullptr || self->state_ != State::kResting) return;
    self->state_ = State::kIdle;
    self->Proceed();
  });
}

}  // namespace paxosstore::net
