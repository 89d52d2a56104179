#include "sim/lib/streams/connection.h"

#include <algorithm>
#include <utility>

namespace paxsim {

Connection::Connection(ConnectionContext* context, SocketId id, Ends ends)
    : context_(context),
      id_(id),
      ends_(std::move(ends)),
      timer_(context->queue, context->actor, context->options.retransmission) {}

void Connection::Open(SocketId caller) {
  remote_ = caller;
  if (caller != SocketId()) state_ = State::kSynReceived;
  Send(state_ == State::kSynSent ? Segment::Kind::kSyn : Segment::Kind::kSynAck);
  Flush();
}

bool Connection::Matches(NodeId from, const Segment& segment) const {
  if (from != ends_.peer || !error_.ok()) return false;
  if (state_ != State::kSynSent) return segment.source == remote_;
  return segment.kind == Segment::Kind::kSynAck || segment.kind == Segment::Kind::kReset;
}

void Connection::Receive(const Segment& segment) {
  using enum Segment::Kind;
  if (segment.kind == kReset) {
    return Fail(
        absl::UnavailableError(established() ? "Connection reset by peer" : "Connection refused"));
  }
  if (!established()) {
    state_ = State::kEstablished;
    remote_ = segment.source;
    timer_.Stop();
  }
  if (closed_ && segment.kind == kData && segment.end() > in_.next()) {
    return Abort(absl::CancelledError("bytes arrived after the socket was closed"));
  }
  if (segment.kind == kData || segment.kind == kFin) in_.Add(segment);
  if (segment.kind != kAck) Send(kAck);
  ReceiveAcknowledgement(segment);
  Flush();
  if (on_change_) on_change_();
}

void Connection::ReceiveAcknowledgement(const Segment& segment) {
  std::deque<Segment>& waiting = out_.unacknowledged;
  if (waiting.empty()) {
    // A peer that answers probes may keep its window closed for ever.
    timer_.NoteAnswer();
    if (segment.window_end > out_.window_end) timer_.Stop();
  } else if (waiting.front().end() <= segment.acknowledged) {
    while (!waiting.empty() && waiting.front().end() <= segment.acknowledged) waiting.pop_front();
    timer_.Stop();
    // After a timeout, a partial acknowledgement points to the next lost segment, as in NewReno.
    if (segment.acknowledged < out_.recovery_end) Send(waiting.front().kind, waiting.front());
  }
  out_.window_end = std::max(out_.window_end, segment.window_end);
}

void Connection::Take(std::span<char> buffer) {
  in_.Take(buffer);
  // Small updates of the window are withheld, to avoid the silly window syndrome.
  const StreamOptions& options = context_->options;
  const size_t step = std::min(options.segment_bytes, (options.receive_buffer_bytes + 1) / 2);
  if (!in_.complete() && in_.WindowEnd(options.receive_buffer_bytes) >= advertised_ + step)
    Send(Segment::Kind::kAck);
}

absl::StatusOr<size_t> Connection::Put(std::string_view bytes) {
  if (!error_.ok()) return error_;
  if (out_.shut_down) return absl::UnavailableError("Broken pipe");
  bytes = bytes.substr(0, writable());
  out_.unsent += bytes;
  Flush();
  return bytes.size();
}

void Connection::ShutdownWrite() {
  out_.shut_down = true;
  if (error_.ok()) Flush();
}

void Connection::Close() {
  closed_ = true;
  on_change_ = nullptr;
  if (established() && in_.bytes() == 0) return ShutdownWrite();
  Abort(absl::CancelledError("the socket was closed"));
}

void Connection::Abort(absl::Status error) {
  if (error_.ok() && state_ != State::kSynSent) Send(Segment::Kind::kReset);
  in_ = {};
  Fail(std::move(error));
}

void Connection::Fail(absl::Status error) {
  error_.Update(std::move(error));
  timer_.Stop();
  out_ = {};
  // A peer forgets a closed socket once its FIN is acknowledged, and answers later segments with
  // RST. That must not discard a stream which has arrived completely.
  if (!in_.complete()) in_ = {};
  if (on_change_) on_change_();
}

size_t Connection::writable() const {
  const uint64_t sent =
      out_.unacknowledged.empty() ? 0 : out_.next - out_.unacknowledged.front().sequence;
  const size_t room = context_->options.send_buffer_bytes - out_.unsent.size() - sent;
  if (out_.unsent.size() >= out_.unsent_max) return 0;
  // As in Linux, a write may exceed the limit of the unsent bytes by up to one segment.
  return std::min(room,
                  std::max(out_.unsent_max - out_.unsent.size(), context_->options.segment_bytes));
}

size_t Connection::unacknowledged_bytes() const {
  const std::deque<Segment>& sent = out_.unacknowledged;
  return (sent.empty() ? 0 : sent.back().end() - sent.front().sequence) + out_.unsent.size() +
         (error_.ok() && out_.shut_down && !out_.fin_sent ? 1 : 0);
}

bool Connection::AwaitsPeer() const {
  return !established() || !out_.unacknowledged.empty() || !out_.unsent.empty();
}

void Connection::Send(Segment::Kind kind, Segment segment) {
  segment.kind = kind;
  segment.source = id_;
  segment.destination = remote_;
  if (kind == Segment::Kind::kSyn)
    segment.route = std::make_shared<Segment::Route>(Segment::Route{ends_.local, ends_.remote});
  segment.acknowledged = in_.next();
  segment.window_end = advertised_ = in_.WindowEnd(context_->options.receive_buffer_bytes);
  context_->send(ends_.peer, std::move(segment));
}

void Connection::Flush() {
  const auto send_next = [this](Segment::Kind kind, size_t bytes) {
    Segment& segment = out_.unacknowledged.emplace_back();
    segment.kind = kind;
    segment.sequence = out_.next;
    segment.data = out_.unsent.substr(0, bytes);
    out_.unsent.erase(0, bytes);
    out_.next += segment.data.size();
    Send(kind, segment);
  };
  while (!out_.unsent.empty() && out_.next < out_.window_end) {
    send_next(Segment::Kind::kData,
              std::min<uint64_t>(context_->options.segment_bytes, out_.window_end - out_.next));
  }
  if (out_.shut_down && out_.unsent.empty() && !std::exchange(out_.fin_sent, true)) {
    send_next(Segment::Kind::kFin, 0);
  }
  if (AwaitsPeer() && timer_.stopped()) timer_.Start([this] { Retransmit(); });
}

void Connection::Retransmit() {
  if (timer_.unanswered() >= context_->options.timeout) {
    Abort(absl::DeadlineExceededError("Connection timed out"));
    return context_->on_timeout(id_);
  }
  if (!established()) {
    Send(state_ == State::kSynSent ? Segment::Kind::kSyn : Segment::Kind::kSynAck);
  } else if (out_.unacknowledged.empty()) {
    Send(Segment::Kind::kProbe);
  } else {
    out_.recovery_end = out_.next;
    Send(out_.unacknowledged.front().kind, out_.unacknowledged.front());
  }
  timer_.Start([this] { Retransmit(); });
}

}  // namespace paxsim
