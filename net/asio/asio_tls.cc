#include "net/asio/asio_tls.h"

#include <openssl/x509v3.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <ctime>
#include <utility>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "core/runtime/system.h"

namespace paxosstore::net {
namespace {

namespace ssl = boost::asio::ssl;
using boost::system::error_code;

constexpr unsigned kHostFlags =
    X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS | X509_CHECK_FLAG_NEVER_CHECK_SUBJECT;

// Returns the end of a sentence that begins with "the certificate".
std::string VerificationText(long result) {
  switch (result) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
      return "has expired, or that of its CA has";
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return "is not yet valid; check the clocks";
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
      return "is not signed by a trusted CA, or its file lacks the intermediate certificates";
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH:
      return "does not name this host in its subjectAltName";
    case X509_V_ERR_INVALID_PURPOSE:
      return "is for another purpose; a node needs extendedKeyUsage=serverAuth,clientAuth";
    default:
      return std::string("is invalid: ") + X509_verify_cert_error_string(result);
  }
}

std::string OpenSslReason(const error_code& error) {
  const char* const reason = error.category() == boost::asio::error::get_ssl_category()
                                 ? ERR_reason_error_string(static_cast<unsigned>(error.value()))
                                 : nullptr;
  return reason != nullptr ? reason : error.message();
}

std::vector<std::string> UrisOf(const X509* certificate) {
  std::vector<std::string> uris;
  if (certificate == nullptr) return uris;
  auto* const names = static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr));
  for (int i = 0; i < sk_GENERAL_NAME_num(names); ++i) {
    const GENERAL_NAME* const name = sk_GENERAL_NAME_value(names, i);
    if (name->type != GEN_URI) continue;
    const ASN1_STRING* const uri = name->d.uniformResourceIdentifier;
    uris.emplace_back(ASN1_STRING_get0_data(uri),
                      ASN1_STRING_get0_data(uri) + ASN1_STRING_length(uri));
  }
  GENERAL_NAMES_free(names);
  return uris;
}

bool NamesHost(X509* certificate, const std::string& host) {
  if (IsNumericAddress(host)) return X509_check_ip_asc(certificate, host.c_str(), 0) == 1;
  return X509_check_host(certificate, host.data(), host.size(), kHostFlags, nullptr) == 1;
}

WallTime ExpiryOf(const X509* certificate) {
  std::tm time{};
  if (ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &time) != 1) return {};
  return {int64_t{timegm(&time)} * 1000};
}

// An ssl::stream owns timers, which only its asynchronous operations use. They belong to this
// context, which never runs. Its first timer opens file descriptors, so that is created at once.
boost::asio::io_context& IdleContext() {
  static boost::asio::io_context* const context = [] {
    auto* const idle = new boost::asio::io_context;
    const boost::asio::steady_timer first(*idle);
    return idle;
  }();
  return *context;
}

// The transport that Asio's ssl::stream uses instead of a socket. It reads encrypted bytes from one
// memory buffer and appends them to another, so the TLS session itself does no I/O.
struct MemoryLayer {
  using lowest_layer_type = MemoryLayer;
  using executor_type = boost::asio::io_context::executor_type;

  MemoryLayer& lowest_layer() { return *this; }
  executor_type get_executor() { return IdleContext().get_executor(); }

  // Takes no more than Asio can pass on to OpenSSL at once, so that no input waits between the two.
  size_t read_some(boost::asio::mutable_buffer buffer, error_code& error) {
    const size_t size =
        input.copy(static_cast<char*>(buffer.data()), std::min(buffer.size(), kTlsRecordBytesMax));
    input.remove_prefix(size);
    error = size > 0 ? error_code() : error_code(boost::asio::error::would_block);
    return size;
  }
  size_t write_some(boost::asio::const_buffer buffer, error_code& error) {
    output->append(static_cast<const char*>(buffer.data()), buffer.size());
    error = {};
    return buffer.size();
  }

  std::string_view input;
  std::string* output = nullptr;
};

class AsioTlsSession final : public TlsSession {
 public:
  AsioTlsSession(ssl::context& context, ssl::stream_base::handshake_type role, bool verifies)
      : stream_(MemoryLayer(), context), ssl_(stream_.native_handle()), role_(role) {
    if (verifies) stream_.set_verify_mode(ssl::verify_peer | ssl::verify_fail_if_no_peer_cert);
  }

