#include "net/transport/link.h"

#include <algorithm>
#include <utility>

#include "core/base/threshold.h"

namespace paxosstore::net {

namespace {

// A buffer that grew past this size in a burst is freed.
constexpr auto kOutKeptMax = THRESHOLD(kKeptLinkBufferBytes, size_t{1} << 20);
constexpr uint64_t kHandshakeBytesMax = 16 << 10;
constexpr size_t kUnsentMax = 256 << 10;
// The most bytes written in one turn of the loop, give or take a frame. Without a limit, a fast
// peer would accept a large value as quickly as it is written, and the loop would do nothing else.
constexpr auto kFlushedAtOnce = THRESHOLD(kLinkFlushBytes, size_t{256} << 10);

}  // namespace

Link::Link(std::unique_ptr<Stream> stream, Executor* executor, TransportStats* stats, Owner* owner)
    : executor_(executor),
      stats_(stats),
      owner_(owner),
      remote_(ToString(stream->remote())),
      stream_(std::move(stream)) {
  // Keep the kernel's send queue short: later messages cannot overtake data that waits there.
  stream_->LimitUnsent(kUnsentMax);
}

Link::Link(std::unique_ptr<TlsStream> stream, Executor* executor, TransportStats* stats,
           Owner* owner)
    : Link(std::unique_ptr<Stream>(std::move(stream)), executor, stats, owner) {
  has_tls_ = true;
}

const TlsStream* Link::tls() const {
  return has_tls_ ? static_cast<const TlsStream*>(stream_.get()) : nullptr;
}

bool Link::OnLoopback() const { return !closed() && IsLoopbackAddress(stream_->remote().address); }

void Link::Start() { Read(); }

// Reads all available data into one buffer, so a read may bring many frames.
void Link::Read() {
  stream_->Read(reader_.Space(), [this](absl::StatusOr<size_t> bytes) {
    const auto self = shared_from_this();  // the owner may drop the link during this call
    if (!bytes.ok()) return Fail(std::string(bytes.status().message()));
    if (*bytes == 0) return Fail("closed by the peer");
    OnRead(*bytes);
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
    stats_->messages_received += packet_.messages.size() - packet_.joined;
    owner_->OnPacket(*this, packet_);
    if (closed()) return false;
  }
}

bool Link::Send(const Message& message, size_t queue_bytes_max) {
  // The new message does not count, so one that is longer than the queue limit can still be sent.
  if (queued() >= THRESHOLD(kLinkQueueBytes, queue_bytes_max)) {
    ++stats_->dropped_queue_full;
    return false;
  }
  if (!writer_.Add(message)) {
    ++stats_->dropped_too_long;
    return false;
  }
  if (!writer_.has_joined()) ++stats_->messages_sent;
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
  if (flush_scheduled_ || waiting_writable_ || closed()) return;
  flush_scheduled_ = true;
  executor_->Post([self = shared_from_this()] {
    self->flush_scheduled_ = false;
    self->Flush();
  });
}

// Writes at once, without first polling whether the socket is writable: it nearly always is.
void Link::Flush() {
  if (closed()) return;  // `stats_` may be gone
  const uint64_t before = stats_->bytes_sent;
  while (!closed() && !waiting_writable_) {
    if (stats_->bytes_sent - before > kFlushedAtOnce) return ScheduleFlush();
    if (written_ == out_.size()) {
      if (writer_.bytes() == 0) return;
      if (out_.capacity() > kOutKeptMax) std::string().swap(out_);
      writer_.Take(&out_);
      written_ = 0;
    }
    const absl::StatusOr<size_t> n = stream_->TryWrite(std::string_view(out_).substr(written_));
    if (!n.ok()) return Fail(std::string(n.status().message()));
    if (*n == 0) return WaitWritable();
    ++stats_->writes;
    stats_->bytes_sent += *n;
    written_ += *n;
    sent_since_tick_ = true;
  }
}

void Link::WaitWritable() {
  waiting_writable_ = true;
  stream_->WaitWritable([this](absl::Status status) {
    const auto self = shared_from_this();  // the owner may drop the link during this call
    waiting_writable_ = false;
    if (!status.ok()) return Fail(std::string(status.message()));
    Flush();
  });
}

void Link::Tick(int silent_ticks_max) {
  if (closed()) return;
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
  if (!closed() && !waiting_writable_) Flush();
  stream_.reset();
}

// OnClosed may still queue a final hello, which is sent if the socket accepts it.
void Link::Fail(std::string_view reason) {
  Owner* owner = std::exchange(owner_, nullptr);
  if (owner == nullptr) return stream_.reset();
  owner->OnClosed(*this, reason);
  Close();
}

}  // namespace paxosstore::net
