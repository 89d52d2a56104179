#include <gtest/gtest.h>
#include <paxsim/decisions.h>
#include <paxsim/sim_network.h>

#include <set>

namespace paxsim {
namespace {

constexpr Ratio kHalf{1, 2};
constexpr Purpose kElection("election");

TEST(Decisions, EqualOccasionsGiveEqualChoicesWhateverWasDrawnBefore) {
  Decisions a(3, nullptr);
  Decisions b(3, nullptr);
  for (uint64_t i = 0; i < 10; ++i) b.At(purposes::kDelay, {1, 100, i}).Next();
  EXPECT_EQ(a.At(purposes::kDelay, {1, 100, 4}).Next(), b.At(purposes::kDelay, {1, 100, 4}).Next());
}

TEST(Decisions, EachPartOfTheKeyCounts) {
  std::set<uint64_t> drawn;
  Decisions decisions(3, nullptr);
  Decisions other(4, nullptr);
  drawn.insert(decisions.At(purposes::kDelay, {1, 100, 0}).Next());
  drawn.insert(decisions.At(purposes::kLoss, {1, 100, 0}).Next());
  drawn.insert(decisions.At(purposes::kDelay, {2, 100, 0}).Next());
  drawn.insert(decisions.At(purposes::kDelay, {1, 101, 0}).Next());
  drawn.insert(decisions.At(purposes::kDelay, {1, 100, 1}).Next());
  drawn.insert(other.At(purposes::kDelay, {1, 100, 0}).Next());
  EXPECT_EQ(drawn.size(), 6u);
}

TEST(Decisions, NeighbouringSeedsShareNoStream) {
  constexpr uint64_t kSeeds = 16, kStreams = 8;
  std::set<uint64_t> drawn;
  for (uint64_t seed = 16; seed < 16 + kSeeds; ++seed) {
    Decisions decisions(seed, nullptr);
    for (uint32_t stream = 0; stream < kStreams; ++stream) {
      drawn.insert(decisions.At(kElection, {stream, 1, 0}).Next());
      drawn.insert(RandomStream(SubSeed(seed, "client", stream), nullptr).Next());
    }
  }
  EXPECT_EQ(drawn.size(), 2 * kSeeds * kStreams);
}

TEST(Decisions, AProgramsOwnPurposeIsDrawnRecordedAndRestrictedLikeAnyOther) {
  Decisions free(3, nullptr);
  free.Record();
  const uint64_t drawn = free.At(kElection, {1, 100, 0}).Next();
  EXPECT_EQ(Decisions(3, nullptr).At(Purpose("election"), {1, 100, 0}).Next(), drawn);
  EXPECT_NE(free.At(Purpose("compaction"), {1, 100, 0}).Next(), drawn);
  ASSERT_EQ(free.made().size(), 2u);
  EXPECT_EQ(free.made()[0].purpose, "compaction");
  EXPECT_EQ(free.made()[1].purpose, "election");

  Decisions bound(3, nullptr);
  bound.Restrict({"election", {{1, 100, 0}}});
  EXPECT_EQ(bound.At(kElection, {1, 100, 0}).Next(), drawn);
  EXPECT_EQ(bound.At(kElection, {1, 100, 1}).Below(1000), 0u);
}

TEST(Decisions, APurposeThatIsKeptCalmStaysInTheRecord) {
  Decisions decisions(3, nullptr);
  decisions.Restrict({"election", {}});
  decisions.Record();
  decisions.At(kElection, {1, 100, 0}).Below(1000);
  ASSERT_EQ(decisions.made().size(), 1u);
  EXPECT_EQ(decisions.made()[0].purpose, "election");
  EXPECT_TRUE(decisions.made()[0].kept.empty());
}

TEST(Decisions, WhatIsNotKeptComesOutCalmAndTheRestAsBefore) {
  Decisions free(3, nullptr);
  Decisions bound(3, nullptr);
  bound.Restrict({"loss", {{1, 100, 7}}});
  for (uint64_t i = 0; i < 20; ++i) {
    const Occasion occasion{1, 100, i};
    const bool lost = free.At(purposes::kLoss, occasion).Chance(kHalf);
    EXPECT_EQ(bound.At(purposes::kLoss, occasion).Chance(kHalf), i == 7 && lost) << i;
    EXPECT_EQ(bound.At(purposes::kDelay, occasion).Next(),
              free.At(purposes::kDelay, occasion).Next());
  }
  EXPECT_EQ(bound.At(purposes::kLoss, {1, 100, 8}).Below(10), 0u);
}

TEST(Decisions, TheRecordNamesExactlyWhatWasNotCalm) {
  Decisions decisions(3, nullptr);
  decisions.Record();
  std::vector<Occasion> lost;
  for (uint64_t i = 0; i < 50; ++i) {
    const Occasion occasion{1, 100, i};
    if (decisions.At(purposes::kLoss, occasion).Chance(kHalf)) lost.push_back(occasion);
  }
  EXPECT_GT(lost.size(), 10u);
  EXPECT_LT(lost.size(), 40u);
  ASSERT_EQ(decisions.made().size(), 1u);
  EXPECT_EQ(decisions.made()[0].purpose, "loss");
  EXPECT_EQ(decisions.made()[0].kept, lost);
}

TEST(Decisions, WithAllThatWasMadeKeptNothingChanges) {
  Decisions free(5, nullptr);
  free.Record();
  std::vector<uint64_t> before;
  for (uint64_t i = 0; i < 50; ++i) before.push_back(free.At(purposes::kDelay, {1, 1, i}).Below(9));
  Decisions bound(5, nullptr);
  bound.Restrict(free.made().at(0));
  for (uint64_t i = 0; i < 50; ++i) {
    EXPECT_EQ(bound.At(purposes::kDelay, {1, 1, i}).Below(9), before[i]);
  }
}

TEST(SimRandomTest, ADrawForOnePurposeMovesNoOther) {
  DeterminismHash hash;
  const EventQueue queue(&hash);
  Decisions decisions(3, nullptr);
  SimRandom a(&decisions, &queue, ActorId(1));
  SimRandom b(&decisions, &queue, ActorId(1));
  b.Next(Draw::kBackoff);
  EXPECT_EQ(a.Next(Draw::kSweep), b.Next(Draw::kSweep));
  EXPECT_NE(a.Next(Draw::kBackoff), b.Next(Draw::kBackoff));
}

struct Nothing : Payload {};

// The times at which frames sent at 1, 2, 3 ... ms arrive, if `extra` others are sent at 500 us.
std::vector<Instant> Arrivals(int extra) {
  DeterminismHash hash;
  EventQueue queue(&hash);
  Decisions decisions(9, &hash);
  NetworkModel network(&queue, &decisions);
  LinkOptions link;
  link.latency.jitter = Milliseconds(1);
  link.loss = {1, 3};
  network.SetAllLinks(link);
  const ActorId one = queue.AddActor("one"), two = queue.AddActor("two");
  const auto from = network.Attach(NodeId(1), ShardNumber(0), one);
  const auto to = network.Attach(NodeId(2), ShardNumber(0), two);
  std::vector<Instant> arrivals;
  to->SetHandler([&](NodeId, Frame) {
    if (queue.now() > Instant{} + Microseconds(2500)) arrivals.push_back(queue.now());
  });
  const auto send = [&from] { from->Send(NodeId(2), std::make_shared<Nothing>()); };
  for (int i = 0; i < extra; ++i) {
    queue.Schedule(Instant{} + Microseconds(500), one, EventKind::kWorld, send);
  }
  for (int i = 0; i < 20; ++i) {
    queue.Schedule(Instant{} + Milliseconds(3 + i), one, EventKind::kWorld, send);
  }
  while (queue.RunOne()) {
  }
  return arrivals;
}

TEST(Decisions, OneFrameMoreMovesNoFateOfAnother) {
  EXPECT_GT(Arrivals(0).size(), 5u);
  EXPECT_LT(Arrivals(0).size(), 20u);
  EXPECT_EQ(Arrivals(0), Arrivals(1));
  EXPECT_EQ(Arrivals(0), Arrivals(4));
}

}  // namespace
}  // namespace paxsim
