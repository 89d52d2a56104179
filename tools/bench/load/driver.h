// The main loop of the load generator. It runs all client connections on one thread, with epoll.
#ifndef PAXOSSTORE_TOOLS_BENCH_LOAD_DRIVER_H_
#define PAXOSSTORE_TOOLS_BENCH_LOAD_DRIVER_H_

#include <deque>
#include <memory>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "tools/bench/load/latency_recorder.h"
#include "tools/bench/load/load_connection.h"
#include "tools/bench/load/options.h"
#include "tools/bench/load/workload.h"

namespace paxosstore::bench {

class Driver {
 public:
  explicit Driver(const LoadOptions& options);
  ~Driver();
  Driver(const Driver&) = delete;
  Driver& operator=(const Driver&) = delete;

  // Connects, writes the keys that will be read, warms up, and measures. Fails if a client could
  // never connect, or if writing the keys fails. Errors during the measurement are only counted.
  absl::Status Run();

  const LatencyRecorder& recorder() const { return recorder_; }
  // Returns how many established connections were lost, summed over all clients.
  uint64_t times_lost() const;
  // Returns the seconds of processor time that this process used during the measurement.
  double cpu_seconds() const { return cpu_seconds_; }

 private:
  // A function that supplies requests. It puts the next batch into batch_ and the time from which
  // its latency counts into `start`. It returns false if no batch is due.
  using Source = absl::FunctionRef<bool(Nanos now, Nanos& start)>;

  absl::Status Connect();
  absl::Status Fill();
  void Measure(Source source);
  bool NextBatch(Nanos now, Nanos& start);
  bool NextDue(Nanos now, Nanos& start);

  // Sends the batches of `source` and handles the answers until `done` returns true.
  void Serve(Source source, absl::FunctionRef<bool(Nanos now)> done);
  // Sends batches from `source` on idle clients, until no client is idle or no batch is due.
  void Feed(Source source, Nanos now);
  void FeedNext(Source source, Nanos now);
  // Waits briefly for answers and handles them. Clients that become idle get batches from `source`.
  void Poll(Source source);
  Nanos PollTimeout(Nanos now) const;
  LoadConnection* DialAll(Nanos now);
  // Counts requests that have been unanswered for over a second as errors. Otherwise a server that
  // hangs would look better than it is.
  void CountUnanswered(Nanos now);

  const LoadOptions options_;
  Values values_;
  Workload workload_;
  LatencyRecorder recorder_;
  int epoll_;
  std::vector<sockaddr_in> endpoints_;
  std::vector<std::unique_ptr<LoadConnection>> clients_;
  std::deque<LoadConnection*> idle_;
  size_t last_fed_ = 0;  // With --in-turn, the index of the client that had the last turn.
  std::vector<LoadRequest> batch_;
  std::vector<char> scratch_;
  Nanos due_ = 0;  // With --rate, the time at which the next batch is due.
  double cpu_seconds_ = 0;
};

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_LOAD_DRIVER_H_
