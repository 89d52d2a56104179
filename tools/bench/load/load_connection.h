// One client: a non-blocking socket, a dialect, and at most one batch of requests in progress. If
// the server closes the connection, the batch counts as failed and the client connects to the next
// endpoint.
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

  // Starts with endpoint number `first` of `endpoints`, which must outlive this. `epoll` reports
  // the socket with `this`.
  LoadConnection(int epoll, const std::vector<sockaddr_in>& endpoints, size_t first,
                 MakeDialect make_dialect, LatencyRecorder& recorder);
  ~LoadConnection();
  LoadConnection(const LoadConnection&) = delete;
  LoadConnection& operator=(const LoadConnection&) = delete;

  // Connects to the next endpoint when it is time. Does nothing while there is a connection.
  void Dial(Nanos now);
  // Whether the client can accept a batch.
  bool idle() const { return state_ == State::kUp && outstanding_ == 0; }
  bool down() const { return state_ == State::kDown; }
  // Whether there was ever a connection.
  bool was_up() const { return was_up_; }
  const std::string& last_trouble() const { return last_trouble_; }
  uint64_t outstanding() const { return outstanding_; }
  Nanos batch_start() const { return batch_start_; }
  uint64_t times_lost() const { return times_lost_; }
  // For the driver: this client is in its list of idle clients.
  bool listed() const { return listed_; }
  void set_listed(bool listed) { listed_ = listed; }

  // REQUIRES: idle(). Latencies of the batch count from `start`.
  void Send(std::span<const LoadRequest> batch, Nanos start);
  // Handles the events of epoll. `scratch` is for received bytes.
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
