// The protocol of one connection, as bytes in and out. It uses no socket and no time.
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

  // What a new connection sends before its first request; may be empty.
  virtual void Open(std::string& out) = 0;
  virtual void Ask(LoadRequest request, std::string& out) = 0;
  // Handles received bytes, which may end in the middle of an answer, and appends what the protocol
  // has to send back. After an error the connection is useless: the server speaks another protocol.
  virtual absl::Status Take(std::string_view bytes, std::string& out, Sink sink) = 0;
};

// All connections share `values`, which must outlive them.
std::unique_ptr<Dialect> MakeRespDialect(Values& values);
// etcd's own protocol, gRPC over HTTP/2 without TLS; a pipeline is concurrent streams of one
// connection.
std::unique_ptr<Dialect> MakeEtcdDialect(Values& values);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_LOAD_DIALECT_H_
