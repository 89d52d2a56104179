#include "net/tls/node_tls.h"

#include <utility>

#include "absl/strings/numbers.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/runtime/files.h"

namespace paxosstore::net {
namespace {

constexpr std::string_view kNodeUriPrefix = "urn:paxosstore:node:";
constexpr char kTlsRequiredReply[] =
    "-ERR this node requires TLS: use rediss:// or the options --tls --cacert FILE\r\n";

// Returns the end of a sentence that begins with "the certificate", or nothing if it names `node`.
std::string NodeNameFault(const std::vector<std::string>& uris, NodeId node) {
  const NodeId named = NodeNamedBy(uris);
  if (named == NodeId()) {
    return "does not name exactly one node; it needs subjectAltName=URI:" +
           std::string(kNodeUriPrefix) + ToString(node);
  }
  return named == node ? "" : "names node " + ToString(named) + ", not node " + ToString(node);
}

absl::StatusOr<TlsFiles::File> ReadTlsFile(FileSystem& files, const std::string& field,
                                           const std::string& path) {
  const std::string name = "tls." + field + ": " + path;
  absl::StatusOr<std::string> text = ReadWholeFile(files, path);
  if (!text.ok())
    return absl::Status(text.status().code(),
                        name + ": cannot be read: " + ReasonOf(text.status()));
  return TlsFiles::File{name, *std::move(text)};
}

}  // namespace

NodeId NodeNamedBy(const std::vector<std::string>& uris) {
  uint32_t id = 0;
  for (const std::string& uri : uris) {
    if (!uri.starts_with(kNodeUriPrefix)) continue;
    const std::string digits = uri.substr(kNodeUriPrefix.size());
    if (id != 0 || !absl::SimpleAtoi(digits, &id) || id == 0 || std::to_string(id) != digits)
      return NodeId();
  }
  return NodeId(id);
}

absl::StatusOr<std::shared_ptr<NodeTls>> NodeTls::Load(System* system, const TlsSettings& settings,
                                                       NodeId self) {
  if (!settings.enabled()) return std::shared_ptr<NodeTls>();
  std::shared_ptr<NodeTls> tls(new NodeTls(system, settings, self));
  ASSIGN_OR_RETURN(tls->context_, tls->ReadContext());
  return tls;
}

absl::StatusOr<std::unique_ptr<TlsContext>> NodeTls::ReadContext() const {
  FileSystem& disk = system_->files();
  TlsFiles files{.mutual = settings_.peers != TlsMode::kOff};
  if (settings_.clients != TlsMode::kOff) files.host = settings_.host;
  ASSIGN_OR_RETURN(files.certificate,
                   ReadTlsFile(disk, "certificate_file", settings_.certificate_file));
  ASSIGN_OR_RETURN(files.key, ReadTlsFile(disk, "key_file", settings_.key_file));
  if (files.mutual) {
    ASSIGN_OR_RETURN(files.authorities, ReadTlsFile(disk, "ca_file", settings_.ca_file));
  }
  ASSIGN_OR_RETURN(const FileInfo key, disk.Stat(settings_.key_file));
  if (!key.is_private) {
    return absl::PermissionDeniedError(
        files.key.name + ": is accessible to all users; run chmod o= " + settings_.key_file);
  }
  ASSIGN_OR_RETURN(std::unique_ptr<TlsContext> made, system_->NewTlsContext(files));
  const std::string fault = files.mutual ? NodeNameFault(made->certificate().uris, self_) : "";
  if (fault.empty()) return made;
  return absl::InvalidArgumentError(files.certificate.name + ": the certificate " + fault);
}

absl::Status NodeTls::Reload() {
  absl::StatusOr<std::unique_ptr<TlsContext>> fresh = ReadContext();
  DECISION(kWholeNode, "reads its certificates again: {}", fresh.status());
  const std::lock_guard lock(mutex_);
  stats_.last_reload_ok = fresh.ok();
  if (!fresh.ok()) {
    ++stats_.reload_failures;
    return fresh.status();
  }
  if (!PLANTED_BUG(kReloadKeepsCertificates)) context_ = *std::move(fresh);
  return absl::OkStatus();
}

std::unique_ptr<TlsStream> NodeTls::AcceptClient(std::unique_ptr<Stream> stream, Executor* loop,
                                                 TlsStream::OnRefused on_refused,
                                                 TlsStream::Scheduler schedule_handshake) {
  TlsStream::ServerRole role{[this] { return context()->NewServer(/*mutual=*/false); }};
  if (settings_.clients == TlsMode::kRequired) role.plaintext_refusal = kTlsRequiredReply;
  role.lingering = lingering_clients_;
  role.schedule_handshake = std::move(schedule_handshake);
  return std::make_unique<TlsStream>(
      std::move(stream), loop, std::move(role),
      [this, report = std::move(on_refused)](const std::string& reason) {
        Count(&TlsStats::clients_refused);
        report(reason);
      });
}

// A plaintext peer is accepted here and refused later by PeerFault, so that it receives a reason
// that it can log.
std::unique_ptr<TlsStream> NodeTls::AcceptPeer(std::unique_ptr<Stream> stream, Executor* loop) {
  TlsStream::ServerRole role{[this] { return context()->NewServer(/*mutual=*/true); }};
  return std::make_unique<TlsStream>(
      std::move(stream), loop, std::move(role),
      [this](const std::string&) { Count(&TlsStats::peers_refused); });
}

// A peer is identified by its id and not by its host, because nodes may change their addresses.
std::unique_ptr<TlsStream> NodeTls::DialPeer(std::unique_ptr<Stream> stream, Executor* loop) {
  return std::make_unique<TlsStream>(
      std::move(stream), loop, context()->NewClient(/*host=*/""),
      [this](const std::string&) { Count(&TlsStats::peers_refused); });
}

std::string NodeTls::PeerFault(const TlsStream& stream, NodeId node) {
  std::string fault;
  if (!stream.peer_is_plaintext()) {
    fault = NodeNameFault(stream.PeerUris(), node);
    if (!fault.empty()) fault = "its certificate " + fault;
  } else if (settings_.peers == TlsMode::kRequired && !PLANTED_BUG(kPlaintextPeerAdmitted)) {
    fault = "it does not use TLS, which is required between nodes";
  }
  DECISION(kWholeNode, "checks the TLS of node {} (plaintext: {}, accepted: {})", node,
           stream.peer_is_plaintext(), fault.empty());
  if (!fault.empty()) Count(&TlsStats::peers_refused);
  return fault;
}

bool NodeTls::FallsBackAfter(const TlsStream& stream) const {
  return stream.peer_is_plaintext() &&
         (settings_.peers == TlsMode::kOptional || PLANTED_BUG(kRequiredTlsDowngraded));
}

TlsStats NodeTls::stats() const {
  const std::lock_guard lock(mutex_);
  TlsStats now = stats_;
  now.certificate_expiry_s = context_->certificate().expiry.ms / 1000;
  now.ca_expiry_s = context_->certificate().authority_expiry.ms / 1000;
  return now;
}

std::shared_ptr<const TlsContext> NodeTls::context() const {
  const std::lock_guard lock(mutex_);
  return context_;
}

void NodeTls::Count(uint64_t TlsStats::*counter) {
  const std::lock_guard lock(mutex_);
  ++(stats_.*counter);
}

}  // namespace paxosstore::net
