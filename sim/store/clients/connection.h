// A client's connection to one node. It carries one exchange at a time, and checks that each
// request gets one reply of the right shape.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_CONNECTION_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_CONNECTION_H_

#include <array>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "net/resp/reply_parser.h"
#include "sim/store/clients/exchange.h"
#include "sim/store/clients/shared_state.h"

namespace paxosstore::sim::resp {

// What a connection sends before its first exchange. kResp2 and kResp3 log in if that is needed.
enum class Greeting : uint8_t { kNone, kResp2, kResp3 };

class Connection {
 public:
  // Returns true if `reply` is a pushed message, and not the reply to a request. It must not
  // destroy the connection.
  using PushFn = std::function<bool(const model::Reply& reply)>;

  // Creates a connection of the client number `client`. The first exchange opens it.
  Connection(SharedState* shared, uint32_t client, NodeId node, Greeting greeting);
  // Closes the connection. The callback of an open exchange does not run.
  ~Connection();
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  // Sends `queries`, and calls `done` with one answer for each, never inside this call. `done` may
  // destroy the connection. On a closed connection all queries are not done. REQUIRES: `queries` is
  // not empty, and the callback of the previous exchange has begun.
  void Exchange(Queries queries, Manner manner, AnswersFn done);
  void OnPush(PushFn on_push) { on_push_ = std::move(on_push); }
  // Closes the connection, and ends the open exchange.
  void Close() { End("the client closes the connection", /*by_node=*/false); }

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

  EventLoop& loop() const { return *shared_->context.loop; }
  bool is_waiting() const { return open_ != nullptr && !open_->has_ended; }
  void Trace(const std::string& what) const;
  void OnConnected(absl::StatusOr<std::unique_ptr<Stream>> stream);
  void Greet();
  void Write();
  void HangUp();
  void Read();
  void Parse();
  void Take(model::Reply reply);
  void End(const std::string& why, bool by_node);
  void Complete();
  void CancelTimers();

  SharedState* const shared_;
  const uint32_t client_;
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
  PushFn on_push_;
};

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_CONNECTION_H_
