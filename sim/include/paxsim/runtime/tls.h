// The cryptography of TLS, as functions from bytes to bytes. Part of the seam: a real process uses
// OpenSSL (net/asio), and a simulated one a deterministic model (sim/lib/system). Nothing here does
// any input or output; net/tls/tls_stream.h runs a session over a Stream.
#ifndef PAXSIM_RUNTIME_TLS_H_
#define PAXSIM_RUNTIME_TLS_H_

#include <paxsim/runtime/time.h>

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"

namespace paxsim {

// The first byte of a record gives its type. A client begins with a handshake record, and a server
// with a handshake record or an alert.
inline constexpr char kTlsAlertRecord = 21, kTlsHandshakeRecord = 22;
// The largest number of plaintext bytes in one record.
inline constexpr size_t kTlsRecordBytesMax = 16 << 10;

// One end of a TLS connection. Each function appends to `output` the bytes that the caller has to
// send to the other end, even if it fails. Only one thread at a time may use a session.
class TlsSession {
 public:
  virtual ~TlsSession() = default;
  // Consumes all of `input`, which the other end has sent, and appends the data in it to
  // `plaintext`. A client starts its handshake by a call with no input. An error ends the session;
  // its message is a statement about the other end, such as "its certificate has expired".
  [[nodiscard]] virtual absl::Status Receive(std::string_view input, std::string& plaintext,
                                             std::string& output) = 0;
  // Encrypts `plaintext`. REQUIRES: established(), and a size from 1 to kTlsRecordBytesMax.
  [[nodiscard]] virtual absl::Status Send(std::string_view plaintext, std::string& output) = 0;
  // Announces the end of this side's data. Receiving remains possible. REQUIRES: established().
  virtual void EndOutput(std::string& output) = 0;

  // Returns true once this end has completed the handshake. The other end may still refuse it.
  virtual bool established() const = 0;
  // Returns true once the other end has announced the end of its data.
  virtual bool input_ended() const = 0;
  // Returns the URIs among the subject alternative names of the other end's verified certificate.
  // REQUIRES: established().
  virtual std::vector<std::string> PeerUris() const = 0;
};

// The material from which System::NewTlsContext makes a context.
struct TlsFiles {
  struct File {
    std::string name;  // how errors refer to the file; empty if there is no such file
    std::string text;
  };
  // The own certificate, followed by its intermediate certificates, and its key. A client needs
  // neither.
  File certificate = {}, key = {};
  // The trusted certificate authorities. Without this file, a client trusts those of the system.
  File authorities = {};
  // If true, the own certificate must be one that `authorities` accept from a client and from a
  // server. Otherwise only its dates are checked.
  bool mutual = false;
  // If not empty, the own certificate must name this address or host name.
  std::string host = {};
};

// An immutable certificate, key and set of trusted authorities. Any thread may use a context, and
// its sessions may outlive it.
class TlsContext {
 public:
  struct Certificate {
    std::vector<std::string> uris;
    WallTime expiry;
    // When the first of the authorities above the certificate expires; `expiry` if not `mutual`.
    WallTime authority_expiry;
  };

  virtual ~TlsContext() = default;
  // Returns a client's session, which verifies the server's certificate. Unless `host` is empty,
  // the certificate must also name that address or host name.
  virtual std::unique_ptr<TlsSession> NewClient(const std::string& host) const = 0;
  // Returns a server's session. If `mutual` is true, it demands and verifies a client certificate.
  virtual std::unique_ptr<TlsSession> NewServer(bool mutual) const = 0;
  // Describes the own certificate.
  virtual const Certificate& certificate() const = 0;
};

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_TLS_H_
