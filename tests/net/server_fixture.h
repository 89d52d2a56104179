// A RESP front end on loopback over a store in memory whose answers a test can hold back.
#ifndef PAXOSSTORE_TESTS_NET_SERVER_FIXTURE_H_
#define PAXOSSTORE_TESTS_NET_SERVER_FIXTURE_H_

#include <gtest/gtest.h>
#include <spdlog/logger.h>
#include <spdlog/sinks/ostream_sink.h>

#include <atomic>
#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <deque>
#include <map>
#include <memory>
#include <set>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "core/base/place.h"
#include "core/model/whole_state.h"
#include "core/replica/context/shard_stats.h"
#include "net/asio/asio_executor.h"
#include "net/server/backend_snapshot.h"
#include "net/server/server.h"
#include "net/system/real_system.h"
#include "tests/net/loop_fixture.h"

namespace paxosstore::net {

// Evaluates at once, answers in a later turn of the loop or when told to.
class MemoryBackend : public Backend {
 public:
  explicit MemoryBackend(Executor* executor) : executor_(executor) {}

  void Submit(Request&& request, ResultFn&& done) override {
    objects.push_back(request.object);
    clients.push_back(request.id.client.value());
    tokens.push_back(request.id.token);
    Result result;
    result.outcome = outcome;
    result.reason = "because";
    if (others_write) states_["z" + std::to_string(1'000'000 + objects.size())].head.keys["z"];
    if (outcome == Outcome::kOk) {
      model::WholeState& state = states_[request.object];
      state.head.stamp_ms = now_ms;
      const bool unchanged = std::ranges::all_of(request.unchanged, [&](const SeenKey& seen) {
        return ContentOf(state.head, state.elements, seen.key) == seen.content;
      });
      for (const model::Command& command : request.commands) {
        if (unchanged) result.replies.push_back(Evaluate(command, state).reply);
      }
    }
    Answer([done = std::move(done), result = std::move(result)]() mutable {
      std::move(done)(std::move(result));
    });
  }
  void Recover(std::optional<std::string> object, RecoverFn done) override {
    const bool some = object.has_value() ? recovering.erase(*object) > 0 : !recovering.empty();
    if (!object.has_value()) recovering.clear();
    Answer([done = std::move(done), some]() mutable { std::move(done)(some); });
  }
  // tests/integration/members_test.py changes members.
  void Memberships(MembershipsFn done) override {
    Answer([done = std::move(done)]() mutable { std::move(done)(std::vector<Membership>(1)); });
  }
  void TakeStep(uint32_t, StepFn, absl::AnyInvocable<void(model::Reply) &&> done) override {
    Answer([done = std::move(done)]() mutable {
      std::move(done)(model::Reply::Error("TRYAGAIN not here"));
    });
  }
  void Snapshot(SnapshotFn done) override {
    BackendSnapshot snapshot;
    snapshot.shards = stats;
    for (const auto& [object, state] : states_) snapshot.live_keys += state.head.keys.size();
    Answer([done = std::move(done), snapshot]() mutable { std::move(done)(snapshot); });
  }
  void Token(TokenFn done) override {
    Answer([done = std::move(done)]() mutable { std::move(done)(1234); });
  }
  void CountKeys(std::vector<std::string>, CountFn done) override {
    Snapshot([done = std::move(done)](const BackendSnapshot& snapshot) mutable {
      std::move(done)(snapshot.live_keys);
    });
  }
  ObjectPage PageByName(const std::string& after, uint32_t limit) const {
    ObjectPage page;
    auto it = after.empty() ? states_.begin() : states_.upper_bound(after);
    for (; it != states_.end() && page.objects.size() < limit; ++it) {
      page.objects.push_back(it->first);
    }
    page.finished = it == states_.end();
    if (!page.objects.empty()) page.upto = page.objects.back();
    return page;
  }
  ObjectPage PageByPlace(FromPlace from, uint32_t limit) const {
    std::map<uint32_t, std::vector<std::string>> places;
    for (const auto& [name, state] : states_) places[PlaceOfObject(name)].push_back(name);
    ObjectPage page;
    auto it = places.lower_bound(from.place);
    for (; it != places.end() && page.objects.size() < limit; ++it)
      page.objects.insert(page.objects.end(), it->second.begin(), it->second.end());
    page.finished = it == places.end();
    page.next_place = page.finished ? kObjectPlaces : it->first;
    return page;
  }
  void ListObjects(uint32_t shard, ListFrom from, uint32_t limit, ObjectPageFn done) override {
    EXPECT_EQ(shard, 0u);
    const auto* after = std::get_if<std::string>(&from);
    ObjectPage page = after != nullptr ? PageByName(*after, limit)
                                       : PageByPlace(std::get<FromPlace>(from), limit);
    page.live_keys = states_.size();
    if (outcome != Outcome::kOk || lists_refused) page = ObjectPage::Refused("because");
    Answer([done = std::move(done), page = std::move(page)]() mutable {
      std::move(done)(std::move(page));
    });
  }
  uint32_t shards() const override { return 1; }
  uint32_t queue_max() const override { return queued_max; }
  // Nobody waits here: see tests/core/replica/requests/waiting_test.cc.
  void StopWaiting(const std::string&, uint64_t waiter, bool) override { stopped.insert(waiter); }
  bool QuorumReachable(std::string_view) const override { return quorum; }
  bool QuorumReachable() const override { return quorum; }

