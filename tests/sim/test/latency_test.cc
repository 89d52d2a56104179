// Latency bounds: their arithmetic, and how a test states them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <paxsim/performance.h>

#include "sim/lib/shrink/shrink.h"
#include "tests/sim/test/support.h"

namespace paxsim {
namespace {

using testing::HasSubstr;

constexpr Instant kEndOfRequests = Instant() + Seconds(1);

RequestTime Took(int began_ms, int ended_ms, bool answered = true) {
  return {Instant() + Milliseconds(began_ms), Instant() + Milliseconds(ended_ms), answered};
}

int64_t GapMs(const std::vector<RequestTime>& requests) {
  return SummarizeLatencies(requests, kEndOfRequests).longest_gap.ns / 1'000'000;
}

TEST(Latency, APercentileIsTheTightestBoundThatHolds) {
  std::vector<RequestTime> requests;
  for (int ms = 200; ms > 0; --ms) requests.push_back(Took(0, ms));
  EXPECT_EQ(SummarizeLatencies(requests, kEndOfRequests).p99, Milliseconds(198));
  LatencyBound bound{.share = {99, 100}, .within = Milliseconds(198)};
  EXPECT_EQ(CheckLatencyBound(bound, requests, kEndOfRequests).violation, "");
  requests.back().answered = false;
  EXPECT_THAT(CheckLatencyBound(bound, requests, kEndOfRequests).violation,
              HasSubstr("at most 2 of 200\n  seen: 3, of which 1 got no answer"));
}

TEST(Latency, AGapNeedsAWaitingClientAndEndsWithAnyAnswer) {
  EXPECT_EQ(GapMs({}), 0);
  EXPECT_EQ(GapMs({Took(0, 2), Took(500, 503)}), 3);
  EXPECT_EQ(GapMs({Took(0, 100), Took(30, 40)}), 60);
  EXPECT_EQ(GapMs({Took(10, 11, false), Took(50, 51, false), Took(90, 91)}), 81);
  EXPECT_EQ(GapMs({Took(5, 10), {Instant()}}), 990);
}

TEST(Latency, OnlyTheWindowCounts) {
  const std::vector requests = {Took(0, 110), Took(150, 151), Took(201, 900)};
  LatencyBound bound{
      Milliseconds(100), Milliseconds(200), {1, 1}, Milliseconds(1), Milliseconds(10)};
  EXPECT_EQ(CheckLatencyBound(bound, requests, kEndOfRequests).violation, "");
  bound.gap_max = Milliseconds(9);
  EXPECT_THAT(CheckLatencyBound(bound, requests, kEndOfRequests).violation,
              HasSubstr("a gap of 10.000 ms"));
  bound.from = Milliseconds(160);
  EXPECT_FALSE(CheckLatencyBound(bound, requests, kEndOfRequests).has_requests);
}

TEST(Latency, ARefusalBeforeTheWindowBeginsNoGap) {
  const LatencyBound bound{Milliseconds(100), {}, {1, 1}, {}, Milliseconds(10)};
  const std::vector requests = {Took(0, 1, false), Took(900, 901)};
  EXPECT_EQ(CheckLatencyBound(bound, requests, kEndOfRequests).violation, "");
}

TEST(Latency, ATestStatesABoundAndItsFailureIsShrunkUnderTheWholeLoad) {
  const auto with_gap_max = [](Duration gap_max) {
    return TestCase("test", [gap_max](Sim& sim) {
      DescribeRegister(sim, /*durable=*/true);
      sim.Latency({.gap_max = gap_max});
      sim.Run();
    });
  };
  const RunResult result = with_gap_max(Seconds(20)).Run(1, {});
  EXPECT_FALSE(result.failure.has_value());
  EXPECT_GT(result.performance.syncs, 0u);
  EXPECT_GT(result.performance.message_bytes, result.performance.messages);
  const FailureCase shrunk = Shrink(Capture(with_gap_max(Milliseconds(300)), 1).value()).smallest;
  EXPECT_EQ(shrunk.failure.oracle, "latency bound");
  EXPECT_LE(SizeOf(*shrunk.scenario).faults, 2u);
  EXPECT_GT(Rerun(shrunk).answered, 100u);
}

}  // namespace
}  // namespace paxsim
