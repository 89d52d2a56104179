// A stateful model of one string. A client that retries each command until it has an answer must
// see exactly the model's answers, whichever nodes it asks and whichever faults happen.
#include <gtest/gtest.h>
#include <paxsim/injector.h>
#include <paxsim/properties.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>
#include <rapidcheck/state.h>

#include <cstdint>
#include <optional>
#include <ostream>
#include <string>
#include <utility>

#include "tests/sim/store/properties/generators.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

// A cluster and its only client.
class ModelledCluster {
 public:
  explicit ModelledCluster(uint64_t seed) : cluster_(kPropertyNodes, seed) { cluster_.MayFail(); }

  void Inject(const Fault& fault) { injector_.Begin(fault); }
  void RunFor(Duration length) {
    cluster_.RunFor(length);
    CheckOracles();
  }

  // Sends `line` to one node after another, from `first` on, and returns the answer. All attempts
  // of a write have the same request id, so it must take effect once.
  std::string AskUntilAnswered(uint32_t first, const std::string& line, bool writes) {
    const RequestId id = writes ? RequestId{ClientId(1), ++sequence_, EntryId(0)} : RequestId{};
    const Instant deadline = cluster_.now() + Seconds(60);
    for (uint32_t attempt = 0; cluster_.now() < deadline; ++attempt) {
      const NodeId node((first - 1 + attempt) % kPropertyNodes + 1);
      if (cluster_.serving(node) && !cluster_.paused(node)) {
        const std::optional<Result> result = cluster_.Do(node, line, id);
        CheckOracles();
        if (result.has_value() && result->outcome == Outcome::kOk)
          return ToString(result->replies.at(0));
      }
      RunFor(Milliseconds(10));
    }
    return "no answer within a minute";
  }

  // Ends all faults, and checks that the replicas become equal.
  void Finish() {
    injector_.Heal();
    const bool converges = cluster_.Converges();
    CheckOracles();
    RC_ASSERT(converges);
  }

 private:
  void CheckOracles() {
    const std::optional<Failure>& failure = cluster_.judge().failure();
    if (failure.has_value()) RC_FAIL(failure->oracle + ": " + failure->what);
  }

  Cluster cluster_;
  Injector injector_{&cluster_, {}};
  uint32_t sequence_ = 0;
};

struct StringModel {
  std::optional<std::string> value;  // nullopt while the key does not exist
};

struct StringCommand : rc::state::Command<StringModel, ModelledCluster> {
  enum Verb { kGet, kSet, kAppend, kDelete, kVerbs };

  std::string Line() const {
    const std::string lines[] = {"GET k", "SET k " + text, "APPEND k " + text, "DEL k"};
    return lines[verb];
  }
  // Applies the command to `state`, and returns the answer that the store must give.
  std::string Predict(StringModel& state) const {
    switch (verb) {
      case kGet:
        return state.value.has_value() ? '"' + *state.value + '"' : "(nil)";
      case kSet:
        state.value = text;
        return "OK";
      case kAppend:
        state.value = state.value.value_or("") + text;
        return "(integer) " + std::to_string(state.value->size());
      default:
        return std::exchange(state.value, std::nullopt) ? "(integer) 1" : "(integer) 0";
    }
  }

  void apply(StringModel& state) const override { Predict(state); }
  void run(const StringModel& before, ModelledCluster& cluster) const override {
    StringModel state = before;
    const std::string expected = Predict(state);
    const std::string answer = cluster.AskUntilAnswered(node, Line(), verb != kGet);
    RC_ASSERT(answer == expected);
  }
  void show(std::ostream& out) const override { out << Line() << " at n" << node; }

  const int verb = *AnyBetween<int>(0, kVerbs);
  const uint32_t node = *AnyBetween<uint32_t>(1, kPropertyNodes + 1);
  const std::string text = std::to_string(*AnyBetween(0, 100));
};

RC_GTEST_PROP(StoreProperty, OneClientSeesASingleString, ()) {
  ModelledCluster cluster(*AnySeed());
  rc::state::check(
      StringModel(), cluster,
      WithFaults(rc::state::gen::execOneOfWithArgs<StringCommand>(), ToleratedFaults()));
  cluster.Finish();
}

}  // namespace
}  // namespace paxosstore::sim
