// A client's connection to one node. It carries one exchange at a time: the requests that
// the client sends together, and their replies. It checks that each request gets one reply of the
// right shape.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_RESP_CONNECTION_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_RESP_CONNECTION_H_

#include <array>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/runtime/system.h"
#include "net/resp/reply_parser.h"
#include "sim/store/clients/cluster_facts.h"
#include "sim/store/clients/oracle_names.h"
#include "sim/store/clients/resp/replies.h"

namespace paxosstore::sim::resp {

class RespClient;
struct SharedState;

enum class Hangup : uint8_t { kNone, kClose, kHalfClose, kReset };

// The way in which a client sends the requests of an exchange and reads the replies.
struct Manner {
  // A position in the bytes of an exchange is a fraction with this denominator.
  static constexpr uint64_t kWhole = 1 << 16;

  // The client closes the connection if replies are missing this long after the exchange began.
  Duration timeout = Seconds(1);
  bool is_inline = false;  // If true, requests are sent as lines of text.
  // The client pauses for `gap` at each of these positions.
  std::vector<uint64_t> cuts = {};
  Duration gap = {};
  Duration read_after = {};  // The client takes no reply for this long.
  // Unless `hangup` is kNone, the client sends only the bytes up to the position `hangup_at`, and
  // hangs up `gap` later.
  Hangup hangup = Hangup::kNone;
  uint64_t hangup_at = kWhole;
  // If true, each shape assumes that all earlier requests were done, so shapes are not checked
  // after a failure.
  bool is_dependent = false;
  const char* oracle = kRepliesMatchName;  // the oracle that reports a reply of the wrong shape
};

// Returns true if the client gives the node no reason to end the connection or to drop a reply.
inline bool IsPolite(const Manner& manner) {
  return manner.hangup == Hangup::kNone && manner.read_after == Duration();
}

// Returns true if a planned operation has taken place from `since` until now, under the conditions
// in which it must lose nothing: no fault, a majority without the stopped node, and time to drain.
// A request then counts as not done if the node ends the connection without a reply. If it was
// executed, the history or a ledger shows it.
bool IsPlannedOnlySince(const ClusterFacts& cluster, Instant since);

// Returns the beginning of `query` as printable text.
std::string Shown(const Query& query);

// What a connection sends before its first exchange. kResp2 and kResp3 log in if that is needed.
enum class Greeting : uint8_t { kNone, kResp2, kResp3 };

class Connection {
 public:
  // Returns true if `reply` is a pushed message, and not the reply to a request. It must not
  // destroy the connection.
  using PushFn = std::function<bool(const model::Reply& reply)>;
  using AnswersFn = std::function<void(const Answers&)>;

  // Creates a connection of `client`. The first exchange opens it.
  Connection(RespClient* client, NodeId node, Greeting greeting);
  // Closes the connection. The callback of an open exchange does not run.
  ~Connection();
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  // Sends `queries`, blocks, and returns one answer for each. On a closed connection all queries
  // are not done. The manner is RespClient::GoodManner by default. REQUIRES: `queries` is not
  // empty, and !busy().
  Answers Exchange(Queries queries);
  Answers Exchange(Queries queries, Manner manner);
  Answer Ask(Query query) { return Exchange({std::move(query)})[0]; }
  // Like Exchange, but returns no answers as soon as `other` is not busy.
  Answers ExchangeDuring(const Connection& other, Queries queries);
  // Begins an exchange without blocking. Its end calls `done`, if that is set, and wakes the
  // client.
  void Start(Queries queries, Manner manner, AnswersFn done = nullptr);
  void OnPush(PushFn on_push) { on_push_ = std::move(on_push); }
  // Passes the bytes of each reply after the greeting to `on_frame`, which must not destroy the
  // connection. An exchange then lasts until Finish, or until the connection ends.
  void OnFrame(std::function<void(std::string_view)> on_frame) { on_frame_ = std::move(on_frame); }
  // Ends the open exchange, and blocks until !busy().
  void Finish();
  // Hangs up now, if an exchange is open.
  void HangUp(Hangup how);
  // Closes the connection, and ends the open exchange.
  void Close() { End("the client closes the connection", /*by_node=*/false); }

  bool busy() const { return open_ != nullptr; }
  bool closed() const { return state_ == State::kClosed; }
  NodeId node() const { return node_; }
  Greeting greeting() const { return greeting_; }

 private:
  enum class State : uint8_t { kNew, kGreeting, kReady, kClosed };
  struct Open {
    Queries queries;
    Manner manner;
    AnswersFn done;
    Instant began;
    std::string bytes;
    std::vector<size_t> ends;  // the offset in `bytes` after each query
    size_t written = 0;
    Answers answers;
    bool is_deaf = false;  // True while Manner::read_after lasts.
    bool has_failure = false;
    bool is_half_closed = false;
    bool has_ended = false;
    TimerId deadline, write_timer, read_timer;
  };

  EventLoop& loop() const;
  bool is_waiting() const { return open_ != nullptr && !open_->has_ended; }
  void Trace(const std::string& what) const;
  void OnConnected(absl::StatusOr<std::unique_ptr<Stream>> stream);
  void Greet();
  void Write();
  void Read();
  void Parse();
  void CheckOutcome(const model::Reply& reply) const;
  void Take(model::Reply reply);
  void End(const std::string& why, bool by_node);
  void Complete();
  void CancelTimers();

  SharedState* const shared_;
  RespClient* const client_;
  const NodeId node_;
  const Greeting greeting_;
  State state_ = State::kNew;
  std::array<char, 16 << 10> buffer_;
  std::unique_ptr<Pending> connecting_;
  std::unique_ptr<Stream> stream_;
  bool is_reading_ = false;
  std::string unparsed_;
  net::ReplyParser parser_{/*line_bytes_max=*/16 << 20};
  std::unique_ptr<Open> open_;
  Answers answers_;  // the answers of the last exchange that has ended
  PushFn on_push_;
  std::function<void(std::string_view)> on_frame_;
  std::string frame_;  // the parsed part of the next reply, if `on_frame_` is set
};

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_RESP_CONNECTION_H_