  // Answers the held one at `index` in the order of submission.
  void Release(size_t index) {
    executor_->Post(std::move(held[index]));
    held.erase(held.begin() + static_cast<long>(index));
  }

  Outcome outcome = Outcome::kOk;
  int64_t now_ms = 0;  // the time at which commands are evaluated
  uint32_t queued_max = 4096;
  bool quorum = true;
  bool lists_refused = false;
  bool others_write = false;  // with each request comes a new object, behind all others
  bool hold = false;
  std::deque<Work> held;
  std::vector<std::string> objects;  // of all requests so far
  std::vector<uint64_t> clients;     // and who sent them: CLIENT ONCE
  std::vector<uint64_t> tokens;      // and their tokens
  std::set<std::string> recovering;
  std::set<uint64_t> stopped;
  ShardStats stats;

 private:
  void Answer(Work work) {
    if (hold) {
      held.push_back(std::move(work));
    } else {
      executor_->Post(std::move(work));
    }
  }

  Executor* executor_;
  std::map<std::string, model::WholeState> states_;
};

class ServerTest : public testing::Test {
 protected:
  using Tcp = boost::asio::ip::tcp;

  // A raw connection; what arrives is kept.
  struct Wire {
    explicit Wire(AsioExecutor* loop, uint16_t port) : socket(loop->context()) {
      socket.connect({boost::asio::ip::address_v4::loopback(), port});
      Read();
    }
    void Read() {
      socket.async_read_some(boost::asio::buffer(chunk),
                             [this](boost::system::error_code error, size_t n) {
                               got.append(chunk.data(), n);
                               closed = bool(error);
                               if (!closed) Read();
                             });
    }
    void Send(const std::string& bytes) { boost::asio::write(socket, boost::asio::buffer(bytes)); }
    Tcp::socket socket;
    std::array<char, 65536> chunk;
    std::string got;
    bool closed = false;
  };

  ServerTest() : backend_(&loop_) {}

  // Called by the first Connect; a test may do it earlier to set options.
  void StartServer(ServerOptions options = {}, bool with_metrics = false) {
    NodeFacts facts;
    facts.self = NodeId(1);
    facts.placement = &placement_;
    for (uint16_t i = 1; i <= placement_.nodes().size(); ++i)
      facts.all.push_back({NodeId(i), "h" + std::to_string(i), i});
    facts.version = "0";
    facts.reads_declarations = &reads_declarations_;
    auto log = std::make_shared<spdlog::logger>(
        "test", std::make_shared<spdlog::sinks::ostream_sink_st>(lines_));
    server_ =
        std::make_unique<Server>(&RealSystem(), std::vector{server_loop_}, log, options, facts);
    ASSERT_TRUE(server_->Listen("127.0.0.1", 0).ok());
    ASSERT_TRUE(!with_metrics || server_->ListenForMetrics("127.0.0.1", 0).ok());
    server_->Start({&backend_}, Incarnation(1));
  }
  std::unique_ptr<Wire> Connect() {
    if (server_ == nullptr) StartServer();
    return std::make_unique<Wire>(&loop_, server_->port());
  }
  // Sends inline commands, and waits for exactly `reply`.
  testing::AssertionResult Says(Wire& wire, const std::string& commands, const std::string& reply) {
    wire.got.clear();
    wire.Send(commands);
    RunUntil(loop_, [&] { return wire.got.size() >= reply.size(); });
    Settle();
    if (wire.got == reply) return testing::AssertionSuccess();
    return testing::AssertionFailure() << "got " << testing::PrintToString(wire.got);
  }
  // Lets everything happen that is ready to.
  void Settle() {
    int turns = 0;
    RunUntil(loop_, [&] { return ++turns > 3; });
  }

  AsioExecutor loop_;
  EventLoop* server_loop_ = &loop_;
  Clock& clock_ = RealSystem().clock();
  MemoryBackend backend_;
  std::ostringstream lines_;
  Placement placement_{{NodeId(1), NodeId(2), NodeId(3)}, 1};
  std::atomic<bool> reads_declarations_ = false;
  std::unique_ptr<Server> server_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_TESTS_NET_SERVER_FIXTURE_H_
