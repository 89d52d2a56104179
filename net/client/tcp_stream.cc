#include "net/client/tcp_stream.h"

#include <utility>
#include <vector>

#include "net/tls/tls_stream.h"

namespace paxosstore::net {
namespace {

constexpr size_t kReceiveBytes = 16 << 10;

}  // namespace

TcpStream::TcpStream(System& system, const std::string& host, uint16_t port, Duration timeout)
    : clock_(&system.clock()), buffer_(kReceiveBytes, '\0'), loop_(system.NewLoop()) {
  ExpireAfter(timeout);
  std::vector<std::string> addresses = {host};
  if (!IsNumericAddress(host)) {
    const std::unique_ptr<Pending> look_up =
        loop_->streams().LookUp(host, [&](absl::StatusOr<std::vector<std::string>> found) {
          if (found.ok()) addresses = *found;
          Complete(found.status());
        });
    if (!Await()) return;
  }
  for (const std::string& address : addresses) {
    bool completed = false;
    const std::unique_ptr<Pending> connect = loop_->streams().Connect(
        {address, port}, [&](absl::StatusOr<std::unique_ptr<Stream>> stream) {
          completed = true;
          if (stream.ok()) stream_ = std::move(*stream);
          Complete(stream.status());
        });
    // An unreachable address also fails with DeadlineExceeded, but leaves time for the next one.
    if (Await() || !completed) break;
  }
  if (ok() && system.client_tls() != nullptr) StartTls(*system.client_tls(), host);
}

void TcpStream::StartTls(const TlsContext& tls, const std::string& host) {
  // An empty name would turn the verification of the host off.
  auto session = tls.NewClient(host.empty() ? stream_->remote().address : host);
  stream_ = std::make_unique<TlsStream>(std::move(stream_), loop_.get(), std::move(session));
  stream_->WaitWritable([this](absl::Status status) { Complete(std::move(status)); });
  if (!Await() && timed_out())
    status_ = absl::DeadlineExceededError("the TLS handshake timed out; does the node use TLS?");
}

void TcpStream::ExpireAfter(Duration timeout) { deadline_ = clock_->Now() + timeout; }

bool TcpStream::Send(std::string_view bytes) {
  while (ok() && !bytes.empty()) {
    const absl::StatusOr<size_t> written = stream_->TryWrite(bytes);
    if (!written.ok()) {
      status_ = written.status();
    } else if (*written > 0) {
      bytes.remove_prefix(*written);
    } else {
      stream_->WaitWritable([this](absl::Status status) { Complete(std::move(status)); });
      Await();
    }
  }
  return ok();
}

bool TcpStream::Receive(std::string* input) {
  if (!ok()) return false;
  stream_->Read(buffer_, [this, input](absl::StatusOr<size_t> count) {
    if (!count.ok()) return Complete(count.status());
    if (*count == 0)
      return Complete(absl::UnavailableError("the server has closed the connection"));
    input->append(buffer_, 0, *count);
    Complete(absl::OkStatus());
  });
  return Await();
}

bool TcpStream::Await() {
  // This status stays unless the operation completes.
  status_ = absl::DeadlineExceededError("Connection timed out");
  const TimerId timer = loop_->After(deadline_ - clock_->Now(), [this] { loop_->Stop(); });
  loop_->Run();
  loop_->Cancel(timer);
  return ok();
}

void TcpStream::Complete(absl::Status status) {
  status_ = std::move(status);
  loop_->Stop();
}

}  // namespace paxosstore::net
