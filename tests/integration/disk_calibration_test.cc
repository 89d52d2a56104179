// A real file system and the simulated disk after power cuts. Skipped where mounts are not allowed.
#include "sim/store/real/calibrate/disk_calibration.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "sim/store/real/calibrate/play_sources.h"
#include "sim/store/real/calibrate/volume.h"

namespace paxosstore::sim::calibrate {
namespace {

class DiskCalibrationTest : public testing::Test {
 protected:
  static void SetUpTestSuite() { allowed_ = new absl::Status(LeaveMountsOfMachine()); }
  void SetUp() override {
    if (!allowed_->ok()) GTEST_SKIP() << *allowed_;
    std::string pattern = testing::TempDir() + "/disk_calibration_XXXXXX";
    options_.folder = mkdtemp(pattern.data());
  }
  void TearDown() override {
    if (!options_.folder.empty()) std::filesystem::remove_all(options_.folder);
  }

  CalibrationOptions options_;

 private:
  static inline const absl::Status* allowed_;
};

TEST_F(DiskCalibrationTest, TheSimulatedDiskCouldHaveLeftWhatAFileSystemFinds) {
  for (const Play& play : {DrawPlay(1), RecordStore(1)}) {
    const absl::StatusOr<CalibrationResult> result = CalibrateDisk(play, options_);
    if (absl::IsUnavailable(result.status())) GTEST_SKIP() << result.status();
    ASSERT_TRUE(result.ok()) << result.status();
    EXPECT_EQ(result->impossible, "");
    EXPECT_GT(result->cuts, 20u);
  }
}

TEST_F(DiskCalibrationTest, ADiskThatLiesIsNoticed) {
  options_.ignore_flushes = true;
  std::string found;
  for (uint64_t seed = 1; seed <= 10 && found.empty(); ++seed) {
    const absl::StatusOr<CalibrationResult> result = CalibrateDisk(DrawPlay(seed), options_);
    // The file system may not survive it either.
    if (absl::IsUnavailable(result.status())) GTEST_SKIP() << result.status();
    ASSERT_TRUE(result.ok()) << result.status();
    found = result->impossible;
  }
  EXPECT_NE(found, "");
}

}  // namespace
}  // namespace paxosstore::sim::calibrate
