#include "core/peers/repair_pace.h"

#include <gtest/gtest.h>

namespace paxosstore {
namespace {

constexpr Duration kUsual = Milliseconds(1), kPiece = Milliseconds(10);
constexpr NodeId kOther{2};

// A request each millisecond.
struct Clients {
  explicit Clients(uint32_t slowdown_max = 16) : pace(slowdown_max, Seconds(2)) {}

  // Of each thousand requests, `slow` take `long_time`.
  void Ask(Duration time, int64_t slow = 0, Duration long_time = kUsual * 3) {
    for (const Instant end = now + time; now < end; now = now + Milliseconds(1)) {
      if (repairs) Slowdown();
      pace.NoteRequest(now, now.ns / 1'000'000 * slow % 1000 < slow ? long_time : kUsual);
    }
  }
  int64_t Slowdown() { return pace.TimeFor(now, kPiece).ns / kPiece.ns; }

  RepairPace pace;
  Instant now = Instant() + Seconds(1);
  bool repairs = false;
};

TEST(RepairPace, TheSlowestPercentMayTakeTwiceAsLong) {
  const auto slowdown_after = [](int64_t slow, Duration long_time) {
    Clients clients;
    clients.Ask(Seconds(1));
    clients.repairs = true;
    clients.Ask(Seconds(1), slow, long_time);
    return clients.Slowdown();
  };
  EXPECT_EQ(slowdown_after(1000, kUsual * 3 / 2), 1);
  EXPECT_EQ(slowdown_after(5, Seconds(100)), 1);
  EXPECT_EQ(slowdown_after(20, kUsual * 2), 16);
}

TEST(RepairPace, RareStallsOfSeveralRequestsDoNotAddUp) {
  Clients clients;
  clients.Ask(Seconds(1));
  clients.repairs = true;
  for (int i = 0; i < 100; ++i) {
    clients.Ask(Milliseconds(2), 1000);
    clients.Ask(Milliseconds(448));
    ASSERT_EQ(clients.Slowdown(), 1) << "only 2 of 450 requests are slow";
  }
}

TEST(RepairPace, FindsARateThatClientsBear) {
  Clients clients;
  clients.Ask(Seconds(1));
  clients.repairs = true;
  int64_t slow = 0, slowdowns = 0;
  for (int i = 0; i < 100; ++i) {
    const int64_t of_thousand = 48 / clients.Slowdown();  // meet a piece of repair
    slow += of_thousand;
    slowdowns += clients.Slowdown();
    clients.Ask(RepairPace::kJudgeEvery, of_thousand);
  }
  EXPECT_LE(slow / 100, 10);
  EXPECT_LE(slowdowns / 100, 10);
}

TEST(RepairPace, NobodyGetsUsedToARepair) {
  Clients clients;
  clients.Ask(Seconds(1));
  clients.repairs = true;
  clients.Ask(Seconds(60), 1000);
  EXPECT_EQ(clients.Slowdown(), 16);
  clients.Ask(Seconds(5));
  EXPECT_EQ(clients.Slowdown(), 1);
}

TEST(RepairPace, WhatIsUsualFollowsTheLoad) {
  Clients clients;
  clients.Ask(Seconds(60));
  clients.Ask(Seconds(1), 1000);
  clients.repairs = true;
  clients.Ask(Seconds(1), 1000);
  EXPECT_EQ(clients.Slowdown(), 1);
}

TEST(RepairPace, NeitherAPastRushNorOneStallIsUsual) {
  Clients clients;
  clients.Ask(Seconds(60), 1000, kUsual * 20);
  clients.Ask(Seconds(2));
  clients.Ask(Milliseconds(500), 100, kUsual * 100);
  clients.repairs = true;
  clients.Ask(Seconds(1), 1000);
  EXPECT_EQ(clients.Slowdown(), 16);
}

TEST(RepairPace, WithoutClientsNothingWaits) {
  Clients clients;
  clients.repairs = true;
  clients.Ask(Seconds(1), 1000, Seconds(1));
  EXPECT_EQ(clients.Slowdown(), 1) << "nothing is known to be usual";
  clients.repairs = false;
  clients.Ask(Seconds(3));
  clients.repairs = true;
  clients.Ask(Seconds(1), 1000);
  ASSERT_EQ(clients.Slowdown(), 16);
  for (int i = 0; i < 2; ++i) clients.pace.Say(clients.now = clients.now + Seconds(1));
  EXPECT_EQ(clients.Slowdown(), 1);
}

TEST(RepairPace, AMembersWordCountsUpToTheOwnLimitAndNotForEver) {
  Clients clients(/*slowdown_max=*/4);
  clients.pace.Receive(clients.now, kOther, {.slowdown = UINT32_MAX});
  EXPECT_EQ(clients.Slowdown(), 4);
  clients.Ask(Seconds(2));
  EXPECT_EQ(clients.Slowdown(), 1);
}

TEST(RepairPace, TheOthersHearAtOnceOfABeginningAndOfAnotherSlowdown) {
  Clients clients;
  clients.Ask(Seconds(1));
  EXPECT_FALSE(clients.pace.TakeNews());
  clients.repairs = true;
  clients.Ask(Milliseconds(1));
  EXPECT_TRUE(clients.pace.TakeNews());
  clients.Ask(Seconds(5));
  EXPECT_FALSE(clients.pace.TakeNews());
  clients.Ask(Seconds(1), 1000);
  EXPECT_TRUE(clients.pace.TakeNews());
  EXPECT_EQ(clients.pace.Say(clients.now), (Heartbeat::Repair{true, 16}));
}

}  // namespace
}  // namespace paxosstore
