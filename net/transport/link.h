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

#include "core/runtime/executor.h"
#include "core/wire/codec.h"
#include "core/wire/frame.h"
#include "net/transport/socket.h"
#include "net/transport/stats.h"

namespace paxosstore::net {

class Link : public std::enable_shared_from_this<Link> {
 public:
  class Owner {
   public:
    virtual ~Owner() = default;
    // May close the link, and may move from the packet.
    virtual void OnPacket(Link& link, DecodedPacket& packet) = 0;
    // Reports that the link is about to close, for a reason that is worth logging. This is the last
    // call to the owner. A hello that is sent during it is flushed before closing, if possible.
    virtual void OnClosed(Link& link, std::string_view reason) = 0;
  };

  // REQUIRES: the socket is connected. Owner, executor and stats must outlive the link, unless it
  // is closed before.
  Link(Socket socket, Executor* executor, TransportStats* stats, Owner* owner);

  // Starts to read. Call once.
  void Start();
  // Marks the handshake as done. Until then the other end may send only a few bytes.
  void Trust() { trusted_ = true; }
  // Returns false if the message was dropped because the queue is full or the message is too long.
  // Both cases are counted in the stats.
  bool Send(const Message& message, size_t queue_bytes_max);
  void SendHello(const Hello& hello);
  void SendSightings(const std::vector<Sighting>& sightings);
  // Queues a relay message even if the send queue is over its size limit. The relay's own flow
  // control window bounds how much it can queue.
  void SendRelay(const RelayMessage& message);

  // Sends what the socket accepts at once, then closes without notifying the owner.
  void Close();
  bool closed() const { return closed_; }

  // Call this at every heartbeat interval. Sends a heartbeat if nothing else was sent since the
  // last call. Closes the link if nothing was received during `silent_ticks_max` intervals.
  void Tick(int silent_ticks_max);

  // Returns the number of bytes that the socket has not accepted yet.
  size_t queued() const { return writer_.bytes() + out_.size() - written_; }
  // Returns the address of the other end, such as "10.0.0.2:7002".
  const std::string& remote() const { return remote_; }
  bool OnLoopback() const;

 private:
  void Read();
  void OnRead(size_t bytes);
  // Passes all complete frames to the owner. Returns false if the link was closed meanwhile.
  bool DeliverFrames();
  void ScheduleFlush();
  void Flush();
  void WaitWritable();
  void Fail(std::string_view reason);
  void HardClose();

  Socket socket_;
  Executor* executor_;
  TransportStats* stats_;
  Owner* owner_;  // null when the owner has closed the link
  std::string remote_;

  FrameReader reader_;
  PacketReader decoder_;
  DecodedPacket packet_;
  bool trusted_ = false;
  uint64_t received_ = 0;  // bytes

  FrameWriter writer_;  // messages since the last write started
  std::string out_;     // the current write
  size_t written_ = 0;  // bytes of out_ that the socket has accepted
  bool flush_scheduled_ = false;
  bool waiting_writable_ = false;
  bool closed_ = false;

  bool sent_since_tick_ = false;
  bool heard_since_tick_ = false;
  int silent_ticks_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_LINK_H_
