#include "net/node/directory_format.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <spdlog/logger.h>
#include <spdlog/sinks/ostream_sink.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>
#include <string>

#include "net/system/real_system.h"
#include "storage/log/file_format.h"

namespace paxosstore {
namespace {

using storage::kDataFormat;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class DirectoryFormatTest : public testing::Test {
 protected:
  DirectoryFormatTest() {
    std::filesystem::create_directories(folder_);
    config_.cluster = "shop";
    config_.self = NodeId(1);
    for (const uint32_t id : {1, 2, 3}) config_.nodes.push_back({NodeId(id), "h", 1, 2});
    config_.data_dir = folder_;
    config_.reads_upto = kDataFormat + 2;
  }
  ~DirectoryFormatTest() override { std::filesystem::remove_all(folder_); }

  std::string Identity() const {
    std::ifstream in(folder_ + "/IDENTITY");
    return std::string(std::istreambuf_iterator<char>(in), {});
  }
  static DirectoryFormat::Announced Others(uint32_t second, uint32_t third) {
    return {{NodeId(2), second}, {NodeId(3), third}};
  }

  const std::string folder_ = testing::TempDir() + "/folder-format-" + std::to_string(getpid());
  std::ostringstream lines_;
  std::shared_ptr<spdlog::logger> log_ = std::make_shared<spdlog::logger>(
      "test", std::make_shared<spdlog::sinks::ostream_sink_st>(lines_));
  NodeConfig config_;
};

TEST_F(DirectoryFormatTest, RisesToWhatAllNodesReadAndNoFurther) {
  DirectoryFormat format(&net::RealSystem(), &config_, log_);
  ASSERT_TRUE(format.ClaimDirectory().ok());
  EXPECT_EQ(format.now(), storage::kOldestDataFormat) << "others may have an older program";
  const auto down = Others(kDataFormat + 2, 0);
  format.Follow(down, Instant());
  EXPECT_EQ(format.now(), storage::kOldestDataFormat);
  EXPECT_THAT(format.Awaited(down), ElementsAre(NodeId(3)));
  const auto one_newer = Others(kDataFormat + 2, kDataFormat + 1);
  format.Follow(one_newer, Instant());
  EXPECT_EQ(format.now(), kDataFormat + 1);
  EXPECT_THAT(Identity(), HasSubstr("format " + std::to_string(kDataFormat + 1) + "\n"));
  EXPECT_THAT(format.Awaited(one_newer), ElementsAre(NodeId(3)));
  format.Follow(Others(kDataFormat + 2, kDataFormat + 2), Instant());
  EXPECT_EQ(format.now(), kDataFormat + 2);
  format.Follow(Others(kDataFormat, 0), Instant());
  EXPECT_EQ(format.now(), kDataFormat + 2);
  EXPECT_THAT(format.Awaited(Others(kDataFormat, 0)), IsEmpty());
}

TEST_F(DirectoryFormatTest, NothingIsWrittenInAFormatThatIsNotDurable) {
  DirectoryFormat format(&net::RealSystem(), &config_, log_);
  ASSERT_TRUE(format.ClaimDirectory().ok());
  const auto all = Others(kDataFormat + 2, kDataFormat + 2);
  std::filesystem::create_directory(folder_ + "/IDENTITY.new");  // in the way
  format.Follow(all, Instant());
  EXPECT_EQ(format.now(), storage::kOldestDataFormat);
  EXPECT_THAT(lines_.str(), HasSubstr("cannot upgrade the data directory"));
  std::filesystem::remove(folder_ + "/IDENTITY.new");
  format.Follow(all, Instant() + Seconds(1));
  EXPECT_EQ(format.now(), storage::kOldestDataFormat)
      << "a full disk is not asked, nor told of, every second";
  format.Follow(all, Instant() + Seconds(2));
  EXPECT_EQ(format.now(), kDataFormat + 2);
}

}  // namespace
}  // namespace paxosstore
