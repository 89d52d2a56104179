// The block `tls` of a node's configuration, which net/node/config.proto explains.
#ifndef PAXOSSTORE_NET_TLS_TLS_SETTINGS_H_
#define PAXOSSTORE_NET_TLS_TLS_SETTINGS_H_

#include <cstdint>
#include <string>

namespace paxosstore::net {

enum class TlsMode : uint8_t { kOff, kOptional, kRequired };

// Returns the word for `mode` in the configuration.
constexpr const char* TlsModeName(TlsMode mode) {
  return mode == TlsMode::kOff ? "off" : mode == TlsMode::kOptional ? "optional" : "required";
}

struct TlsSettings {
  bool enabled() const { return clients != TlsMode::kOff || peers != TlsMode::kOff; }

  std::string certificate_file, key_file, ca_file;
  std::string host;  // the node's own host, which clients expect in its certificate
  TlsMode clients = TlsMode::kOff, peers = TlsMode::kOff;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TLS_TLS_SETTINGS_H_
