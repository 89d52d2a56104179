#include <paxsim/computer.h>
#include <paxsim/runtime/cost.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"

namespace paxsim {
namespace {

// A record is its type, its length in two bytes, and its body. An empty alert ends the data.
constexpr char kTlsDataRecord = 23;
constexpr size_t kSimRecordHeaderBytes = 3;
constexpr char kSimClientHello[] = "this client would like to begin a TLS session";
// The server answers a hello with a key exchange and a signature.
constexpr Duration kSimHandshakeCost = Milliseconds(1);

void AppendSimRecord(char type, std::string_view body, std::string& output) {
  output += {type, static_cast<char>(body.size() >> 8), static_cast<char>(body.size())};
  output += body;
}

std::optional<SimCertificate> ParseSimCertificate(const std::string& line) {
  const std::vector<std::string> words = absl::StrSplit(line, ' ');
  if (words.size() != 6) return std::nullopt;
  SimCertificate parsed{words[0], words[1], words[2], words[3]};
  if (!absl::SimpleAtoi(words[4], &parsed.valid_from.ms) ||
      !absl::SimpleAtoi(words[5], &parsed.expiry.ms))
    return std::nullopt;
  return parsed;
}

// What a context and its sessions know.
struct SimCredentials {
  // Returns the end of a sentence that begins with "the certificate", or nothing if it is valid.
  std::string Verify(const SimCertificate& certificate, bool needs_trust) const {
    if (clock->WallNow() < certificate.valid_from) return "is not yet valid";
    if (clock->WallNow() > certificate.expiry) return "has expired";
    if (needs_trust && std::ranges::count(authorities, certificate.authority) == 0)
      return "is not signed by a trusted CA";
    return "";
  }

  const Clock* clock;
  std::vector<std::string> authorities;
  std::string shown = {};  // the certificate that sessions send
};

// The client sends a hello, the server its certificate, and the client its own, which may be empty.
class SimTlsSession final : public TlsSession {
 public:
  enum class Role : uint8_t { kClient, kServer, kMutualServer };

  SimTlsSession(SimCredentials credentials, Role role, std::string host)
      : credentials_(std::move(credentials)), role_(role), host_(std::move(host)) {}

  absl::Status Receive(std::string_view input, std::string& plaintext,
                       std::string& output) override {
    if (role_ == Role::kClient && !std::exchange(has_greeted_, true))
      AppendSimRecord(kTlsHandshakeRecord, kSimClientHello, output);
    std::string_view rest = unparsed_.append(input);
    while (rest.size() >= kSimRecordHeaderBytes && !input_ended_) {
      const size_t size =
          size_t{static_cast<uint8_t>(rest[1])} << 8 | static_cast<uint8_t>(rest[2]);
      if (rest.size() < kSimRecordHeaderBytes + size) break;
      const std::string fault =
          OnRecord(rest[0], rest.substr(kSimRecordHeaderBytes, size), plaintext, output);
      if (!fault.empty()) {
        if (rest[0] != kTlsAlertRecord) AppendSimRecord(kTlsAlertRecord, "fatal", output);
        return absl::UnavailableError(fault);
      }
      rest.remove_prefix(kSimRecordHeaderBytes + size);
    }
    unparsed_.erase(0, unparsed_.size() - rest.size());
    return absl::OkStatus();
  }

  absl::Status Send(std::string_view plaintext, std::string& output) override {
    AppendSimRecord(kTlsDataRecord, plaintext, output);
    return absl::OkStatus();
  }
  void EndOutput(std::string& output) override { AppendSimRecord(kTlsAlertRecord, "", output); }
  bool established() const override { return established_; }
  bool input_ended() const override { return input_ended_; }
  std::vector<std::string> PeerUris() const override { return peer_uris_; }

