#include <gmock/gmock.h>
#include <paxsim/test.h>

#include "tests/sim/test/support.h"

namespace paxsim {
namespace {

PAXSIM_TEST(History, ADurableRegisterIsLinearizable, {.seeds = 50}) {
  DescribeRegister(sim, /*durable=*/true);
  sim.Run();
}

PAXSIM_TEST(History, AnAnswerBeforeTheSyncIsFound,
            {.seeds = 50, .expect_failure = "linearizability: no order"}) {
  DescribeRegister(sim, /*durable=*/false);
  sim.Run();
}

// Runs "write 1" with the given outcome, and then a read that returns `seen`.
std::string WriteAndRead(std::function<std::optional<int>(Client&)> outcome, int seen) {
  return FailureOf([=](Sim& sim) {
    sim.Nodes(1, [](Node&) {});
    auto& history = sim.Linearizable<Register>("key");
    sim.Do(sim.AddClient(), [&](Client& client) {
      history.Record(client, {1}, [&] { return outcome(client); });
      history.Record(client, {}, [&] { return seen; });
    });
    sim.Run();
  });
}

TEST(History, OnlyAnUnknownWriteMayOrMayNotTakeEffect) {
  const auto answered = [](Client&) { return 1; };
  const auto unknown = [](Client&) { return std::nullopt; };
  const auto refused = [](Client& client) { return client.Refused(); };
  EXPECT_EQ(WriteAndRead(answered, 1), "");
  EXPECT_THAT(
      WriteAndRead(answered, 0),
      testing::AllOf(testing::StartsWith("linearizability: key: "),
                     testing::HasSubstr("before: Register{1}"), testing::HasSubstr("read: 0")));
  EXPECT_EQ(WriteAndRead(unknown, 1), "");
  EXPECT_EQ(WriteAndRead(unknown, 0), "");
  EXPECT_NE(WriteAndRead(refused, 1), "");
  EXPECT_EQ(WriteAndRead(refused, 0), "");
}

// The model of a counter to which each operation adds a number.
struct RunningSum {
  int Apply(const int& amount) { return sum += amount; }
  auto operator<=>(const RunningSum&) const = default;
  int sum = 0;
};

// No subset of even numbers has an odd sum. The search meets few states, but countless ways to
// each.
TEST(History, AHistoryThatIsTooHardIsUndecided) {
  EXPECT_THAT(FailureOf([](Sim& sim) {
                sim.Nodes(1, [](Node&) {});
                auto& history = sim.Linearizable<RunningSum>();
                sim.Do(sim.AddClient(), [&](Client& client) {
                  for (int i = 1; i <= 40; ++i)
                    history.Record(client, 2 * i, [] { return std::nullopt; });
                  history.Record(client, 0, [] { return 801; });
                });
                sim.Run();
              }),
              testing::StartsWith("linearizability is undecided"));
}

TEST(History, AnOperationAfterTheRunIsCheckedToo) {
  EXPECT_THAT(FailureOf([](Sim& sim) {
                sim.Nodes(1, [](Node&) {});
                auto& history = sim.Linearizable<Register>();
                sim.Run();
                sim.Do(sim.AddClient(),
                       [&](Client& client) { history.Record(client, {}, [] { return 7; }); });
              }),
              testing::StartsWith("linearizability"));
}

TEST(History, AKnownDeathOfAClientDoesNotHideAViolation) {
  EXPECT_THAT(FailureOf(
                  [](Sim& sim) {
                    sim.Nodes(1, [](Node&) {});
                    sim.Clients(1, [&history = sim.Linearizable<Register>()](Client& client) {
                      history.Record(client, {}, [] { return 7; });
                      throw std::runtime_error("known");
                    });
                    sim.Run();
                  },
                  {.continue_past = {"known"}}),
              testing::StartsWith("linearizability"));
}

}  // namespace
}  // namespace paxsim
