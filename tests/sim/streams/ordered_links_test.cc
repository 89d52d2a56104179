// Tests NetworkModel::set_ordered.
#include <gtest/gtest.h>
#include <paxsim/simulation.h>

#include <algorithm>
#include <functional>
#include <memory>
#include <vector>

namespace paxsim {
namespace {

struct NumberedPayload : Payload {
  explicit NumberedPayload(int value) : number(value) {}
  int number;
};

constexpr int kNumberedFrames = 300;

// Sends numbered frames over a link that delays, duplicates and reorders them, while both nodes
// pause now and then. If `lossy`, the link also stalls and is reset. Returns the numbers in the
// order of their arrival.
std::vector<int> NumbersThatArrive(uint64_t seed, bool ordered, bool lossy) {
  Simulation simulation(seed,
                        {.latency = {Milliseconds(1), Milliseconds(30), {}, {}},
                         .loss = {lossy ? 1u : 0u, 20},
                         .duplicate = {1, 5},
                         .reorder = {1, 5}},
                        {});
  NetworkModel& network = simulation.network();
  EventQueue& queue = simulation.queue();
  network.set_ordered(ordered);
  const NodeId from = simulation.AddNode(), to = simulation.AddNode();
  const ActorId sender = queue.AddActor("sender"), receiver = queue.AddActor("receiver");
  const auto out = network.Attach(from, ShardNumber(0), sender);
  const auto in = network.Attach(to, ShardNumber(0), receiver);
  std::vector<int> numbers;
  in->SetHandler([&](NodeId, Frame frame) {
    EXPECT_FALSE(queue.paused(receiver));
    numbers.push_back(static_cast<const NumberedPayload&>(*frame).number);
  });
  RandomStream random(seed, nullptr);
  for (int i = 0; i < kNumberedFrames; ++i) {
    queue.Resume(sender);
    out->Send(to, std::make_shared<NumberedPayload>(i));
    if (random.Chance({1, 20})) {
      queue.Pause(sender);
      network.BeginSilence(from);
    }
    if (random.Chance({1, 20})) queue.Pause(receiver);
    if (random.Chance({1, 5})) queue.Resume(receiver);
    if (lossy && random.Chance({1, 10})) network.SetBlocked(from, to, random.Chance({1, 3}));
    if (lossy && random.Chance({1, 300})) network.ResetConnection(from, to);
    simulation.RunFor(random.Between({}, Milliseconds(10)));
  }
  queue.Resume(sender);
  queue.Resume(receiver);
  network.UnblockAll();
  simulation.RunFor(Seconds(10));
  EXPECT_EQ(network.in_flight(), 0u);
  return numbers;
}

bool StrictlyAscends(const std::vector<int>& numbers) {
  return std::ranges::adjacent_find(numbers, std::greater_equal()) == numbers.end();
}

TEST(OrderedLinksTest, FramesNeverRepeatOrOvertake) {
  for (uint64_t seed = 1; seed <= 50; ++seed) {
    const std::vector<int> numbers = NumbersThatArrive(seed, true, true);
    EXPECT_TRUE(StrictlyAscends(numbers)) << "seed " << seed;
    EXPECT_FALSE(numbers.empty()) << "seed " << seed;
  }
  EXPECT_FALSE(StrictlyAscends(NumbersThatArrive(1, false, true)));
}

TEST(OrderedLinksTest, OrderingLosesNothing) {
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    const std::vector<int> numbers = NumbersThatArrive(seed, true, false);
    EXPECT_TRUE(StrictlyAscends(numbers)) << "seed " << seed;
    EXPECT_EQ(numbers.size(), size_t{kNumberedFrames}) << "seed " << seed;
  }
}

}  // namespace
}  // namespace paxsim
