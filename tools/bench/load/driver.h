// Creates the load: one thread, one epoll loop, all clients.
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

  // Connects, writes all keys, warms up, and measures. Fails if a client could never connect, or
  // after an error while writing the keys. Errors during the measurement are counted.
  absl::Status Run();

  const LatencyRecorder& recorder() const { return recorder_; }
  uint64_t times_lost() const;
  // Seconds of processor time that this process used while it measured.
  double cpu_seconds() const { return cpu_seconds_; }

 private:
  // Puts the next batch into batch_ and its start time into `start`. False if none is due.
  using Source = absl::FunctionRef<bool(Nanos now, Nanos& start)>;

  absl::Status Connect();
  absl::Status Fill();
  void Measure(Source source);
  bool NextBatch(Nanos now, Nanos& start);
  bool NextDue(Nanos now, Nanos& start);

  // Gives work to the clients and handles their events until `done`.
  void Serve(Source source, absl::FunctionRef<bool(Nanos now)> done);
  // Gives idle clients the batches of the source.
  void Feed(Source source, Nanos now);
  void FeedNext(Source source, Nanos now);
  // Waits a short time for answers and handles them.
  void Poll(Source source);
  Nanos PollTimeout(Nanos now) const;
  LoadConnection* DialAll(Nanos now);
  // Counts requests that have been unanswered for a long time as errors. Without them the server
  // would look better than it is.
  void CountUnanswered(Nanos now);

  const LoadOptions options_;
  Values values_;
  Workload workload_;
  LatencyRecorder recorder_;
  int epoll_;
  std::vector<sockaddr_in> endpoints_;
  std::vector<std::unique_ptr<LoadConnection>> clients_;
  std::deque<LoadConnection*> idle_;
  size_t last_fed_ = 0;  // with --in-turn
  std::vector<LoadRequest> batch_;
  std::vector<char> scratch_;
  Nanos due_ = 0;  // the time of the next request, at a fixed rate
  double cpu_seconds_ = 0;
};

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_LOAD_DRIVER_H_