  void ExpectHost(const std::string& host) {
    SSL_set_hostflags(ssl_, kHostFlags);
    const int accepted = SSL_set1_host(ssl_, host.c_str());  // This also recognizes addresses.
    CHECK_EQ(accepted, 1);
    if (!IsNumericAddress(host)) SSL_set_tlsext_host_name(ssl_, host.c_str());
  }

  absl::Status Receive(std::string_view input, std::string& plaintext,
                       std::string& output) override {
    stream_.next_layer() = {input, &output};
    error_code error;
    if (!established_) {
      stream_.handshake(role_, error);
      established_ = !error;
    }
    char record[kTlsRecordBytesMax];
    while (!error &&
           (!stream_.next_layer().input.empty() || BIO_ctrl_pending(SSL_get_rbio(ssl_)) > 0))
      plaintext.append(record, stream_.read_some(boost::asio::buffer(record), error));
    if (established_ && error == boost::asio::error::eof) {
      input_ended_ = true;
    } else if (error && error != boost::asio::error::would_block) {
      return absl::UnavailableError(FailureText(error));
    }
    return absl::OkStatus();
  }

  absl::Status Send(std::string_view plaintext, std::string& output) override {
    stream_.next_layer() = {{}, &output};
    error_code error;
    boost::asio::write(stream_, boost::asio::buffer(plaintext.data(), plaintext.size()), error);
    return error ? absl::UnavailableError(FailureText(error)) : absl::OkStatus();
  }

  // After it has sent close_notify, Asio also tries to read the peer's, which fails with
  // would_block.
  void EndOutput(std::string& output) override {
    stream_.next_layer() = {{}, &output};
    error_code ignored;
    stream_.shutdown(ignored);
  }

  bool established() const override { return established_; }
  bool input_ended() const override { return input_ended_; }
  std::vector<std::string> PeerUris() const override {
    return UrisOf(SSL_get0_peer_certificate(ssl_));
  }

 private:
  std::string FailureText(const error_code& error) const {
    if (const long result = SSL_get_verify_result(ssl_); result != X509_V_OK)
      return "its certificate " + VerificationText(result);
    const int reason = ERR_GET_REASON(static_cast<unsigned>(error.value()));
    if (reason == SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE) return "it has sent no certificate";
    if (reason == SSL_R_UNSUPPORTED_PROTOCOL) return "it does not support TLS 1.2 or later";
    const bool is_alert =
        reason >= SSL_AD_REASON_OFFSET && reason <= SSL_AD_REASON_OFFSET + UINT8_MAX;
    return (is_alert ? "it has refused the TLS session: " : "its TLS session has failed: ") +
           OpenSslReason(error);
  }

  ssl::stream<MemoryLayer> stream_;
  SSL* const ssl_;
  const ssl::stream_base::handshake_type role_;
  bool established_ = false, input_ended_ = false;
};

absl::Status TlsFileError(const TlsFiles::File& file, const std::string& what) {
  return absl::InvalidArgumentError(file.name + ": " + what);
}

