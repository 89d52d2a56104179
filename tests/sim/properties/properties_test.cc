// Both kinds of property find the bugs of a small register and shrink them. The examples of the
// guide show that they pass for a correct one.
#include <gmock/gmock.h>
#include <paxsim/rapidcheck.h>

#include <algorithm>
#include <csignal>
#include <sstream>
#include <string>
#include <vector>

namespace paxsim {
namespace {

using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;
using testing::StartsWith;

constexpr NodeId kServer(1);

struct Counterexample {
  std::string failure;                           // empty if the property holds
  std::vector<std::vector<std::string>> inputs;  // the printed lines of each generated input
};

Counterexample Falsify(const std::function<void()>& property, uint64_t seed = 1) {
  const rc::detail::TestResult result = rc::detail::checkTestable(
      [&] { property(); }, rc::detail::TestMetadata(), rc::detail::TestParams{.seed = seed});
  EXPECT_FALSE(result.is<rc::detail::GaveUpResult>());
  if (!result.is<rc::detail::FailureResult>()) return {};
  const auto& failure = result.get<rc::detail::FailureResult>();
  Counterexample found{failure.description, {}};
  for (const auto& [name, text] : failure.counterExample) {
    std::istringstream lines(text);
    found.inputs.emplace_back();
    for (std::string line; std::getline(lines, line);) found.inputs.back().push_back(line);
  }
  return found;
}

// This register keeps its value only in memory.
void ForgetfulServer(Node& node) {
  node.Serve<Register::Op>(
      [&state = node.Make<Register>()](const Register::Op& op) { return state.Apply(op); });
}

rc::Gen<Register::Op> AnyOp() { return rc::gen::construct<Register::Op>(AnyBetween(0, 4)); }

struct CheckedAccess : ClientCommand<Register> {
  Register::Op op = *AnyOp();

