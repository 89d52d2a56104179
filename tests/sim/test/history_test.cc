#include <gmock/gmock.h>
#include <paxsim/search.h>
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

// Forty unanswered additions of even numbers, and a read of an odd sum. The search meets few
// states, but countless ways to each.
struct EvenAdditions : Steps {
  uint32_t operations() const override { return 41; }
  Span SpanOf(uint32_t i) const override { return {i + 1, i < 40 ? Span::kNever : 42}; }
  StepTraits TraitsOf(uint32_t) const override { return {}; }
  StateId After(StateId from, uint32_t i) override {
    ++transitions;
    return i < 40 ? from + 2 * (i + 1) : from == 801 ? from : kMismatch;
  }
  uint64_t transitions = 0;
};

TEST(History, TheBudgetBoundsTheWorkOfTheSearch) {
  constexpr uint64_t kBudget = 200'000;
  EvenAdditions steps;
  const SearchResult result = SearchLinearization(steps, kBudget);
  EXPECT_EQ(result.verdict, Verdict::kUndecided);
  EXPECT_EQ(result.shortage, Shortage::kBudget);
  EXPECT_LE(steps.transitions, 16 * kBudget);
}

// More operations are open at once than the search can hold.
TEST(History, AHistoryThatIsTooHardIsUndecided) {
  EXPECT_THAT(FailureOf([](Sim& sim) {
                sim.Nodes(1, [](Node&) {});
                auto& history = sim.Linearizable<Register>();
                int open = 0;
                const std::function<void(Client&)> read = [&](Client& client) {
                  history.Record(client, {}, [&] {
                    if (++open < 260) client.Spawn([&] { read(client); });
                    client.Sleep(Seconds(1));
                    return 0;
                  });
                };
                sim.Do(sim.AddClient(), read);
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
