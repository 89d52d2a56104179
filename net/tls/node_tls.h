// The certificates of a node, and its rules for TLS. Any thread may use this class.
//
//   mode       accepts          connects to a peer
//   off        plaintext        in plaintext
//   optional   both             with TLS, and in plaintext if the peer has answered in plaintext
//   required   TLS              with TLS
//
// So nodes whose modes are adjacent in this table work together. In every mode, a peer that uses
// TLS must show a certificate that names the id under which it acts.
#ifndef PAXOSSTORE_NET_TLS_NODE_TLS_H_
#define PAXOSSTORE_NET_TLS_NODE_TLS_H_

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "core/runtime/system.h"
#include "net/tls/tls_settings.h"
#include "net/tls/tls_stream.h"

namespace paxosstore::net {

// Returns the id in the URI "urn:paxosstore:node:ID". Returns 0 unless exactly one of `uris` has
// that prefix, and its ID is a decimal number without a sign or leading zeros.
NodeId NodeNamedBy(const std::vector<std::string>& uris);

struct TlsStats {
  // When the node's certificate and the first of its authorities expire, in seconds since 1970.
  int64_t certificate_expiry_s = 0, ca_expiry_s = 0;
  // The numbers of connections that were refused for a reason that has to do with TLS.
  uint64_t clients_refused = 0, peers_refused = 0;
  uint64_t reload_failures = 0;
  bool last_reload_ok = true;
};

class NodeTls {
 public:
  // Reads and checks the files of the node `self`. Returns null if `settings` do not enable TLS.
  // `system` must outlive the result, and the result must outlive its streams.
  static absl::StatusOr<std::shared_ptr<NodeTls>> Load(System* system, const TlsSettings& settings,
                                                       NodeId self);

  // Reads the files again, for new connections. After an error the previous ones stay in use.
  [[nodiscard]] absl::Status Reload();

  // These functions put TLS over a new connection on `loop`. REQUIRES: the mode is not off.
  std::unique_ptr<TlsStream> AcceptClient(std::unique_ptr<Stream> stream, Executor* loop,
                                          TlsStream::OnRefused on_refused,
                                          TlsStream::Scheduler schedule_handshake);
  std::unique_ptr<TlsStream> AcceptPeer(std::unique_ptr<Stream> stream, Executor* loop);
  std::unique_ptr<TlsStream> DialPeer(std::unique_ptr<Stream> stream, Executor* loop);

  // Returns the reason why the other end of `stream` may not act as `node`, or an empty string.
  // REQUIRES: data has been read from `stream`.
  std::string PeerFault(const TlsStream& stream, NodeId node);
  // Returns whether the peer at which `stream` has failed should be dialled again in plaintext.
  bool FallsBackAfter(const TlsStream& stream) const;

  const TlsSettings& settings() const { return settings_; }
  TlsStats stats() const;

 private:
  NodeTls(System* system, const TlsSettings& settings, NodeId self)
      : system_(system), settings_(settings), self_(self) {}
  absl::StatusOr<std::unique_ptr<TlsContext>> ReadContext() const;
  std::shared_ptr<const TlsContext> context() const;
  void Count(uint64_t TlsStats::*counter);

  System* const system_;
  const TlsSettings settings_;
  const NodeId self_;
  const std::shared_ptr<std::atomic<int>> lingering_clients_ =
      std::make_shared<std::atomic<int>>(0);
  mutable std::mutex mutex_;  // protects the fields below
  std::shared_ptr<const TlsContext> context_;
  TlsStats stats_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TLS_NODE_TLS_H_
