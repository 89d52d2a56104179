// Implements TlsContext and TlsSession (paxsim/runtime/tls.h) with OpenSSL, through Boost.Asio.
//
// Sessions use TLS 1.2 or later, with forward secrecy and authenticated encryption. They are never
// resumed or renegotiated, so each connection is verified against the current authorities.
#ifndef PAXOSSTORE_NET_ASIO_ASIO_TLS_H_
#define PAXOSSTORE_NET_ASIO_ASIO_TLS_H_

#include <memory>

#include "absl/status/statusor.h"
#include "core/runtime/system.h"

namespace paxosstore::net {

// Implements System::NewTlsContext for files in PEM format.
absl::StatusOr<std::unique_ptr<TlsContext>> NewAsioTlsContext(const TlsFiles& files);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_ASIO_ASIO_TLS_H_
