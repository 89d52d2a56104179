// An event loop with virtual time, on which three nodes answer each request with what a test says.
#ifndef PAXOSSTORE_TESTS_SIM_STORE_CLIENTS_FAKE_CLUSTER_H_
#define PAXOSSTORE_TESTS_SIM_STORE_CLIENTS_FAKE_CLUSTER_H_

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/runtime/system.h"
#include "net/resp/request_parser.h"
#include "sim/store/clients/cluster_facts.h"
#include "sim/store/clients/workload/commands/forms.h"

namespace paxosstore::sim::resp {

// Returns the bytes with which a node answers the request `words`.
using FakeNode = std::function<std::string(const std::vector<std::string>& words)>;

class FakeStream : public Stream {
 public:
  FakeStream(Executor* loop, const FakeNode* node) : loop_(loop), node_(node) {}
  ~FakeStream() override { loop_->Cancel(timer_); }

  void Read(std::span<char> buffer, ReadDone done) override {
    buffer_ = buffer;
    done_ = std::move(done);
    Deliver();
  }
  absl::StatusOr<size_t> TryWrite(std::string_view bytes) override {
    in_ += bytes;
    std::string_view rest = in_;
    while (parser_.Next(rest, words_) == net::ParseStatus::kDone) out_ += (*node_)(words_);
    in_.erase(0, in_.size() - rest.size());
    Deliver();
    return bytes.size();
  }
  void WaitWritable(WaitDone) override {}
  void ShutdownWrite() override {}
  void Reset() override {}
  void LimitUnsent(size_t) override {}
  size_t unread_bytes() const override { return out_.size(); }
  size_t unacknowledged_bytes() const override { return 0; }
  bool broken() const override { return false; }
  const Endpoint& local() const override { return endpoint_; }
  const Endpoint& remote() const override { return endpoint_; }

 private:
  void Deliver() {
    if (done_ == nullptr || out_.empty()) return;
    const size_t bytes = out_.copy(buffer_.data(), buffer_.size());
    out_.erase(0, bytes);
    timer_ = loop_->After(Milliseconds(1), [done = std::exchange(done_, nullptr), bytes]() mutable {
      std::move(done)(bytes);
    });
  }

  Executor* const loop_;
  const FakeNode* const node_;
  Endpoint endpoint_;
  net::RequestParser parser_;
  std::vector<std::string> words_;
  std::string in_, out_;
  std::span<char> buffer_;
  ReadDone done_;
  TimerId timer_;
};

class FakeLoop : public EventLoop, public Streams {
 public:
  explicit FakeLoop(FakeNode node) : node_(std::move(node)) {}

  void Post(Work work) override { After({}, std::move(work)); }
  TimerId After(Duration delay, Work work) override {
    timers_.emplace(std::pair(now_ + std::max(delay, Duration()), TimerId(++last_id_)),
                    std::move(work));
    return TimerId(last_id_);
  }
  void Cancel(TimerId timer) override {
    // The work is destroyed after the map has changed, because it may cancel other timers.
    const auto found =
        std::ranges::find(timers_, timer, [](const auto& one) { return one.first.second; });
    if (found != timers_.end()) timers_.extract(found);
  }
  // Runs until no work is left.
  void Run() override {
    while (!timers_.empty()) {
      auto next = timers_.extract(timers_.begin());
      now_ = next.key().first;
      std::move(next.mapped())();
    }
  }
  void Stop() override {}
  Streams& streams() override { return *this; }

  absl::StatusOr<std::unique_ptr<Listener>> Listen(const std::string&, uint16_t) override {
    return absl::UnavailableError("the fake loop only connects");
  }
  // The connection cannot be cancelled, but it is made before any time passes.
  std::unique_ptr<Pending> Connect(const Endpoint&, StreamDone done) override {
    Post([this, done = std::move(done)]() mutable {
      std::move(done)(std::unique_ptr<Stream>(std::make_unique<FakeStream>(this, &node_)));
    });
    return nullptr;
  }
  std::unique_ptr<Pending> LookUp(const std::string&, LookUpDone) override { return nullptr; }
  std::unique_ptr<Stream> Adopt(std::unique_ptr<Stream> stream) override { return stream; }

  Instant now() const { return now_; }

 private:
  const FakeNode node_;
  Instant now_;
  uint64_t last_id_ = 0;
  std::map<std::pair<Instant, TimerId>, Work> timers_;
};

struct FakeFacts : ClusterFacts {
  explicit FakeFacts(const FakeLoop* of) : loop(of) {}

  Instant Now() const override { return loop->now(); }
  const std::vector<NodeId>& Nodes() const override { return nodes; }
  Endpoint AddressOf(NodeId node) const override { return {"10.0.0." + ToString(node), 6379}; }
  const ServerSettings& settings() const override { return server; }
  bool IsSettledMember(NodeId) const override { return true; }
  bool FaultFreeSince(Instant) const override { return is_fault_free; }
  bool QuietSince(Instant) const override { return is_quiet; }
  std::optional<Duration> ClockErrorMax() const override { return std::nullopt; }
  WallTime WallAt(Instant time) const override { return {time.ns / 1'000'000}; }

  const FakeLoop* loop;
  std::vector<NodeId> nodes = {NodeId(1), NodeId(2), NodeId(3)};
  ServerSettings server;
  bool is_fault_free = true, is_quiet = false;
};

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_TESTS_SIM_STORE_CLIENTS_FAKE_CLUSTER_H_
