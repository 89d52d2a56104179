// A forwarded write counts as not done only if all its attempts were refused. Otherwise the outcome
// of a write that fails is unknown.
#include "tests/core/forward/forwarder_fixture.h"

namespace paxosstore {
namespace {

TEST_F(ForwarderTest, WhoKnowsNothingSaysSo) {
  Ask({"INCR", "k"});
  Run(Seconds(5));
  ASSERT_TRUE(answer_.has_value());
  EXPECT_EQ(answer_->outcome, Outcome::kUnknown);
}

TEST_F(ForwarderTest, WhatAllRefuseIsRefused) {
  Ask({"INCR", "k"});
  for (int replica = 0; replica < 3; ++replica) network_.Answer(Next(), Refused());
  EXPECT_EQ(answer_.value().outcome, Outcome::kRefused);
}

TEST_F(ForwarderTest, AWriteIsRefusedOnlyIfItsSlowAttemptIsRefusedToo) {
  const Result too_large{Outcome::kRefused, {}, {}, "too large", /*for_good=*/true};
  for (const bool slow_one_answers : {false, true}) {
    Start();
    Ask({"INCR", "k"});
    const Question slow = Next();
    while (network_.asked.empty()) Run(Milliseconds(1));
    network_.Answer(Next(), too_large);
    EXPECT_FALSE(answer_.has_value());
    if (slow_one_answers) network_.Answer(slow, too_large);
    Run(Seconds(1));
    EXPECT_EQ(answer_.value().outcome, slow_one_answers ? Outcome::kRefused : Outcome::kUnknown);
  }
}

TEST_F(ForwarderTest, AWriteWhoseConnectionBrokeMayHaveBeenDone) {
  Ask({"INCR", "k"});
  network_.Break(Next().first);
  while (!answer_.has_value()) {
    while (!network_.asked.empty()) network_.Answer(Next(), Refused());
    Run(Milliseconds(1));
  }
  EXPECT_EQ(answer_->outcome, Outcome::kUnknown);
}

TEST_F(ForwarderTest, AWriteBeginsAnewOnlyWhenAllWhoWereAskedHaveRefusedIt) {
  const Result expired{Outcome::kExpired, {}, {}, "forgotten"};
  for (const bool slow_one_answers : {false, true}) {
    Start();
    Ask({"INCR", "k"});
    const Question slow = Next();
    while (network_.asked.empty()) Run(Milliseconds(1));
    const Question fast = Next();
    network_.Answer(fast, expired);
    Run(slow_one_answers ? Milliseconds(100) : Seconds(1));
    EXPECT_TRUE(network_.asked.empty());
    if (slow_one_answers) {
      network_.Answer(slow, expired);
      const Question anew = Next();
      EXPECT_EQ(anew.first, fast.first);
      network_.Answer(anew, Done(50));
    }
    EXPECT_EQ(answer_->outcome, slow_one_answers ? Outcome::kOk : Outcome::kUnknown);
  }
}

}  // namespace
}  // namespace paxosstore
