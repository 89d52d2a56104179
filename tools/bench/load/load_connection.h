// One client of the load generator: a non-blocking socket, a Dialect that encodes its protocol, and
// at most one batch of requests in progress. If the connection is lost, the unanswered requests
// count as failed and the client connects to the next endpoint.
#ifndef PAXOSSTORE_TOOLS_BENCH_LOAD_LOAD_CONNECTION_H_
#define PAXOSSTORE_TOOLS_BENCH_LOAD_LOAD_CONNECTION_H_

#include <netinet/in.h>

#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "tools/bench/load/dialect.h"
#include "tools/bench/load/latency_recorder.h"

namespace paxosstore::bench {

class LoadConnection {
 public:
  using MakeDialect = std::function<std::unique_ptr<Dialect>()>;

  // Creates a client that first connects to `endpoints[first]`. `endpoints` must outlive the
  // client. Its socket is registered with `epoll`, with `this` as the event data.
  LoadConnection(int epoll, const std::vector<sockaddr_in>& endpoints, size_t first,
                 MakeDialect make_dialect, LatencyRecorder& recorder);
  ~LoadConnection();
  LoadConnection(const LoadConnection&) = delete;
  LoadConnection& operator=(const LoadConnection&) = delete;

  // Starts to connect to the next endpoint, if the client is disconnected and its retry delay has
  // passed.
  void Dial(Nanos now);
  // Returns whether the client is connected and has no unanswered request, so it can send a batch.
  bool idle() const { return state_ == State::kUp && outstanding_ == 0; }
  bool down() const { return state_ == State::kDown; }
  // Returns whether the client has ever been connected.
  bool was_up() const { return was_up_; }
  const std::string& last_trouble() const { return last_trouble_; }
  uint64_t outstanding() const { return outstanding_; }
  Nanos batch_start() const { return batch_start_; }
  uint64_t times_lost() const { return times_lost_; }
  // Returns whether the Driver has this client in its list of idle clients. The Driver sets this.
  bool listed() const { return listed_; }
  void set_listed(bool listed) { listed_ = listed; }

  // Sends the requests of `batch`. Their latencies count from `start`. REQUIRES: idle().
  void Send(std::span<const LoadRequest> batch, Nanos start);
  // Handles the `events` that epoll reported for the socket. `scratch` is a receive buffer.
  void OnReady(uint32_t events, std::span<char> scratch);

 private:
  enum class State : uint8_t { kDown, kConnecting, kUp };

  void OnConnected();
  void Receive(std::span<char> scratch);
  void Flush();
  void Lose(const std::string& why);

  const int epoll_;
  const std::vector<sockaddr_in>& endpoints_;
  const MakeDialect make_dialect_;
  LatencyRecorder& recorder_;

  State state_ = State::kDown;
  int fd_ = -1;
  size_t next_endpoint_;
  Nanos dial_at_ = 0;
  bool was_up_ = false;
  bool listed_ = false;
  std::string last_trouble_;
  uint64_t times_lost_ = 0;

  std::unique_ptr<Dialect> dialect_;
  std::string out_;
  size_t out_sent_ = 0;
  uint64_t outstanding_ = 0;
  Nanos batch_start_ = 0;
};

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_LOAD_LOAD_CONNECTION_H_
