#include "net/node/data_identity.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "net/system/real_system.h"

namespace paxosstore {
namespace {

class DataIdentityTest : public testing::Test {
 protected:
  DataIdentityTest() { std::filesystem::create_directories(folder_); }
  ~DataIdentityTest() override { std::filesystem::remove_all(folder_); }

  const std::string folder_ = testing::TempDir() + "/identity-" + std::to_string(getpid());
};

TEST_F(DataIdentityTest, AClusterNameMayContainTheWordsOfTheFile) {
  for (const char* name : {"shop", "", "a', members 7, shards 9", "node 2 of cluster 'b'"}) {
    for (const bool zoned : {false, true}) {
      const DataIdentity written{NodeId(2), name, {NodeId(1), NodeId(2), NodeId(3)}, 4, zoned};
      ASSERT_TRUE(WriteDataIdentity(net::RealSystem(), folder_, written).ok());
      const absl::StatusOr<DataIdentity> read = ReadDataIdentity(net::RealSystem(), folder_);
      EXPECT_TRUE(read.ok() && *read == written) << name;
    }
  }
}

TEST_F(DataIdentityTest, ADamagedFileIdentifiesNobody) {
  for (const char* text : {"", "node 1", "node 1 of cluster 'a', members , shards 1",
                           "node 99999999999999999999999 of cluster 'a', members 1, shards 1",
                           "node 1 of cluster 'a', members 1 /, shards 1",
                           "node 1 of cluster 'a', members 1 2 3, shards x"}) {
    std::ofstream(folder_ + "/IDENTITY") << text << ", format 12\n";
    EXPECT_FALSE(ReadDataIdentity(net::RealSystem(), folder_).ok()) << text;
  }
}

}  // namespace
}  // namespace paxosstore
