// A System on which all clients of this folder connect with TLS, and verify the certificate and the
// host of each server. Everything else is passed on to another System.
//
//   TlsClientSystem system(&net::RealSystem());
//   RETURN_IF_ERROR(system.EnableTls("ca.crt"));
//   StoreClient store(system, options);
#ifndef PAXOSSTORE_NET_CLIENT_TLS_CLIENT_SYSTEM_H_
#define PAXOSSTORE_NET_CLIENT_TLS_CLIENT_SYSTEM_H_

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "core/base/status_macros.h"
#include "core/runtime/files.h"
#include "core/runtime/system.h"

namespace paxosstore::net {

class TlsClientSystem final : public System {
 public:
  // `base` must outlive this object. Clients use plaintext until EnableTls has succeeded.
  explicit TlsClientSystem(System* base) : base_(base) {}

  // Trusts the authorities in `ca_file`, or those of the operating system if that is empty. Call
  // this before any client connects.
  [[nodiscard]] absl::Status EnableTls(const std::string& ca_file) {
    TlsFiles trusted;
    trusted.authorities.name = ca_file;
    if (!ca_file.empty()) {
      ASSIGN_OR_RETURN(trusted.authorities.text, ReadWholeFile(files(), ca_file));
    }
    ASSIGN_OR_RETURN(tls_, NewTlsContext(trusted));
    return absl::OkStatus();
  }
  const TlsContext* client_tls() const override { return tls_.get(); }

  Clock& clock() override { return base_->clock(); }
  int64_t UnixMicroseconds() override { return base_->UnixMicroseconds(); }
  FileSystem& files() override { return base_->files(); }
  Console& console() override { return base_->console(); }
  std::optional<std::string> Environment(const std::string& name) const override {
    return base_->Environment(name);
  }
  std::unique_ptr<Random> NewRandom() override { return base_->NewRandom(); }
  void FillSecurely(std::span<char> bytes) override { base_->FillSecurely(bytes); }
  absl::StatusOr<std::unique_ptr<TlsContext>> NewTlsContext(const TlsFiles& from) override {
    return base_->NewTlsContext(from);
  }
  std::unique_ptr<EventLoop> NewLoop() override { return base_->NewLoop(); }
  std::unique_ptr<Thread> StartThread(Work work) override {
    return base_->StartThread(std::move(work));
  }
  void Sleep(Duration length) override { base_->Sleep(length); }
  std::unique_ptr<Pending> WatchSignals(EventLoop& loop,
                                        absl::AnyInvocable<void(Signal)> handler) override {
    return base_->WatchSignals(loop, std::move(handler));
  }
  int process_id() const override { return base_->process_id(); }
  ProcessLimits limits() const override { return base_->limits(); }
  ProcessUsage usage() const override { return base_->usage(); }

 private:
  System* const base_;
  std::unique_ptr<TlsContext> tls_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_CLIENT_TLS_CLIENT_SYSTEM_H_
