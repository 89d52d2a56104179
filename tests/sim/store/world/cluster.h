// Scripted clusters: verbs of the world, and requests that run until they are answered.
#ifndef PAXOSSTORE_TESTS_SIM_STORE_WORLD_CLUSTER_H_
#define PAXOSSTORE_TESTS_SIM_STORE_WORLD_CLUSTER_H_

#include <gtest/gtest.h>

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/replica/context/shard_options.h"
#include "tests/sim/store/history/history_builder.h"
#include "tests/sim/store/world/scripted_world.h"

namespace paxosstore::sim {

inline const NodeId n1(1), n2(2), n3(3), n4(4), n5(5), n6(6), n7(7);

class Cluster : public ScriptedWorld {
 public:
  explicit Cluster(uint32_t nodes = 3, uint64_t seed = 1, bool repair = false)
      : Cluster(Options(nodes, repair), seed) {}
  Cluster(WorldOptions options, uint64_t seed) : ScriptedWorld(seed, std::move(options)) {
    StartAll();
    EXPECT_TRUE(RunUntil([this] { return AllServe(); }, Seconds(1)));
  }
  ~Cluster() {
    if (may_fail_) return;
    EXPECT_FALSE(judge().failed()) << judge().failure()->what;
  }
  static WorldOptions Options(uint32_t nodes, bool repair) {
    WorldOptions options;
    options.nodes = nodes;
    options.store.repair = repair;
    options.store.segment_bytes = 64 << 10;
    options.shard->object_bytes_max = 32 << 10;
    options.objects = {"k"};
    options.engines_differ = true;
    return options;
  }
  // What the oracles say of this one is asked for, or of no interest.
  void MayFail() { may_fail_ = true; }

  // Submits and runs until the answer. Nothing if it never comes.
  std::optional<Result> Do(NodeId node, const std::string& line, RequestId id = {}) {
    if (id.sequence != 0 && !history().Find(id.client, id.sequence).has_value()) {
      history().Start(0, id.client, id.sequence, {MakeCommand(line)}, now());
    }
    const Answer answer = Begin(node, line, id);
    RunUntil([&] { return answer->has_value(); }, Seconds(10));
    return *answer;
  }
  // Submits; the answer is there once it has come.
  using Answer = std::shared_ptr<std::optional<Result>>;
  Answer Begin(NodeId node, const std::string& line, RequestId id = {}) {
    auto answer = std::make_shared<std::optional<Result>>();
    Send(node, line, id, [answer](Result result) { *answer = std::move(result); });
    return answer;
  }
  // The same line `count` times, all submitted at once; the answers in the order of submission.
  std::vector<Result> DoAtOnce(NodeId node, const std::string& line, size_t count) {
    auto answers = std::make_shared<std::vector<Result>>();
    for (size_t i = 0; i < count; ++i) {
      Send(node, line, {}, [answers](Result result) { answers->push_back(std::move(result)); });
    }
    RunUntil([&] { return answers->size() == count; }, Seconds(10));
    return *answers;
  }
  // Some writes to `k`, the last of them `value` and a 4, and a moment without any: all logs are
  // sealed.
  void WriteSome(const std::string& value) {
    for (int i = 0; i < 5; ++i) {
      ASSERT_EQ(Ask(n1, "SET k " + value + std::to_string(i)), "OK");
    }
    RunFor(Milliseconds(300));
  }
  // The answer as text; the outcome if it is not OK.
  std::string Ask(NodeId node, const std::string& line, RequestId id = {}) {
    const std::optional<Result> result = Do(node, line, id);
    if (!result.has_value()) return "no answer";
    if (result->outcome != Outcome::kOk) return std::string(ToString(result->outcome));
    return ToString(result->replies[0]);
  }
  bool Converges(Duration limit = Seconds(20)) {
    for (Duration waited; waited <= limit; waited = waited + Milliseconds(100)) {
      if (!FindDivergence().has_value()) return true;
      if (!RunFor(Milliseconds(100))) return false;
    }
    return false;
  }
  void CrashAll() {
    for (const NodeId node : nodes()) Crash(node);
  }
  void AwaitServing(NodeId node) {
    ASSERT_TRUE(RunUntil([&] { return serving(node); }, Seconds(1)));
  }

 private:
  bool may_fail_ = false;

  void Send(NodeId node, const std::string& line, RequestId id, ResultFn done) {
    Request request;
    request.commands.push_back(MakeCommand(line));
    request.object = std::string(ObjectOfKey(request.commands[0].Keys()[0]));
    request.id = id;
    ReplicaHost& host = HostOf(node, request.object);
    host.Submit(std::move(request), std::move(done));
  }
  // ... and, where nodes mend themselves, know that the cluster is a new one.
  bool AllServe() {
    for (const NodeId node : placement().nodes()) {
      if (!serving(node) || !HostOf(node, "k").generations().announced) return false;
    }
    return true;
  }
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TESTS_SIM_STORE_WORLD_CLUSTER_H_
