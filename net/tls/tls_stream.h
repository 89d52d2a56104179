// A Stream that runs a TLS session over another Stream.
//
// The handshake starts at construction. Until it is complete, TryWrite accepts nothing, and Read
// and WaitWritable wait; if it fails, they report the reason. A connection that ends without TLS's
// closing message counts as failed, because an attacker may have cut it short.
//
// The stream holds at most one encrypted record that the lower stream has not accepted yet. If it
// is destroyed in that state, the lower stream stays open until the record is sent, for at most
// kLingerMax. Streams::Adopt fails in that state, and during the handshake.
#ifndef PAXOSSTORE_NET_TLS_TLS_STREAM_H_
#define PAXOSSTORE_NET_TLS_TLS_STREAM_H_

#include <atomic>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/runtime/runtime.h"
#include "core/runtime/system.h"

namespace paxosstore::net {

class TlsStream final : public Stream {
 public:
  static constexpr Duration kHandshakeMax = Seconds(10), kLingerMax = Seconds(30);
  // The connection fails if the other end sends this many bytes in a row that contain no data.
  static constexpr size_t kOverheadBytesMax = 64 << 10;
  static constexpr int kLingeringStreamsMax = 16;

  // Called if the handshake fails for another reason than a lost connection. It must not destroy
  // the stream.
  using OnRefused = std::function<void(const std::string& reason)>;
  // Runs a step of the handshake later, on the loop of the stream.
  using Scheduler = std::function<void(bool is_first, Work step)>;
  struct ServerRole {
    // Called if the client's first byte begins a TLS handshake.
    std::function<std::unique_ptr<TlsSession>()> new_session;
    // The bytes with which a client that does not use TLS is sent away. If this is empty, such a
    // client is served in plaintext, and there is no time limit for its first byte.
    std::string plaintext_refusal = {};
    // All streams of a server may share this counter of the sockets that stay open to send a last
    // record after their stream was destroyed. The limit on clients does not cover those sockets,
    // so any beyond kLingeringStreamsMax are closed at once. If this is null, there is no limit.
    std::shared_ptr<std::atomic<int>> lingering = nullptr;
    // Decides when input of the handshake is processed. If this is null, that happens at once.
    Scheduler schedule_handshake = nullptr;
  };

  // Creates the end that has connected. `executor` is the loop of `lower`.
  TlsStream(std::unique_ptr<Stream> lower, Executor* executor, std::unique_ptr<TlsSession> session,
            OnRefused on_refused = nullptr);
  // Creates the end that has accepted the connection.
  TlsStream(std::unique_ptr<Stream> lower, Executor* executor, ServerRole role,
            OnRefused on_refused = nullptr);
  ~TlsStream() override;
  TlsStream(const TlsStream&) = delete;
  TlsStream& operator=(const TlsStream&) = delete;

  void Read(std::span<char> buffer, ReadDone done) override;
  absl::StatusOr<size_t> TryWrite(std::string_view bytes) override;
  void WaitWritable(WaitDone done) override;
  void ShutdownWrite() override;
  void Reset() override;
  void LimitUnsent(size_t bytes) override;
  size_t unread_bytes() const override;
  size_t unacknowledged_bytes() const override;
  bool broken() const override;
  const Endpoint& local() const override { return local_; }
  const Endpoint& remote() const override { return remote_; }
  bool MoveLayerTo(Streams& streams, Executor& executor) override;

  // Returns true if the first byte from the other end has shown that it does not use TLS.
  bool peer_is_plaintext() const;
  // Returns the URIs in the other end's verified certificate, if it has shown one.
  std::vector<std::string> PeerUris() const;

 private:
  struct State;

  const Endpoint local_, remote_;
  // An outstanding write of the lower stream shares the state, which may so outlive this object.
  const std::shared_ptr<State> state_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TLS_TLS_STREAM_H_
