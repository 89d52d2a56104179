// A client for C++ programs. It may retry a command at another node without executing it twice.
//
//   StoreClient store({.nodes = {{"10.0.0.1", 7001}, {"10.0.0.2", 7001}, {"10.0.0.3", 7001}}});
//   absl::StatusOr<model::Reply> visits = store.Do({"INCR", "visits"});
//
// Each command gets a name (CLIENT ONCE, net/README.md), which the store keeps together with its
// effect. When a reply is lost, the client retries at the next node under the same name, and gets
// the original reply. The client itself fetches the tokens that names need. All keys of a command
// must share one {tag}.
//
// Blocking, and not thread-safe: each thread needs a client of its own.
#ifndef PAXOSSTORE_NET_CLIENT_STORE_CLIENT_H_
#define PAXOSSTORE_NET_CLIENT_STORE_CLIENT_H_

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "core/messages/token_clock.h"
#include "core/model/reply.h"
#include "core/runtime/time.h"

namespace paxosstore {

namespace net {
class RespClient;
}  // namespace net

struct StoreClientOptions {
  struct Node {
    std::string host;
    uint16_t port = 0;
  };
  std::vector<Node> nodes;  // at least one; they are tried in turn
  std::string user = "default";
  std::string password;  // empty: no AUTH is sent
  // The timeout of one attempt. A blocking command (BLPOP) must use a shorter timeout.
  Duration timeout = Seconds(2);
  uint32_t attempts_max = 20;
  Duration pause = Milliseconds(50);  // between attempts
};

class StoreClient {
 public:
  using Words = std::vector<std::string>;
  // Identifies a command. A program that saves the name before the command can call Finish with it
  // after its own restart.
  struct Name {
    uint64_t client = 0;
    uint64_t sequence = 0;
    uint64_t token = 0;
  };

  explicit StoreClient(StoreClientOptions options);
  ~StoreClient();
  StoreClient(const StoreClient&) = delete;
  StoreClient& operator=(const StoreClient&) = delete;

  // Returns the store's reply, which may be an error of the command itself (WRONGTYPE ...).
  // Unavailable means that the command was not executed. Unknown means that it was or will be
  // executed at most once.
  absl::StatusOr<model::Reply> Do(const Words& command);
  // Executes the commands atomically, as one transaction. The reply is an array with one item for
  // each command, or an error if the transaction, or its only command, has failed.
  absl::StatusOr<model::Reply> DoAll(const std::vector<Words>& commands);

  // Returns the name of the next Do or DoAll, which should follow soon. This pins the token: if it
  // is too old for a busy object, that command fails as Unavailable instead of getting a newer one.
  Name next();
  // Returns the result of the commands that were begun under `name`, possibly by an earlier
  // process, and executes them now if that has not happened yet. The reply has the form of DoAll's.
  // Returns Unknown if the store has forgotten the name; this call has then executed nothing.
  absl::StatusOr<model::Reply> Finish(Name name, const std::vector<Words>& commands);

 private:
  // What is known about a name before the first attempt.
  enum class Use : uint8_t { kNew, kNoted, kBegun };

  // Executes the commands under the next name.
  absl::StatusOr<model::Reply> Begin(const std::vector<Words>& commands);
  absl::StatusOr<model::Reply> Try(Name name, const std::vector<Words>& commands, Use use);
  // Connects if necessary, and fetches a token if one is due. On an error no command was sent.
  absl::Status Prepare();
  void MoveOn();

  const StoreClientOptions options_;
  const uint64_t client_;
  uint64_t sequence_ = 0;
  std::optional<Name> noted_;  // the name that next() has handed out
  TokenClock tokens_;
  std::optional<Instant> fetched_at_;      // when the last token was fetched; nullopt: one is due
  size_t node_ = 0;                        // index of the current node in options_.nodes
  std::unique_ptr<net::RespClient> wire_;  // the connection to that node; null: not connected
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_CLIENT_STORE_CLIENT_H_
