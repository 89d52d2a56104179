// A client for C++ programs. It may retry a command at another node without executing it twice.
//
//   StoreClient store(net::RealSystem(),  // net/system/real_system.h
//                     {.nodes = {{"10.0.0.1", 7001}, {"10.0.0.2", 7001}, {"10.0.0.3", 7001}}});
//   absl::StatusOr<model::Reply> visits = store.Do({"INCR", "visits"});
//
// Each command gets a name (CLIENT ONCE, net/README.md), which the store keeps together with its
// effect. When a reply is lost, the client retries at the next node under the same name, and gets
// the original reply. The client itself fetches the tokens that names need. All keys of a command
// must be in one object, and commands that cannot be named, such as PUBLISH, are refused. The
// client follows the redirection MOVED.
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
#include "core/runtime/runtime.h"
#include "core/runtime/system.h"

namespace paxosstore {

namespace net {
class RespClient;
}  // namespace net

struct StoreClientOptions {
  struct Node {
    std::string host;
    uint16_t port = 0;
  };
  // The addresses of the cluster's nodes, which the client tries in turn. Must not be empty.
  std::vector<Node> nodes;
  std::string user = "default";
  // The password for AUTH. If it is empty, the client does not authenticate.
  std::string password;
  // The timeout of one attempt. A blocking command (BLPOP) must use a shorter timeout.
  Duration timeout = Seconds(2);
  uint32_t attempts_max = 20;
  // The delay between two attempts of a command.
  Duration pause = Milliseconds(50);
  // If true, each connection asks for the higher size limits of a restore (CLUSTER RESTORE). Where
  // a node refuses that, the usual limits apply.
  bool restores = false;
};

class StoreClient {
 public:
  using Words = std::vector<std::string>;
  // The unique id of a command, by which the store recognizes a retry. A program that saves the
  // name before it sends the command can pass it to Finish after a restart.
  struct Name {
    uint64_t client = 0;
    uint64_t sequence = 0;
    uint64_t token = 0;
  };

  // `system` must outlive the client.
  StoreClient(System& system, StoreClientOptions options);
  ~StoreClient();
  StoreClient(const StoreClient&) = delete;
  StoreClient& operator=(const StoreClient&) = delete;

  // Selects the database of all later commands. They get an error reply if it does not exist.
  void Select(uint32_t database);

  // Executes `command` at most once, retrying at other nodes if necessary. Returns the store's
  // reply, which may be an error reply (WRONGTYPE ...). The status Unavailable means that the
  // command was not executed; Unknown means that it may have been executed, or may still be.
  absl::StatusOr<model::Reply> Do(const Words& command);
  // Executes the commands atomically, as one transaction. The reply is an array with one item for
  // each command, or an error if the transaction, or its only command, has failed.
  absl::StatusOr<model::Reply> DoAll(const std::vector<Words>& commands);

  // Returns the Name (request id) that the next Do or DoAll will use. That call should follow soon:
  // the name's token, a timestamp, is fixed from now on, and the command fails as Unavailable if
  // the token is too old for a busy object.
  Name next();
  // Returns the result of the commands that were begun under `name`, possibly by an earlier
  // process, and executes them now if that has not happened yet. The reply has the form of DoAll's.
  // Returns Unknown if the store has forgotten the name; this call has then executed nothing.
  absl::StatusOr<model::Reply> Finish(Name name, const std::vector<Words>& commands);

 private:
  // The origin of a request's Name: freshly created (kNew), handed out by next() but not sent yet
  // (kNoted), or possibly sent before (kBegun).
  enum class Use : uint8_t { kNew, kNoted, kBegun };

  // Executes `commands` as a new request with the next sequence number.
  absl::StatusOr<model::Reply> Begin(const std::vector<Words>& commands);
  absl::StatusOr<model::Reply> Try(Name name, const std::vector<Words>& commands, Use use);
  // Connects to the current node if necessary, and fetches a token (the cluster time that requests
  // carry) if one is due. After an error, no command has been sent.
  absl::Status Prepare();
  // Disconnects. The next attempt goes to `named`, or else to the next node of the options.
  void MoveOn(std::optional<StoreClientOptions::Node> named = std::nullopt);
  Instant Now() const { return system_->clock().Now(); }

  System* const system_;
  const StoreClientOptions options_;
  const uint64_t client_;
  uint64_t sequence_ = 0;
  uint32_t database_ = 0;
  // The request id that next() has reserved for the next command, if any.
  std::optional<Name> noted_;
  TokenClock tokens_;
  // When a token (the cluster's time) was last fetched; nullopt if one must be fetched now.
  std::optional<Instant> fetched_at_;
  size_t node_ = 0;  // index of the current node in options_.nodes
  // The node that a redirection has named. If it is set, it is the current node instead.
  std::optional<StoreClientOptions::Node> redirected_to_;
  // The connection to the current node; null while disconnected.
  std::unique_ptr<net::RespClient> wire_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_CLIENT_STORE_CLIENT_H_
