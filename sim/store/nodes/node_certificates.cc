#include "sim/store/nodes/node_certificates.h"

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"

namespace paxosstore::sim {

SimCertificate NodeCertificates::Of(NodeId node) const {
  return {issuer, issuer + "-key-" + ToString(node), "urn:paxosstore:node:" + ToString(node)};
}

FileTree NodeCertificates::FilesOf(NodeId node) const {
  return {{kCertificateFile, Of(node).Text()}, {kKeyFile, Of(node).key}, {kCaFile, trusted}};
}

bool UsesTls(const NodeOptions& options) {
  return options.server.tls != "off" || options.peer_tls != "off";
}

std::string WithTlsSettings(const std::string& text, const NodeOptions& options) {
  std::string edited;
  for (const absl::string_view line : absl::StrSplit(text, '\n', absl::SkipEmpty())) {
    if (!absl::StartsWith(line, "tls {")) absl::StrAppend(&edited, line, "\n");
  }
  if (!UsesTls(options)) return edited;
  return absl::StrCat(edited, "tls { certificate_file: \"", kCertificateFile, "\" key_file: \"",
                      kKeyFile, "\" ca_file: \"", kCaFile, "\" clients: \"", options.server.tls,
                      "\" peers: \"", options.peer_tls, "\" }\n");
}

std::unique_ptr<TlsContext> NewClientTls(System& system) {
  return system.NewTlsContext({.authorities = {kCaFile, kBothCas}}).value();
}

}  // namespace paxosstore::sim
