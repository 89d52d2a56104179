#include "net/node/settings/units.h"

#include <gtest/gtest.h>

namespace paxosstore::settings {
namespace {

TEST(ParseDuration, ReadsEveryUnit) {
  struct Row {
    const char* text;
    int64_t ns;
  };
  const Row rows[] = {{"0", 0},
                      {"0s", 0},
                      {"7ns", 7},
                      {"100us", 100'000},
                      {"250ms", 250'000'000},
                      {"1.5s", 1'500'000'000},
                      {"2m", 120'000'000'000},
                      {"24h", 86'400'000'000'000},
                      {"0.25ms", 250'000}};
  for (const Row& row : rows) {
    const absl::StatusOr<Duration> parsed = ParseDuration(row.text);
    ASSERT_TRUE(parsed.ok()) << row.text;
    EXPECT_EQ(parsed->ns, row.ns) << row.text;
  }
}

TEST(ParseDuration, RefusesWhatIsNoTime) {
  for (const char* text : {"", "5", "s", "ms", "-1s", "1 s", "1S", "1ss", "1.2.3s", "5sec", ".",
                           "99999999999999999999s", "9999999999h", "0.5ns"}) {
    EXPECT_FALSE(ParseDuration(text).ok()) << text;
  }
}

TEST(ParseSize, ReadsEveryUnit) {
  EXPECT_EQ(*ParseSize("0"), 0u);
  EXPECT_EQ(*ParseSize("4096"), 4096u);
  EXPECT_EQ(*ParseSize("1.5KiB"), 1536u);
  EXPECT_EQ(*ParseSize("64MiB"), 64u << 20);
  EXPECT_EQ(*ParseSize("3GiB"), uint64_t{3} << 30);
}

TEST(ParseSize, RefusesWhatIsNoSize) {
  for (const char* text : {"", "-1", "1B", "1kib", "64MB", "999999999999GiB", "0x10", "0.5"}) {
    EXPECT_FALSE(ParseSize(text).ok()) << text;
  }
}

TEST(Units, WhatIsWrittenIsReadBack) {
  for (int64_t ns : {int64_t{0}, int64_t{1}, int64_t{1'500'000}, int64_t{60'000'000'000},
                     int64_t{7'200'000'000'000}}) {
    EXPECT_EQ(*ParseDuration(DurationText(Nanoseconds(ns))), Nanoseconds(ns));
  }
  for (uint64_t bytes : {0ull, 1ull, 1536ull, 1ull << 20, 3ull << 30}) {
    EXPECT_EQ(*ParseSize(SizeText(bytes)), bytes);
  }
  EXPECT_EQ(DurationText(Milliseconds(90'000)), "90s");
  EXPECT_EQ(SizeText(1 << 16), "64KiB");
}

}  // namespace
}  // namespace paxosstore::settings
