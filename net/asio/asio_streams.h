// Streams over TCP for one event loop (AsioExecutor::streams).
#ifndef PAXOSSTORE_NET_ASIO_ASIO_STREAMS_H_
#define PAXOSSTORE_NET_ASIO_ASIO_STREAMS_H_

#include <boost/asio/io_context.hpp>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"
#include "core/runtime/system.h"

namespace paxosstore::net {

// A blocking function that returns the numeric addresses of `host`, at least one, or an error.
using LookUpFn = absl::StatusOr<std::vector<std::string>> (*)(const std::string& host);
// Asks the system's resolver. Fails with Unavailable and the resolver's reason.
absl::StatusOr<std::vector<std::string>> SystemLookUp(const std::string& host);

// Looks up the addresses of a host. Each look-up has its own thread, because the system call may
// wait long for the name servers.
class NameLookup final : public Pending {
 public:
  // Starts resolving `host` in the background. `done` runs on `executor`, which must outlive this
  // object.
  NameLookup(Executor* executor, LookUpFn look_up, std::string host, Streams::LookUpDone done);
  // Drops the result of a look-up that is still running, without waiting for its thread.
  ~NameLookup() override;
  NameLookup(const NameLookup&) = delete;
  NameLookup& operator=(const NameLookup&) = delete;

 private:
  struct Shared;
  const std::shared_ptr<Shared> shared_;
  Streams::LookUpDone done_;
};

class AsioStreams final : public Streams {
 public:
  // The sockets use `context`. `executor` must run its work on the thread that runs `context`.
  AsioStreams(boost::asio::io_context* context, Executor* executor)
      : context_(context), executor_(executor) {}

  // Listens with SO_REUSEADDR, so the connections of an earlier process do not block the port.
  // Example of an error: "cannot listen on 127.0.0.1:7001: Address already in use".
  absl::StatusOr<std::unique_ptr<Listener>> Listen(const std::string& host, uint16_t port) override;
  std::unique_ptr<Pending> Connect(const Endpoint& to, StreamDone done) override;
  std::unique_ptr<Pending> LookUp(const std::string& host, LookUpDone done) override;
  std::unique_ptr<Stream> Adopt(std::unique_ptr<Stream> stream) override;

  // Replaces the function with which LookUp resolves names. This is for tests.
  void set_look_up(LookUpFn look_up) { look_up_ = look_up; }

 private:
  boost::asio::io_context* const context_;
  Executor* const executor_;
  LookUpFn look_up_ = SystemLookUp;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_ASIO_ASIO_STREAMS_H_
