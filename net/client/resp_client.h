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

// After one operation has failed, the connection must not be used again.
class RespClient {
 public:
  using Words = std::vector<std::string>;
  // The newest version whose replies the client parses. For kResp3 the caller sends HELLO 3.
  enum class Version : uint8_t { kResp2, kResp3 };

  // Connects; see ok(). `timeout` bounds this and each later call.
  RespClient(const std::string& host, uint16_t port, Duration timeout,
             Version version = Version::kResp2);

  // Sends the requests as a pipeline, and returns one reply for each, or nullopt after a failure.
  std::optional<std::vector<model::Reply>> Exchange(const std::vector<Words>& requests);
  // Returns the reply to one request. After a failure this is an error reply with error().
  model::Reply Call(const Words& request);

  // These send without waiting for a reply. They return false after a failure.
  bool Send(const Words& request);
  bool SendRaw(std::string_view bytes);
  // Returns the next reply, or nullopt after a failure.
  std::optional<model::Reply> Read();

  void set_timeout(Duration timeout) { timeout_ = timeout; }
  bool ok() const { return stream_.ok() && malformed_.empty(); }
  // Returns why the connection is not ok.
  std::string error() const { return malformed_.empty() ? stream_.error() : malformed_; }
  TcpStream& stream() { return stream_; }

 private:
  std::optional<model::Reply> ReadBeforeDeadline();
  // Each of these consumes input_, and returns a reply if one is complete.
  std::optional<model::Reply> ParseResp2();
  std::optional<model::Reply> ParseResp3();

  Duration timeout_;
  TcpStream stream_;
  const std::unique_ptr<redisReader, void (*)(redisReader*)> hiredis_;  // null for kResp3
  ReplyParser resp3_;
  std::string input_;      // received, and not yet consumed by a parser
  std::string malformed_;  // the error of the parser; empty if there is none
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_CLIENT_RESP_CLIENT_H_