class AsioTlsContext final : public TlsContext {
 public:
  AsioTlsContext() {
    IdleContext();
    SSL_CTX_set_min_proto_version(native_, TLS1_2_VERSION);
    SSL_CTX_set_cipher_list(native_, "ECDHE+AESGCM:ECDHE+CHACHA20");
    SSL_CTX_set_options(native_, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_TICKET);
    SSL_CTX_set_session_cache_mode(native_, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(native_, 0);
    // By default OpenSSL would ask on the terminal for the passphrase of a key.
    SSL_CTX_set_default_passwd_cb(native_, [](char*, int, int, void*) { return -1; });
    // An intermediate CA can be trusted without its root, and so without the root's other CAs.
    X509_STORE_set_flags(SSL_CTX_get_cert_store(native_), X509_V_FLAG_PARTIAL_CHAIN);
  }

  absl::Status Load(const TlsFiles& files) {
    error_code error;
    const auto malformed = [&error](const TlsFiles::File& file, const std::string& expected) {
      return TlsFileError(file,
                          "expected " + expected + " in PEM format (" + OpenSslReason(error) + ")");
    };
    if (!files.authorities.name.empty()) {
      context_.add_certificate_authority(
          boost::asio::buffer(files.authorities.text.data(), files.authorities.text.size()), error);
      if (error) return malformed(files.authorities, "certificates");
    } else if (files.certificate.name.empty()) {
      SSL_CTX_set_default_verify_paths(native_);
    }
    if (files.certificate.name.empty()) return absl::OkStatus();
    context_.use_private_key(boost::asio::buffer(files.key.text.data(), files.key.text.size()),
                             ssl::context::pem, error);
    if (error) return malformed(files.key, "a private key without a passphrase");
    context_.use_certificate_chain(
        boost::asio::buffer(files.certificate.text.data(), files.certificate.text.size()), error);
    if (error) return malformed(files.certificate, "a certificate");
    if (SSL_CTX_check_private_key(native_) != 1)
      return TlsFileError(
          files.key,
          "the key does not belong to the certificate, which must come first in its file");
    const int result = Inspect(files.mutual);
    if (result != X509_V_OK)
      return TlsFileError(files.certificate, "the certificate " + VerificationText(result));
    if (files.host.empty() || NamesHost(SSL_CTX_get0_certificate(native_), files.host))
      return absl::OkStatus();
    return TlsFileError(files.certificate, "the certificate does not name the node's host " +
                                               files.host + " in its subjectAltName");
  }

  std::unique_ptr<TlsSession> NewClient(const std::string& host) const override {
    auto session = std::make_unique<AsioTlsSession>(context_, ssl::stream_base::client, true);
    if (!host.empty()) session->ExpectHost(host);
    return session;
  }
  std::unique_ptr<TlsSession> NewServer(bool mutual) const override {
    return std::make_unique<AsioTlsSession>(context_, ssl::stream_base::server, mutual);
  }
  const Certificate& certificate() const override { return certificate_; }

 private:
  // Fills in `certificate_`, and returns OpenSSL's verdict on the own certificate.
  int Inspect(bool mutual) {
    X509* const own = SSL_CTX_get0_certificate(native_);
    certificate_ = {UrisOf(own), ExpiryOf(own), ExpiryOf(own)};
    if (X509_cmp_current_time(X509_get0_notBefore(own)) >= 0) return X509_V_ERR_CERT_NOT_YET_VALID;
    if (X509_cmp_current_time(X509_get0_notAfter(own)) <= 0) return X509_V_ERR_CERT_HAS_EXPIRED;
    if (!mutual) return X509_V_OK;
    STACK_OF(X509)* intermediates = nullptr;
    SSL_CTX_get_extra_chain_certs(native_, &intermediates);
    for (const int purpose : {X509_PURPOSE_SSL_SERVER, X509_PURPOSE_SSL_CLIENT}) {
      const std::unique_ptr<X509_STORE_CTX, void (*)(X509_STORE_CTX*)> check(X509_STORE_CTX_new(),
                                                                             X509_STORE_CTX_free);
      X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(native_), own, intermediates);
      X509_STORE_CTX_set_purpose(check.get(), purpose);
      if (X509_verify_cert(check.get()) != 1) return X509_STORE_CTX_get_error(check.get());
      const auto* const chain = X509_STORE_CTX_get0_chain(check.get());
      for (int i = 1; i < sk_X509_num(chain); ++i) {
        const WallTime expiry = ExpiryOf(sk_X509_value(chain, i));
        if (i == 1 || expiry < certificate_.authority_expiry)
          certificate_.authority_expiry = expiry;
      }
    }
    return X509_V_OK;
  }

  mutable ssl::context context_{ssl::context::tls};  // Asio's streams need a mutable reference.
  SSL_CTX* const native_ = context_.native_handle();
  Certificate certificate_;
};

}  // namespace

absl::StatusOr<std::unique_ptr<TlsContext>> NewAsioTlsContext(const TlsFiles& files) {
  auto context = std::make_unique<AsioTlsContext>();
  RETURN_IF_ERROR(context->Load(files));
  return context;
}

}  // namespace paxosstore::net
