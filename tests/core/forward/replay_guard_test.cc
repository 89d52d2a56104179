#include "core/forward/replay_guard.h"

#include <set>

#include "tests/core/forward/forwarder_fixture.h"

namespace paxosstore {
namespace {

constexpr NodeId kSender{1};

TEST(ReplayGuard, AdmitsEachSerialNumberOnceInAnyOrder) {
  ReplayGuard guard(/*random=*/nullptr);
  sim::RandomStream random(1, nullptr);
  std::set<uint64_t> seen;
  for (uint64_t step = 0; step < 2000; ++step) {
    const uint64_t serial = 1 + step / 8 + random.Below(100);
    ASSERT_EQ(guard.Admit(kSender, serial), seen.insert(serial).second) << serial;
  }
  EXPECT_TRUE(guard.Admit(NodeId(2), *seen.begin())) << "each sender has its own numbers";
}

TEST(ReplayGuard, GivesUpTheOldestGapWhenThereAreTooMany) {
  ReplayGuard guard(/*random=*/nullptr);
  for (uint64_t i = 1; i <= ReplayGuard::kGapsMax + 1; ++i)
    ASSERT_TRUE(guard.Admit(kSender, 2 * i));
  EXPECT_FALSE(guard.Admit(kSender, 1));
  EXPECT_TRUE(guard.Admit(kSender, 3));
}

TEST(ReplayGuard, AcceptsOnlyTicketsOfItsOwnSession) {
  sim::DeterminismHash hash;
  sim::EventQueue queue(&hash);
  sim::Decisions decisions(1, &hash);
  sim::SimRandom random(&decisions, &queue, queue.AddActor("replica"));
  ReplayGuard before(&random), restarted(&random);
  EXPECT_FALSE(before.IsOfThisSession({}));
  const ReplayGuard::Ticket ticket = before.Issue(kSender);
  EXPECT_TRUE(before.IsOfThisSession(ticket));
  EXPECT_FALSE(restarted.IsOfThisSession(ticket));
  EXPECT_NE(restarted.Issue(kSender).session, ticket.session);
}

}  // namespace
}  // namespace paxosstore
