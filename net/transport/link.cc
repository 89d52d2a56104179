#include "net/transport/link.h"

#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <utility>

namespace paxosstore::net {

namespace {

using boost::asio::ip::tcp;
using boost::system::error_code;

// A buffer that grew past this size in a burst is freed.
constexpr size_t kOutKeptMax = size_t{1} << 20;
constexpr uint64_t kHandshakeBytesMax = 16 << 10;
constexpr int kUnsentMax = 256 << 10;
// The most bytes written in one turn of the loop, give or take a frame. Without a limit, a fast
// peer would accept a large value as quickly as it is written, and the loop would do nothing else.
constexpr size_t kFlushedAtOnce = size_t{256} << 10;

std::string RemoteOf(const Socket& socket) {
  error_code error;
  const tcp::endpoint remote = socket.remote_endpoint(error);
  if (error) return "?";
  return remote.address().to_string() + ":" + std::to_string(remote.port());
}

}  // namespace

Link::Link(Socket socket, Executor* executor, TransportStats* stats, Owner* owner)
    : socket_(std::move(socket)),
      executor_(executor),
      stats_(stats),
      owner_(owner),
      remote_(RemoteOf(socket_)) {
  error_code ignored;
  socket_.set_option(tcp::no_delay(true), ignored);
  socket_.non_blocking(true, ignored);
  // Keep the kernel's send queue short: later messages cannot overtake data that waits there.
  const int unsent_max = kUnsentMax;
  setsockopt(socket_.native_handle(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsent_max,
             sizeof(unsent_max));
}

bool Link::OnLoopback() const {
  namespace ip = boost::asio::ip;
  error_code error;
  const ip::address address = socket_.remote_endpoint(error).address();
  if (error) return false;
  if (address.is_v4() || !address.to_v6().is_v4_mapped()) return address.is_loopback();
  return ip::make_address_v4(ip::v4_mapped, address.to_v6()).is_loopback();
}

void Link::Start() { Read(); }

// Reads all available data into one buffer, so a read may bring many frames. Asio tries the system
// call at once only if the previous read left bytes behind, so a wake-up costs one system call.
void Link::Read() {
  const std::span<char> space = reader_.Space();
  socket_.async_read_some(
      boost::asio::buffer(space.data(), space.size()),
      [self = shared_from_this()](error_code error, size_t bytes) {
        if (self->closed_) return;
        if (error) {
          self->Fail(error == boost::asio::error::eof ? "closed by the peer" : error.message());
          return;
        }
        self->OnRead(bytes);
      });
}

void Link::OnRead(size_t bytes) {
  ++stats_->reads;
  stats_->bytes_received += bytes;
  heard_since_tick_ = true;
  reader_.Fill(bytes);
  received_ += bytes;
  if (!DeliverFrames()) return;
  if (!trusted_ && received_ > kHandshakeBytesMax) return Fail("too many bytes for a handshake");
  Read();
}

bool Link::DeliverFrames() {
  for (;;) {
    auto payload = reader_.Next();
    absl::Status status = payload.status();
    if (payload.ok()) {
      if (!payload->has_value()) return true;
      status = decoder_.Decode(**payload, &packet_);
      if (!status.ok()) {
        status = absl::DataLossError("frame at offset " + std::to_string(reader_.frame_offset()) +
                                     ": " + std::string(status.message()));
      }
    }
    if (!status.ok()) {
      ++stats_->damaged;
      Fail({status.message().data(), status.message().size()});
      return false;
    }
    if (packet_.hello.has_value()) {
      writer_.Speak(std::min(kProtocolVersion, packet_.hello->speaks_upto));
    }
    stats_->messages_received += packet_.messages.size();
    owner_->OnPacket(*this, packet_);
    if (closed_) return false;
  }
}

bool Link::Send(const Message& message, size_t queue_bytes_max) {
  // The new message does not count, so one that is longer than the queue limit can still be sent.
  if (queued() >= queue_bytes_max) {
    ++stats_->dropped_queue_full;
    return false;
  }
  if (!writer_.Add(message)) {
    ++stats_->dropped_too_long;
    return false;
  }
  ++stats_->messages_sent;
  ScheduleFlush();
  return true;
}

void Link::SendHello(const Hello& hello) {
  writer_.AddHello(hello);
  ScheduleFlush();
}

void Link::SendSightings(const std::vector<Sighting>& sightings) {
  if (queued() > 0) return;  // sightings are repeated, and must not pile up
  writer_.AddSightings(sightings);
  ScheduleFlush();
}

void Link::SendRelay(const RelayMessage& message) {
  writer_.AddRelay(message);
  ScheduleFlush();
}

void Link::ScheduleFlush() {
  if (flush_scheduled_ || waiting_writable_ || closed_) return;
  flush_scheduled_ = true;
  executor_->Post([self = shared_from_this()] {
    self->flush_scheduled_ = false;
    self->Flush();
  });
}

// Writes at once, without first polling whether the socket is writable: it nearly always is.
void Link::Flush() {
  if (closed_) return;  // `stats_` may be gone
  const uint64_t before = stats_->bytes_sent;
  while (!closed_ && !waiting_writable_) {
    if (stats_->bytes_sent - before > kFlushedAtOnce) return ScheduleFlush();
    if (written_ == out_.size()) {
      if (writer_.bytes() == 0) return;
      if (out_.capacity() > kOutKeptMax) std::string().swap(out_);
      writer_.Take(&out_);
      written_ = 0;
    }
    error_code error;
    const size_t n = socket_.write_some(
        boost::asio::buffer(out_.data() + written_, out_.size() - written_), error);
    if (error == boost::asio::error::would_block) return WaitWritable();
    if (error) return Fail(error.message());
    ++stats_->writes;
    stats_->bytes_sent += n;
    written_ += n;
    sent_since_tick_ = true;
  }
}

void Link::WaitWritable() {
  waiting_writable_ = true;
  socket_.async_wait(Socket::wait_write, [self = shared_from_this()](error_code error) {
    self->waiting_writable_ = false;
    if (self->closed_) return;
    if (error) return self->Fail(error.message());
    self->Flush();
  });
}

void Link::Tick(int silent_ticks_max) {
  if (closed_) return;
  silent_ticks_ = heard_since_tick_ ? 0 : silent_ticks_ + 1;
  heard_since_tick_ = false;
  if (silent_ticks_ >= silent_ticks_max) return Fail("heartbeat timeout");
  if (!sent_since_tick_ && queued() == 0) {
    writer_.AddHeartbeat();
    Flush();
  }
  sent_since_tick_ = false;
}

void Link::Close() {
  owner_ = nullptr;
  if (!closed_ && !waiting_writable_) Flush();
  HardClose();
}

// OnClosed may still queue a final hello, which is sent if the socket accepts it.
void Link::Fail(std::string_view reason) {
  Owner* owner = std::exchange(owner_, nullptr);
  if (owner == nullptr) return HardClose();
  owner->OnClosed(*this, reason);
  Close();
}

void Link::HardClose() {
  if (closed_) return;
  closed_ = true;
  error_code ignored;
  socket_.shutdown(Socket::shutdown_both, ignored);
  socket_.close(ignored);
}

}  // namespace paxosstore::net
