#include "net/system/read_only_disk.h"

#include <gtest/gtest.h>

#include "tests/tools/paxosctl/shell.h"

namespace paxosstore::admin {
namespace {

class ReadOnlyDiskTest : public FolderTest {
 protected:
  ReadOnlyDiskTest() {
    std::ofstream(folder_ + "/a") << "hello";
    disk_ = std::make_unique<net::ReadOnlyDisk>(folder_);
  }
  std::unique_ptr<Disk> disk_;
};

TEST_F(ReadOnlyDiskTest, WhatIsThereIsRead) {
  std::ofstream(folder_ + "/LOCK") << "1";
  std::filesystem::create_directory(folder_ + "/folder");
  EXPECT_EQ(*disk_->List(), std::vector<std::string>{"a"});
  for (const OpenMode mode : {OpenMode::kExisting, OpenMode::kOpenOrCreate}) {
    const auto file = disk_->Open("a", mode);
    ASSERT_TRUE(file.ok()) << file.status();
    std::string bytes;
    EXPECT_TRUE((*file)->ReadAt(1, 100, &bytes).ok());
    EXPECT_EQ(bytes, "ello");
    EXPECT_EQ(*(*file)->Size(), 5u);
  }
  EXPECT_TRUE(absl::IsNotFound(disk_->Open("b", OpenMode::kExisting).status()));
  EXPECT_TRUE(absl::IsNotFound(net::ReadOnlyDisk(folder_ + "/nosuch").List().status()));
}

TEST_F(ReadOnlyDiskTest, EveryChangeIsRefusedAndNothingChanges) {
  const auto file = *disk_->Open("a", OpenMode::kExisting);
  for (const absl::Status& refused :
       {file->WriteAt(0, "x"), file->Truncate(0), disk_->Rename("a", "b"), disk_->Remove("a"),
        disk_->Open("a", OpenMode::kCreate).status(),
        disk_->Open("b", OpenMode::kOpenOrCreate).status()}) {
    EXPECT_TRUE(absl::IsPermissionDenied(refused)) << refused;
  }
  EXPECT_EQ(*disk_->List(), std::vector<std::string>{"a"});
  EXPECT_EQ(*file->Size(), 5u);
}

}  // namespace
}  // namespace paxosstore::admin
