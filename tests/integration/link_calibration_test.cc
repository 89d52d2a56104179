// Real TCP connections and the simulated network under the same faults. Skipped where network
// namespaces are not allowed.
#include <gtest/gtest.h>

#include "sim/store/real/calibrate/link_trial.h"
#include "sim/store/real/calibrate/possible_fates.h"

namespace paxosstore::sim::calibrate {
namespace {

PossibleFates FatesOf(const LinkFault& fault) {
  PossibleFates fates;
  for (uint64_t seed = 1; seed <= 100; ++seed) fates.Learn(SimulateExchange(fault, seed));
  return fates;
}

// Real nodes show this seldom: the pause has to come between a message and the end of its turn.
TEST(LinkCalibrationTest, AMessageMayWaitInAPausedProcess) {
  const auto with_one = [](std::optional<Instant> arrived) {
    return Exchange{{{{kFaultAt, arrived}}, {}}};
  };
  const auto pause = [](Duration lasts) { return FatesOf({LinkFault::Kind::kPause, lasts}); };
  EXPECT_EQ(pause(Seconds(1)).FindImpossible(with_one(kFaultAt + Seconds(1)), kSendEvery), "");
  EXPECT_EQ(pause(Seconds(4)).FindImpossible(with_one(std::nullopt), kSendEvery), "");
}

TEST(LinkCalibrationTest, TheSimulatedNetworkDoesToMessagesWhatTcpDoes) {
  using Kind = LinkFault::Kind;
  const std::vector<LinkFault> faults = {
      {Kind::kReset, {}},         {Kind::kCut, Milliseconds(300)},
      {Kind::kCut, Seconds(4)},   {Kind::kCutOneWay, Seconds(2)},
      {Kind::kPause, Seconds(4)}, {Kind::kPowerLoss, Seconds(1)},
  };
  const absl::StatusOr<std::vector<Exchange>> real = RealExchanges(faults);
  if (absl::IsUnavailable(real.status())) GTEST_SKIP() << real.status();
  ASSERT_TRUE(real.ok()) << real.status();
  const Duration slack = SlackOf(*real) + Milliseconds(200);  // other tests run at the same time
  for (size_t i = 0; i < faults.size(); ++i) {
    EXPECT_EQ(FatesOf(faults[i]).FindImpossible((*real)[i], slack), "") << ToString(faults[i]);
  }
  // A network that is kinder is noticed.
  EXPECT_NE(FatesOf(faults[0]).FindImpossible((*real)[2], slack), "");
}

}  // namespace
}  // namespace paxosstore::sim::calibrate
