// A client for C++ programs. It may repeat a command at another node without doing it twice.
//
//   StoreClient store({.nodes = {{"10.0.0.1", 7001}, {"10.0.0.2", 7001}, {"10.0.0.3", 7001}}});
//   absl::StatusOr<model::Reply> visits = store.Do({"INCR", "visits"});
//
// Each command gets a name (CLIENT ONCE, net/README.md), which the store keeps together with its
// effect. When an answer is lost, the client asks the next node under the same name, and gets the
// first answer. The client fetches the tokens that names need by itself. All keys of a command need
// one {tag}.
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
#include "core/model/reply.h"
#include "core/replica/token_clock.h"
#include "core/runtime/time.h"

namespace paxosstore {

struct StoreClientOptions {
  struct Node {
    std::string host;
    uint16_t port = 0;
  };
  std::vector<Node> nodes;  // at least one; they are tried in turn
  std::string user = "default";
  std::string password;  // empty: none is told
  // Of one attempt. A command that waits (BLPOP) has to wait for less.
  Duration timeout = Seconds(2);
  uint32_t attempts_max = 20;
  Duration pause = Milliseconds(50);  // between attempts
};

class StoreClient {
 public:
  using Words = std::vector<std::string>;
  // A program that notes this before a command can finish the command after its own restart.
  struct Name {
    uint64_t client = 0;
    uint64_t sequence = 0;
    uint64_t token = 0;
  };

  explicit StoreClient(StoreClientOptions options);
  ~StoreClient();
  StoreClient(const StoreClient&) = delete;
  StoreClient& operator=(const StoreClient&) = delete;

  // The reply of the store, which may be an error of the command itself (WRONGTYPE ...).
  // Unavailable: it was not done. Unknown: it was done once or not at all, or will be.
  absl::StatusOr<model::Reply> Do(const Words& command);
  // All or nothing, as one transaction. The reply is an array.
  absl::StatusOr<model::Reply> DoAll(const std::vector<Words>& commands);

  // The name of the next Do or DoAll, which should follow soon. This fixes the token: if a busy
  // object finds it too old, that command fails as Unavailable instead of getting a newer one.
  Name next();
  // What was begun under this name, possibly by an earlier process. If it was not done yet, it is
  // done now. Unknown: the store has forgotten the name, and did nothing now.
  absl::StatusOr<model::Reply> Finish(Name name, const std::vector<Words>& commands);

 private:
  class Wire;
  // What is known about a name before the first attempt.
  enum class Use : uint8_t { kNew, kNoted, kBegun };

  absl::StatusOr<model::Reply> Try(Name name, const std::vector<Words>& commands, Use use);
  // Connects if necessary, and fetches a token if one is due. On an error no command was sent.
  absl::Status Prepare();
  void MoveOn();

  const StoreClientOptions options_;
  const uint64_t client_;
  uint64_t sequence_ = 0;
  std::optional<Name> noted_;  // by next()
  TokenClock tokens_;
  std::optional<Instant> fetched_at_;  // of the last token; nothing: one is due
  size_t node_ = 0;                    // the one that is asked
  std::unique_ptr<Wire> wire_;         // to it; null: not connected
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_CLIENT_STORE_CLIENT_H_
