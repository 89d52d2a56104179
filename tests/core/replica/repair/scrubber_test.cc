#include "core/replica/repair/scrubber.h"

#include <gtest/gtest.h>

#include <string>

#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

class ScrubberTest : public testing::Test {
 protected:
  static LoneOptions TwoAtEachStep() {
    LoneOptions options{{}, /*empty_disk=*/true, 3};
    options.shard.scrub_objects = 2;
    return options;
  }
  ScrubberTest() {
    replica_.store().SetHooks({.recall = [](std::string_view) { return std::nullopt; },
                               .on_forgotten = [this] { found_ = true; }});
  }

  void Make(const std::string& name, const std::string& value = "v") {
    replica_.Learn(name, 1, storage::MakeValue(1, value));
    replica_.Run(Milliseconds(100));
  }
  // Each step also reads the newest segment, whichever objects are due.
  void StartNewSegment() {
    Make("filler", std::string(1 << 20, 'x'));
    Make("first of the new segment");
  }
  void LetRot(const std::string& value) {
    sim::DiskModel& disk = replica_.process.disk();
    for (const std::string& file : disk.DurableNames()) {
      const size_t at = disk.DurableContents(file, 0, UINT32_MAX)->find(value);
      if (at != std::string::npos && disk.FlipBit(file, at, 3).ok()) return;
    }
    FAIL() << value << " is in no file";
  }
  bool StepFinds() {
    scrubber_.Step();
    replica_.Sync();
    return found_;
  }

  LoneReplica replica_{TwoAtEachStep()};
  Scrubber scrubber_{&replica_.core, &replica_.members.groups};
  bool found_ = false;
};

TEST_F(ScrubberTest, FindsWhatHasRotted) {
  for (const char* name : {"a", "b", "c", "d"}) Make(name);
  Make("z", "precious");
  StartNewSegment();
  LetRot("precious");
  EXPECT_FALSE(StepFinds());
  EXPECT_FALSE(StepFinds());
  EXPECT_TRUE(StepFinds());
}

TEST_F(ScrubberTest, ComesBackToOldObjectsWhileNewOnesComeFaster) {
  Make("a", "precious");
  for (const char* name : {"b", "c", "d", "e"}) Make(name);
  EXPECT_FALSE(StepFinds());
  LetRot("precious");
  for (int step = 0, made = 1000; step < 3; ++step) {
    for (int i = 0; i < 5; ++i) Make("order" + std::to_string(made++));
    StepFinds();
  }
  EXPECT_TRUE(found_);
}

// Otherwise a few values of 8 MiB would keep the disk and the processor busy for ever.
TEST_F(ScrubberTest, PausesAfterALargeValue) {
  Make("large", std::string(6 << 20, 'x'));
  Make("z", "precious");
  StartNewSegment();
  LetRot("precious");
  EXPECT_FALSE(StepFinds());
  EXPECT_FALSE(StepFinds()) << "this step was to be left out";
  EXPECT_TRUE(StepFinds()) << "the objects after the large one come next";
}

TEST_F(ScrubberTest, RebuildsAllFingerprintsOfAnOlderFormatAfterItsFirstStep) {
  storage::Machine old(1);
  old.options().format_to_write = [] { return storage::kOldestDataFormat; };
  ASSERT_TRUE(old.Open().ok());
  for (uint64_t i = 0; i < 500; ++i) {
    const ValuePtr value = storage::MakeValue(i, std::string(200, 'v'));
    ASSERT_TRUE(old.WriteDurably(storage::Chosen(std::to_string(i), 1, value)).ok());
  }
  old.RunAll();
  const RangeSummary written = old.store().SummaryOfRange(Places());
  old.Crash();
  ASSERT_TRUE(old.Open().ok());
  ASSERT_GT(old.store().SummaryOfRange(Places()).unknown, 100u);

  replica_.core.seam.store = &old.store();
  scrubber_.Step();
  replica_.Run(Milliseconds(100));
  replica_.core.seam.store = &replica_.store();
  EXPECT_EQ(old.store().SummaryOfRange(Places()), written);
}

}  // namespace
}  // namespace paxosstore
