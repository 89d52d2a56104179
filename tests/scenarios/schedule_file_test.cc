#include "scenarios/schedule_file.h"

#include <gtest/gtest.h>

#include <tuple>

namespace paxosstore::scenarios {
namespace {

// Stops compiling when the world gets a field that is not compared.
auto FieldsOf(const sim::SmallWorldLimits& world) {
  const auto& [a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r] = world;
  return std::tuple(a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r);
}

TEST(ScheduleFile, KeepsEveryFieldOfTheWorld) {
  const sim::SmallWorldLimits worlds[] = {
      {5, 3, 7, 8, 2, 9, 10, 1, 11, false, true, 1, 1, true, true},
      {.replicas = 4, .added = 1, .removed = 1, .replaced = 2, .given_up = true},
      {.skips = 2}};
  for (const sim::SmallWorldLimits& world : worlds) {
    sim::Schedule schedule;
    schedule.world = world;
    schedule.moves = {"a move"};
    schedule.failure.oracle = "agreement";
    schedule.failure.what = "two values";
    const absl::StatusOr<sim::Schedule> read = ParseSchedule(WriteSchedule(schedule, {}), "file");
    ASSERT_TRUE(read.ok()) << read.status().message();
    EXPECT_EQ(FieldsOf(read->world), FieldsOf(schedule.world));
  }
}

}  // namespace
}  // namespace paxosstore::scenarios
