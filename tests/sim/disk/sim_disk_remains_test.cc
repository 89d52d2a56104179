#include <paxsim/disk_faults.h>

#include <string>

#include "tests/sim/disk/sim_disk_machine.h"

namespace paxosstore::sim {
namespace {

using Files = std::map<std::string, std::string>;

// Some of everything, and different for each seed.
void Work(Machine& machine, uint64_t seed) {
  RandomStream random(SubSeed(seed, "work"), nullptr);
  auto a = machine.MakeDurable("a", std::string(9000, 'a'));
  auto b = machine.Open("b");
  for (int i = 0; i < 12; ++i) {
    File& file = random.Chance({1, 2}) ? *a : *b;
    const uint64_t draw = random.Below(10);
    if (draw < 7) {
      Write(file, random.Below(12'000),
            std::string(1 + random.Below(5000), static_cast<char>('b' + i)));
    } else if (draw < 8) {
      ASSERT_TRUE(file.Truncate(random.Below(12'000)).ok());
    } else if (draw < 9) {
      ASSERT_TRUE(machine.Sync(file).ok());
    } else {
      static_cast<void>(machine.disk().Rename(random.Chance({1, 2}) ? "a" : "b", "c"));
    }
  }
  machine.KeepOpen(std::move(a));
  machine.KeepOpen(std::move(b));
}

TEST(SimDiskRemainsTest, EverythingThatACrashLeavesIsPossible) {
  DiskOptions whole_sectors;
  whole_sectors.torn_inside_sector = {0, 1};
  uint64_t torn = 0;
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    Machine before(seed, whole_sectors), crashed(seed, whole_sectors);
    Work(before, seed);
    Work(crashed, seed);
    crashed.Crash();
    Files left;
    for (const std::string& name : crashed.model().DurableNames()) left[name] = crashed.Read(name);
    const RemainsVerdict verdict = JudgeRemains(before.model(), left);
    ASSERT_EQ(verdict.impossible, "") << "seed " << seed;
    torn += verdict.pages.torn;
  }
  EXPECT_GT(torn, 0u);
}

TEST(SimDiskRemainsTest, WhatWasSyncedMustBeThere) {
  Machine machine(1);
  auto file = machine.MakeDurable("f", std::string(5000, 'x'));
  Write(*file, 0, "y");
  EXPECT_EQ(JudgeRemains(machine.model(), {{"f", std::string(5000, 'x')}}).impossible, "");
  EXPECT_EQ(JudgeRemains(machine.model(), {}).impossible, "no crash leaves the names {}");
  EXPECT_EQ(JudgeRemains(machine.model(), {{"f", std::string(4999, 'x')}}).impossible,
            "file f: its size is 4999, a size that the file never had");
  std::string damaged(5000, 'x');
  damaged[4700] = 'z';
  EXPECT_EQ(JudgeRemains(machine.model(), {{"f", damaged}}).impossible,
            "file f: of its 5000 bytes, the sector at byte 4608 never had this content");
}

TEST(SimDiskRemainsTest, EachSectorHasAMomentOfItsOwnButNoneHasTwo) {
  Machine machine(1);
  auto file = machine.MakeDurable("f", std::string(1024, 'a'));
  Write(*file, 0, std::string(1024, 'b'));
  Write(*file, 0, std::string(1024, 'c'));
  const std::string half(256, 'a');
  const std::string a = half + half, b(512, 'b'), c(512, 'c');
  for (const std::string& first : {a, b, c}) {
    for (const std::string& second : {a, b, c}) {
      EXPECT_EQ(JudgeRemains(machine.model(), {{"f", first + second}}).impossible, "");
    }
  }
  EXPECT_NE(JudgeRemains(machine.model(), {{"f", half + std::string(256, 'b') + c}}).impossible,
            "");
}

}  // namespace
}  // namespace paxosstore::sim
