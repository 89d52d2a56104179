// A connection from a machine to itself, with blocking operations for the tests of
// stream_conformance.h.
#ifndef PAXOSSTORE_TESTS_CONFORMANCE_STREAM_TRIAL_H_
#define PAXOSSTORE_TESTS_CONFORMANCE_STREAM_TRIAL_H_

#include <gtest/gtest.h>

#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "absl/functional/function_ref.h"
#include "core/base/check.h"
#include "core/runtime/system.h"
#include "net/tls/tls_stream.h"

namespace paxosstore {

struct StreamTrial {
  static constexpr char kHost[] = "127.0.0.1";

  explicit StreamTrial(System& its_system) : system(its_system), loop(system.NewLoop()) {
    listener = loop->streams().Listen(kHost, 0).value();
    dialled = Connect(listener->port()).value();
    accepted = Await<std::unique_ptr<Stream>>([&](auto done) {
                 listener->Accept(std::move(done));
               }).value();
  }

  // Puts mutual TLS over both ends, and completes the handshake.
  void UseTls(const TlsFiles& files, std::shared_ptr<std::atomic<int>> lingering = nullptr) {
    tls = system.NewTlsContext(files).value();
    dialled =
        std::make_unique<net::TlsStream>(std::move(dialled), loop.get(), tls->NewClient(kHost));
    accepted = std::make_unique<net::TlsStream>(
        std::move(accepted), loop.get(),
        net::TlsStream::ServerRole{[this] { return tls->NewServer(/*mutual=*/true); }, "",
                                   std::move(lingering)});
    bool is_open = false;
    accepted->WaitWritable([&](absl::Status status) { is_open = status.ok(); });
    const bool completed = RunUntil([&] { return is_open; });
    CHECK_MSG(completed, "the TLS handshake has failed");
  }

  // Returns whether `bytes` bytes of data wait at the accepted end. TLS adds its overhead.
  bool HasUnread(size_t bytes) const {
    return tls == nullptr ? accepted->unread_bytes() == bytes : accepted->unread_bytes() > bytes;
  }

  void RunFor(Duration length) {
    loop->After(length, [this] { loop->Stop(); });
    loop->Run();
  }

  // Runs the loop until `done` returns true. Returns false if that takes more than about 20 s.
  bool RunUntil(absl::FunctionRef<bool()> done) {
    for (int turn = 0; turn < 20'000; ++turn) {
      if (done()) return true;
      RunFor(Milliseconds(1));
    }
    return false;
  }

  // Calls `start` with a completion, runs the loop until that has run, and returns its argument.
  template <typename T, typename Start>
  absl::StatusOr<T> Await(Start start) {
    std::optional<absl::StatusOr<T>> result;
    start([&result](absl::StatusOr<T> outcome) { result.emplace(std::move(outcome)); });
    EXPECT_FALSE(result.has_value()) << "the completion ran inside the call";
    const bool completed = RunUntil([&] { return result.has_value(); });
    CHECK_MSG(completed, "an operation on a stream did not complete");
    return *std::move(result);
  }

  absl::StatusOr<std::unique_ptr<Stream>> Connect(uint16_t port) {
    std::unique_ptr<Pending> pending;
    return Await<std::unique_ptr<Stream>>([&](auto done) {
      pending = loop->streams().Connect({kHost, port}, std::move(done));
    });
  }

  // Returns the bytes of one Read of at most `bytes_max` bytes; none at the end of the stream.
  absl::StatusOr<std::string> Read(Stream& stream, size_t bytes_max = size_t{1} << 20) {
    std::string buffer(bytes_max, '\0');
    const auto bytes = Await<size_t>([&](auto done) { stream.Read(buffer, std::move(done)); });
    if (!bytes.ok()) return bytes.status();
    return buffer.substr(0, *bytes);
  }

  // Returns all bytes up to the end of the stream, or the error that comes first.
  absl::StatusOr<std::string> ReadToEnd(Stream& stream) {
    for (std::string all;;) {
      const absl::StatusOr<std::string> some = Read(stream);
      if (!some.ok()) return some;
      if (some->empty()) return all;
      all += *some;
    }
  }

  System& system;
  const std::unique_ptr<EventLoop> loop;
  std::unique_ptr<TlsContext> tls;
  std::unique_ptr<Listener> listener;
  std::unique_ptr<Stream> dialled, accepted;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CONFORMANCE_STREAM_TRIAL_H_
