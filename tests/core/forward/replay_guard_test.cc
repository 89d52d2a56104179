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

TEST_F(ForwarderTest, LearnsTheSessionOfAReplicaOnceForEachConnection) {
  Ask({"INCR", "k"});
  const Question hello = Next();
  EXPECT_EQ(hello.second.ticket->session, 0u);
  for (int copy = 0; copy < 2; ++copy) network_.Issue(hello, Outcome::kRefused, {7, 100});
  const Question again = Next();
  EXPECT_TRUE(network_.asked.empty());
  EXPECT_EQ(again.first, hello.first);
  EXPECT_EQ(again.second.ticket, (ForwardQuery::Ticket{7, 101}));
  network_.Answer(again, Done(1));
  Ask({"INCR", "k"});
  const Question next = Next();
  EXPECT_EQ(next.second.ticket, (ForwardQuery::Ticket{7, 102}));
  network_.Answer(next, Done(2));
  network_.Break(hello.first);
  network_.unconnected.clear();
  Ask({"INCR", "k"});
  EXPECT_EQ(Next().second.ticket->session, 0u);
}

TEST_F(ForwarderTest, DoesNotRepeatAWriteToAFormerReplicaThatNamesItsSession) {
  Ask({"INCR", "k"});
  const Question hello = Next();
  route_.members.id = route_.members.id.Next();
  std::erase(route_.members.members, Member{hello.first});
  network_.Issue(hello, Outcome::kRefused, {7, 100});
  EXPECT_NE(Next().first, hello.first);
}

TEST_F(ForwarderTest, LearnsTheSessionsOfTheOtherReplicasBeforeItNeedsThem) {
  Ask({"INCR", "k"});
  ASSERT_EQ(network_.greeted.size(), 2u);
  for (const Question& greeting : network_.greeted)
    network_.Issue(greeting, Outcome::kRefused, {7, 100});
  network_.Answer(Next(), Refused());
  EXPECT_EQ(Next().second.ticket, (ForwardQuery::Ticket{7, 101}));
  EXPECT_EQ(network_.greeted.size(), 2u);
}

TEST_F(ForwarderTest, AWriteToAnEarlierProcessMayHaveBeenDone) {
  Ask({"INCR", "k"});
  network_.Issue(Next(), Outcome::kUnknown, {7, 100});
  while (!answer_.has_value()) {
    while (!network_.asked.empty()) network_.Answer(Next(), Refused());
    Run(Milliseconds(1));
  }
  EXPECT_EQ(answer_->outcome, Outcome::kUnknown);
}

}  // namespace
}  // namespace paxosstore
