// Any bytes as the start of a TLS connection, as changes to a real one, and as the names in a
// certificate.
#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "absl/strings/escaping.h"
#include "core/base/check.h"
#include "net/asio/asio_tls.h"
#include "net/tls/node_tls.h"
#include "tests/conformance/test_certificates.h"
#include "tests/fuzz/target.h"

namespace paxosstore::tls_fuzz {
namespace {

// Only inputs that begin with at least this byte cause public-key operations, which are slow.
constexpr uint8_t kSlowFrom = 0xf0;
constexpr std::string_view kSent = "the data that the other end has sent";

const TestAuthority& Authority() {
  static const TestAuthority& authority = *new TestAuthority;
  return authority;
}

const TlsContext& Context() {
  static const TlsContext& context = *net::NewAsioTlsContext(Authority().Issue()).value().release();
  return context;
}

// A connection whose other end is the fuzz target.
struct Wire : Stream {
  void Read(std::span<char> into, ReadDone then) override {
    buffer = into;
    done = std::move(then);
  }
  absl::StatusOr<size_t> TryWrite(std::string_view bytes) override {
    written += bytes;
    return bytes.size();
  }
  void WaitWritable(WaitDone) override {}
  void ShutdownWrite() override {}
  void Reset() override {}
  void LimitUnsent(size_t) override {}
  size_t unread_bytes() const override { return 0; }
  size_t unacknowledged_bytes() const override { return 0; }
  bool broken() const override { return false; }
  const Endpoint& local() const override { return address; }
  const Endpoint& remote() const override { return address; }

  Endpoint address;
  std::span<char> buffer;
  ReadDone done;
  std::string written;
};

// A TlsStream that is read to its end, and its executor, on which no time passes.
struct Victim : Executor {
  explicit Victim(bool is_client) {
    std::unique_ptr<Stream> lower(wire);
    if (is_client) {
      stream.emplace(std::move(lower), this, Context().NewClient("127.0.0.1"));
    } else {
      stream.emplace(std::move(lower), this,
                     net::TlsStream::ServerRole{[] { return Context().NewServer(true); }, "no"});
    }
    Read();
  }

  void Post(Work work) override { After({}, std::move(work)); }
  TimerId After(Duration delay, Work work) override {
    last_timer = last_timer.Next();
    if (delay == Duration()) due[last_timer] = std::move(work);
    return last_timer;
  }
  void Cancel(TimerId timer) override { due.erase(timer); }

  void Read() {
    stream->Read(buffer, [this](absl::StatusOr<size_t> size) {
      received.append(buffer.data(), size.value_or(0));
      if (size.value_or(0) > 0) return Read();
      end = size.status();
    });
  }

  // Delivers `bytes` in reads of at most `piece` bytes. No bytes are the end of the connection.
  void Feed(std::string_view bytes, size_t piece) {
    while (wire->done != nullptr) {
      const size_t size = bytes.copy(wire->buffer.data(), std::min(piece, wire->buffer.size()));
      std::exchange(wire->done, nullptr)(size);
      while (!due.empty()) std::move(due.extract(due.begin()).mapped())();
      bytes.remove_prefix(size);
      if (bytes.empty()) return;
    }
  }

  TimerId last_timer;
  std::map<TimerId, Work> due;
  std::array<char, 7> buffer;
  std::string received;
  std::optional<absl::Status> end;
  Wire* const wire = new Wire;  // `stream` owns it
  std::optional<net::TlsStream> stream;
};

// Each four bytes of `edits` may change, insert or cut off bytes of the flight with this `number`.
void Tamper(std::span<const uint8_t> edits, int number, std::string& flight) {
  for (; edits.size() >= 4 && !flight.empty(); edits = edits.subspan(4)) {
    if (edits[0] % 8 != number) continue;
    const size_t at = (size_t{edits[1]} << 8 | edits[2]) % flight.size();
    if (edits[0] < 192) {
      flight[at] ^= static_cast<char>(edits[3]);
    } else if (edits[0] < 224) {
      flight.insert(at, flight.substr(at, edits[3]));
    } else {
      flight.resize(at);
    }
  }
}

void RunTamperedSession(bool is_client, size_t piece, std::span<const uint8_t> edits) {
  Victim victim(is_client);
  const auto other = is_client ? Context().NewServer(true) : Context().NewClient("");
  bool is_changed = false;
  for (int number = 0; number < 2; ++number) {
    std::string ignored, flight;
    if (!other->Receive(std::exchange(victim.wire->written, {}), ignored, flight).ok()) break;
    if (other->established() && other->Send(kSent, flight).ok()) other->EndOutput(flight);
    const std::string original = flight;
    Tamper(edits, number, flight);
    is_changed |= flight != original;
    victim.Feed(flight, piece);
  }
  victim.Feed({}, piece);
  CHECK(victim.end.has_value());
  CHECK(is_changed || victim.end->ok());
  CHECK(victim.end->ok() ? victim.received == kSent : kSent.starts_with(victim.received));
}

}  // namespace

FUZZ_TARGET(net_tls_handshake) {
  if (size < 2) return 0;
  const size_t piece = size_t{1} << data[1] % 12;
  if (data[0] >= kSlowFrom) {
    RunTamperedSession(data[0] % 2 == 0, piece, {data + 2, size - 2});
    return 0;
  }
  std::string bytes(data + 2, data + size);
  if (data[0] % 2 == 1)
    bytes.insert(0, std::string{kTlsHandshakeRecord, 3, 3, static_cast<char>(bytes.size() >> 8),
                                static_cast<char>(bytes.size())});
  Victim victim(/*is_client=*/data[0] >= 0xc0);
  victim.Feed(bytes, piece);
  victim.Feed({}, piece);
  CHECK(victim.received.empty() && victim.end.has_value() && !victim.end->ok());
  return 0;
}

FUZZ_TARGET(net_tls_node_id) {
  if (size < 1 || size > 100) return 0;
  const std::string prefix = "urn:paxosstore:node:";
  std::string uri = prefix;
  for (size_t i = 1; i < size; ++i) uri += static_cast<char>(data[i] ^ '0');
  const NodeId node = net::NodeNamedBy({"urn:other", uri});
  CHECK(node == NodeId() || uri == prefix + ToString(node));
  CHECK(net::NodeNamedBy({prefix + "7", uri}) == NodeId());
  CHECK(net::NodeNamedBy({uri, prefix + "7"}) == NodeId());
  if (data[0] < kSlowFrom) return 0;
  // A certificate must yield the URI unchanged, even with zero bytes. The bytes before it are the
  // DER encoding of a list with one URI. Half of these inputs replace that whole encoding.
  const bool is_raw = data[0] % 2 == 1 && size > 1;
  const std::string names = is_raw ? std::string(data + 1, data + size)
                                   : std::string{'\x30', static_cast<char>(uri.size() + 2), '\x86',
                                                 static_cast<char>(uri.size())} +
                                         uri;
  const auto context =
      net::NewAsioTlsContext(Authority().Issue({"DER:" + absl::BytesToHexString(names)}));
  CHECK(is_raw || context.value()->certificate().uris == std::vector{uri});
  return 0;
}

}  // namespace paxosstore::tls_fuzz
