// One TCP connection between two shards: turns packets into bytes and back. An outgoing link
// (net/transport/outgoing.h) carries messages, and an incoming one (net/transport/incoming.h)
// receives them. Both carry hellos and heartbeats.
//
// Everything that is added within one turn of the loop leaves in one write. Writing never blocks:
// data that the socket does not accept waits in a queue with a limit in bytes.
#ifndef PAXOSSTORE_NET_TRANSPORT_LINK_H_
#define PAXOSSTORE_NET_TRANSPORT_LINK_H_

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/runtime/runtime.h"
#include "core/runtime/system.h"
#include "core/wire/codec.h"
#include "core/wire/frame.h"
#include "net/tls/tls_stream.h"
#include "net/transport/stats.h"

namespace paxosstore::net {

class Link : public std::enable_shared_from_this<Link> {
 public:
  class Owner {
   public:
    virtual ~Owner() = default;
    // Called for each packet that `link` receives. The callee may close the link, and may move from
    // `packet`.
    virtual void OnPacket(Link& link, DecodedPacket& packet) = 0;
    // Reports that the link is about to close, for a reason that is worth logging. This is the last
    // call to the owner. A hello that is sent during the call is flushed before closing, if
    // possible.
    virtual void OnClosed(Link& link, std::string_view reason) = 0;
  };

  // Wraps `stream`, and reports its packets to `owner`. `owner`, `executor` and
  // `stats` must outlive the link, unless the link is closed first.
  Link(std::unique_ptr<Stream> stream, Executor* executor, TransportStats* stats, Owner* owner);
  Link(std::unique_ptr<TlsStream> stream, Executor* executor, TransportStats* stats, Owner* owner);

  // Starts reading packets from the socket. Call this once.
  void Start();
  // Marks the handshake as done. Until then the other end may send only a few bytes.
  void Trust() { trusted_ = true; }
  // Queues `message` for sending. Returns false, and counts the drop in the stats, if the queue
  // already holds `queue_bytes_max` bytes or the message is too long.
  bool Send(const Message& message, size_t queue_bytes_max);
  void SendHello(const Hello& hello);
  // Sends the addresses of the nodes to which this node is connected, unless other data is queued.
  void SendSightings(const std::vector<Sighting>& sightings);
  // Queues a pub/sub relay message even if the send queue is over its size limit. The relay's own
  // flow control window bounds how much it can queue.
  void SendRelay(const RelayMessage& message);

  // Sends what the socket accepts at once, then closes without notifying the owner.
  void Close();
  bool closed() const { return stream_ == nullptr; }

  // Call this at every heartbeat interval. Sends a heartbeat if nothing else was sent since the
  // last call. Closes the link if nothing was received during `silent_ticks_max` intervals.
  void Tick(int silent_ticks_max);

  // Returns the number of bytes that the socket has not accepted yet.
  size_t queued() const { return writer_.bytes() + out_.size() - written_; }
  // Returns the address of the other end, such as "10.0.0.2:7002".
  const std::string& remote() const { return remote_; }
  bool OnLoopback() const;
  // Returns the TLS layer of the connection, or null if it has none or is closed.
  const TlsStream* tls() const;

 private:
  void Read();
  void OnRead(size_t bytes);
  // Passes all complete frames to the owner. Returns false if the link was closed meanwhile.
  bool DeliverFrames();
  void ScheduleFlush();
  void Flush();
  void WaitWritable();
  void Fail(std::string_view reason);

  Executor* executor_;
  TransportStats* stats_;
  // The receiver of this link's packets; null once it has closed the link.
  Owner* owner_;
  std::string remote_;
  bool has_tls_ = false;

  FrameReader reader_;
  PacketReader decoder_;
  DecodedPacket packet_;
  bool trusted_ = false;
  // The number of bytes received on this link.
  uint64_t received_ = 0;

  // The encoded messages that were queued since the last write started.
  FrameWriter writer_;
  // The bytes that are currently being written to the socket.
  std::string out_;
  size_t written_ = 0;  // bytes of out_ that the socket has accepted
  bool flush_scheduled_ = false;
  bool waiting_writable_ = false;

  bool sent_since_tick_ = false;
  bool heard_since_tick_ = false;
  int silent_ticks_ = 0;

  // The connection; null once the link is closed. It is destroyed before the buffer that it fills.
  std::unique_ptr<Stream> stream_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_LINK_H_
