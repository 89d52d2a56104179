// The wire protocol of one connection of the load generator. A Dialect encodes requests and decodes
// answers. It uses no socket and no clock.
#ifndef PAXOSSTORE_TOOLS_BENCH_LOAD_DIALECT_H_
#define PAXOSSTORE_TOOLS_BENCH_LOAD_DIALECT_H_

#include <memory>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "tools/bench/load/latency_recorder.h"
#include "tools/bench/load/workload.h"

namespace paxosstore::bench {

class Dialect {
 public:
  // Called for each answered request. `text` is the text of an error, otherwise empty.
  using Sink = absl::FunctionRef<void(Outcome outcome, std::string_view text)>;

  virtual ~Dialect() = default;

  // Appends to `out` the bytes, if any, that a new connection sends before its first request.
  virtual void Open(std::string& out) = 0;
  // Appends the encoded `request` to `out`.
  virtual void Ask(LoadRequest request, std::string& out) = 0;
  // Decodes the received `bytes`, which may end in the middle of an answer, and calls `sink` for
  // each complete answer. Appends to `out` what the protocol has to send back. Returns an error if
  // the server violates the protocol; the connection is then unusable.
  virtual absl::Status Take(std::string_view bytes, std::string& out, Sink sink) = 0;
};

// Returns a dialect for RESP, the Redis protocol. `values` supplies the values to write, may be
// shared, and must outlive the dialect.
std::unique_ptr<Dialect> MakeRespDialect(Values& values);
// Returns a dialect for etcd's protocol, gRPC over HTTP/2 without TLS. Pipelined requests are
// concurrent streams of one connection.
std::unique_ptr<Dialect> MakeEtcdDialect(Values& values);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_LOAD_DIALECT_H_
