// A deterministic model of TLS (core/runtime/tls.h). It has the records, the round trips and the
// checks of certificates of TLS 1.3, but no cryptography.
//
// A file of authorities has the name of one on each line. A key file holds the name of the key. A
// certificate file holds the Text of a SimCertificate. If it holds a second one, the process checks
// the first as its own but shows the second to others, as an attacker's modified program would.
#ifndef PAXOSSTORE_SIM_LIB_SYSTEM_SIM_TLS_H_
#define PAXOSSTORE_SIM_LIB_SYSTEM_SIM_TLS_H_

#include <cstdint>
#include <memory>
#include <string>

#include "absl/status/statusor.h"
#include "core/runtime/clock.h"
#include "core/runtime/tls.h"

namespace paxosstore::sim {

// The names in a certificate must not contain white space.
struct SimCertificate {
  // Returns the certificate as one line.
  std::string Text() const;

  std::string authority, key, uri;
  std::string host = "*";  // "*" matches every host
  WallTime valid_from = {0}, expiry = {INT64_MAX};
};

// Implements System::NewTlsContext. `clock` must outlive the context and its sessions.
absl::StatusOr<std::unique_ptr<TlsContext>> NewSimTlsContext(const TlsFiles& files,
                                                             const Clock* clock);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_SYSTEM_SIM_TLS_H_