 private:
  // This function and the next return the reason to end the session, or an empty string.
  std::string OnRecord(char type, std::string_view body, std::string& plaintext,
                       std::string& output) {
    if (type == kTlsAlertRecord) {
      if (!established_ || !body.empty()) return "it has refused the TLS session";
      input_ended_ = true;
    } else if (type != (established_ ? kTlsDataRecord : kTlsHandshakeRecord)) {
      return "its TLS session has failed: unexpected record";
    } else if (established_) {
      plaintext += body;
    } else if (!std::exchange(has_greeted_, true)) {
      Spend(kSimHandshakeCost);
      AppendSimRecord(kTlsHandshakeRecord, credentials_.shown, output);
    } else {
      if (std::string fault = OnCertificate(std::string(body)); !fault.empty()) return fault;
      if (role_ == Role::kClient) AppendSimRecord(kTlsHandshakeRecord, credentials_.shown, output);
      established_ = true;
    }
    return "";
  }

  std::string OnCertificate(const std::string& line) {
    if (role_ == Role::kServer) return "";
    const std::optional<SimCertificate> peer = ParseSimCertificate(line);
    if (!peer.has_value()) return "it has sent no certificate";
    if (const std::string fault = credentials_.Verify(*peer, /*needs_trust=*/true); !fault.empty())
      return "its certificate " + fault;
    if (!host_.empty() && peer->host != "*" && peer->host != host_)
      return "its certificate does not name this host";
    peer_uris_ = {peer->uri};
    return "";
  }

  const SimCredentials credentials_;
  const Role role_;
  const std::string host_;
  std::string unparsed_;
  std::vector<std::string> peer_uris_;
  bool has_greeted_ = false, established_ = false, input_ended_ = false;
};

struct SimTlsContext final : TlsContext {
  using Role = SimTlsSession::Role;

  std::unique_ptr<TlsSession> NewClient(const std::string& host) const override {
    return std::make_unique<SimTlsSession>(credentials, Role::kClient, host);
  }
  std::unique_ptr<TlsSession> NewServer(bool mutual) const override {
    return std::make_unique<SimTlsSession>(credentials,
                                           mutual ? Role::kMutualServer : Role::kServer, "");
  }
  const Certificate& certificate() const override { return own; }

  SimCredentials credentials;
  Certificate own;
};

}  // namespace

std::string SimCertificate::Text() const {
  return absl::StrCat(authority, " ", key, " ", uri, " ", host, " ", valid_from.ms, " ", expiry.ms,
                      "\n");
}

absl::StatusOr<std::unique_ptr<TlsContext>> NewSimTlsContext(const TlsFiles& files,
                                                             const Clock* clock) {
  const auto lines_of = [](const TlsFiles::File& file) -> std::vector<std::string> {
    return absl::StrSplit(file.text, '\n', absl::SkipEmpty());
  };
  const auto error = [](const TlsFiles::File& file, const std::string& what) {
    return absl::InvalidArgumentError(file.name + ": " + what);
  };
  auto context = std::make_unique<SimTlsContext>();
  context->credentials = {clock, lines_of(files.authorities)};
  if (!files.authorities.name.empty() && context->credentials.authorities.empty())
    return error(files.authorities, "expected certificates");
  if (files.certificate.name.empty()) return context;
  const std::vector<std::string> lines = lines_of(files.certificate);
  const std::optional<SimCertificate> own = ParseSimCertificate(lines.empty() ? "" : lines.front());
  if (!own.has_value()) return error(files.certificate, "expected a certificate");
  if (own->key != files.key.text)
    return error(files.key, "the key does not belong to the certificate");
  if (const std::string fault = context->credentials.Verify(*own, files.mutual); !fault.empty())
    return error(files.certificate, "the certificate " + fault);
  if (!files.host.empty() && own->host != "*" && own->host != files.host)
    return error(files.certificate, "the certificate does not name the node's host " + files.host);
  context->credentials.shown = lines.back();
  context->own = {{own->uri}, own->expiry, own->expiry};
  return context;
}

}  // namespace paxsim