  void apply(Register& model) const override { model.Apply(op); }
  void Perform(const Register& model, Client& client) const override {
    std::optional<int> answer;
    while (!answer.has_value()) answer = client.Call<int>(kServer, op);
    RC_ASSERT(*answer == Register(model).Apply(op));
  }
  void show(std::ostream& out) const override { out << Show(op); }
};

Counterexample FalsifyModel(FaultKind kind, const SimBody& describe, uint64_t seed = 1) {
  const auto commands = rc::state::gen::execOneOfWithArgs<CheckedAccess>();
  return Falsify(
      [&] {
        CheckCommands(Register(), WithFaults(commands, {.kinds = {kind}, .nodes = 1}), describe);
      },
      seed);
}

std::string FailureOfRun(const SimBody& body, const FaultPlan& plan = {}) {
  return Falsify([&] {
           CheckRun(1, plan, [&](Sim& sim) {
             sim.Nodes(1, ForgetfulServer);
             body(sim);
             sim.Run();
           });
         })
      .failure;
}

TEST(ScriptProperty, ALostWriteShrinksToOneCrashAndTwoOperations) {
  const auto property = [] {
    const uint64_t seed = *AnySeed();
    const FaultPlan plan = *AnyFaultPlan({.kinds = {faults::kPause, faults::kCrash}, .nodes = 1});
    const auto script = *AnyScript(AnyOp());
    CheckRun(seed, plan, [&](Sim& sim) {
      sim.Nodes(1, ForgetfulServer);
      auto& history = sim.Linearizable<Register>();
      RunScript(sim, script, [&](Client& client, const Register::Op& op) {
        history.Record(client, op, [&] { return client.Call<int>(kServer, op); });
      });
      sim.Run();
    });
  };
  for (uint64_t seed = 1; seed <= 3; ++seed) {
    const Counterexample found = Falsify(property, seed);
    EXPECT_THAT(found.failure, HasSubstr("linearizab"));
    EXPECT_THAT(found.failure, HasSubstr("fault: crash n1")) << "the story is missing";
    EXPECT_THAT(found.inputs, ElementsAre(ElementsAre("1"), ElementsAre(HasSubstr("crash n1")),
                                          ElementsAre(EndsWith("write 1"), EndsWith("read"))));
  }
}

TEST(ScriptProperty, AnAssertionInAnOperationFailsIt) {
  const Counterexample found = Falsify([] {
    const auto script = *AnyScript(AnyOp());
    CheckRun(1, {}, [&](Sim& sim) {
      sim.Nodes(1, ForgetfulServer);
      RunScript(sim, script, [](Client&, const Register::Op& op) { RC_ASSERT(op.write < 2); });
      sim.Run();
    });
  });
  EXPECT_THAT(found.failure, HasSubstr("RC_ASSERT(op.write < 2)"));
  EXPECT_THAT(found.inputs, ElementsAre(ElementsAre("0.100000s c1 write 2")));
}

TEST(ScriptProperty, AnOperationThatNeverEndsFailsIt) {
  EXPECT_THAT(FailureOfRun([](Sim& sim) {
                RunScript(sim, Script<int>{{Instant(), 2, 0}},
                          [](Client& client, int) { client.WaitUntil([] { return false; }); });
              }),
              HasSubstr("operations end"));
}

TEST(StatefulProperty, ALostWriteShrinksToThreeCommands) {
  for (uint64_t seed = 1; seed <= 3; ++seed) {
    const Counterexample found = FalsifyModel(
        faults::kCrash, [](Sim& sim) { sim.Nodes(1, ForgetfulServer); }, seed);
    EXPECT_THAT(found.failure, HasSubstr("RC_ASSERT(*answer =="));
    EXPECT_THAT(found.inputs, ElementsAre(ElementsAre("1"),
                                          ElementsAre("write 1", StartsWith("crash n1"), "read")));
  }
}

TEST(StatefulProperty, ItHoldsUnderFaultsThatTheSystemTolerates) {
  EXPECT_EQ(FalsifyModel(faults::kPause, [](Sim& sim) { sim.Nodes(1, ForgetfulServer); }).failure,
            "");
}

TEST(StatefulProperty, ADeathFailsIt) {
  const Counterexample found = FalsifyModel(faults::kCrash, [](Sim& sim) {
    sim.Nodes(1, [](Node& node) {
      if (node.starts() > 1) std::raise(SIGSEGV);
      ForgetfulServer(node);
    });
  });
  EXPECT_THAT(found.failure, HasSubstr("SIGSEGV"));
  EXPECT_THAT(found.inputs, ElementsAre(testing::_, ElementsAre(StartsWith("crash n1"))));
}

TEST(StatefulProperty, AnOracleFailsIt) {
  const Counterexample found = FalsifyModel(faults::kPause, [](Sim& sim) {
    sim.Nodes(1, ForgetfulServer);
    sim.Always("the value is small", [&sim] {
      const Register* const state = sim.Find<Register>(kServer);
      return state == nullptr || state->value < 3;
    });
  });
  EXPECT_THAT(found.failure, HasSubstr("the value is small"));
  EXPECT_THAT(found.inputs, ElementsAre(testing::_, ElementsAre("write 3")));
}

TEST(CheckRun, AssertionsOfBothLibrariesFailTheProperty) {
  EXPECT_THAT(FailureOfRun([](Sim& sim) { RC_ASSERT(sim.seed() == 2u); }), HasSubstr("1 == 2"));
  EXPECT_THAT(FailureOfRun([](Sim& sim) { EXPECT_EQ(sim.seed(), 2u); }),
              HasSubstr("expectation at properties_test.cc"));
}

TEST(CheckRun, GeneratingOrDiscardingInsideTheRunIsAnError) {
  EXPECT_THAT(FailureOfRun([](Sim&) { *AnySeed(); }), HasSubstr("generate all inputs before"));
  EXPECT_THAT(FailureOfRun([](Sim&) { RC_DISCARD("no"); }), HasSubstr("cannot discard"));
}

TEST(CheckRun, ALateFaultStillHappens) {
  const Fault late{.at = Instant() + Seconds(20), .kind = faults::kPause, .node = kServer};
  const auto never_paused = [](Sim& sim) {
    sim.Always("never paused", [&sim] { return !sim.paused(kServer); });
  };
  EXPECT_THAT(FailureOfRun(never_paused, {late}), HasSubstr("never paused"));
}

}  // namespace
}  // namespace paxsim
