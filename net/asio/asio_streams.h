// Streams over TCP for one event loop (AsioExecutor::streams).
#ifndef PAXOSSTORE_NET_ASIO_ASIO_STREAMS_H_
#define PAXOSSTORE_NET_ASIO_ASIO_STREAMS_H_

#include <boost/asio/io_context.hpp>
#include <cstdint>
#include <memory>
#include <string>

#include "core/runtime/executor.h"
#include "core/runtime/stream.h"
#include "net/asio/name_lookup.h"

namespace paxosstore::net {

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
