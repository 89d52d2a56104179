// A blocking connection to a RESP server, for all tools and tests. Every wait has a timeout.
//
// hiredis parses RESP2 replies. Debian 12's hiredis (0.14) knows none of the types of RESP3, so
// net/resp parses those.
#ifndef PAXOSSTORE_NET_CLIENT_RESP_CLIENT_H_
#define PAXOSSTORE_NET_CLIENT_RESP_CLIENT_H_

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/reply.h"
#include "net/client/tcp_stream.h"
#include "net/resp/reply_parser.h"

struct redisReader;

namespace paxosstore::net {

// A blocking client connection to a server that speaks RESP, the Redis protocol. After one
// operation has failed, the connection must not be used again.
class RespClient {
 public:
  using Words = std::vector<std::string>;
  // The newest RESP version whose replies the client parses. With kResp3, the caller must send
  // HELLO 3 itself.
  enum class Version : uint8_t { kResp2, kResp3 };

  // Connects to the server; ok() reports whether that succeeded. `timeout` limits the connection
  // attempt and each later call. `system` must outlive the client.
  RespClient(System& system, const std::string& host, uint16_t port, Duration timeout,
             Version version = Version::kResp2);

  // Sends the requests as a pipeline, and returns one reply for each, or nullopt after a failure.
  std::optional<std::vector<model::Reply>> Exchange(const std::vector<Words>& requests);
  // Sends one request and returns its reply. If the connection fails, returns an error reply with
  // the text of error().
  model::Reply Call(const Words& request);

  // Sends a request without waiting for its reply. Returns false if the connection has failed.
  bool Send(const Words& request);
  // Sends `bytes` without encoding them. Returns false if the connection has failed.
  bool SendRaw(std::string_view bytes);
  // Returns the next reply, or nullopt after a failure.
  std::optional<model::Reply> Read();

  void set_timeout(Duration timeout) { timeout_ = timeout; }
  bool ok() const { return stream_.ok() && malformed_.empty(); }
  // Returns the reason why the connection has failed.
  std::string error() const { return malformed_.empty() ? stream_.error() : malformed_; }
  TcpStream& stream() { return stream_; }

 private:
  std::optional<model::Reply> ReadBeforeDeadline();
  // ParseResp2 and ParseResp3 consume bytes of `input_`, and return the next reply if it is
  // complete.
  std::optional<model::Reply> ParseResp2();
  std::optional<model::Reply> ParseResp3();

  Duration timeout_;
  TcpStream stream_;
  // The parser for RESP2 replies; null if the client uses RESP3.
  const std::unique_ptr<redisReader, void (*)(redisReader*)> hiredis_;
  ReplyParser resp3_;
  // Received bytes that no parser has consumed yet.
  std::string input_;
  // The reply parser's error message; empty if there was no error.
  std::string malformed_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_CLIENT_RESP_CLIENT_H_
