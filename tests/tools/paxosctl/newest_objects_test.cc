// Which value `export` and `recover` take where the copies have voted for different ones.
#include "net/admin/newest_objects.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "net/system/real_system.h"
#include "tests/storage/machine.h"
#include "tests/tools/paxosctl/real_shard.h"
#include "tests/tools/paxosctl/shell.h"

namespace paxosstore::admin {
namespace {

class NewestObjectsTest : public FolderTest {
 protected:
  // For each copy its node and its vote. Returns the node whose proposal is taken.
  uint64_t Taken(const std::vector<std::pair<uint32_t, Ballot>>& votes) {
    CopiesOfShard copies;
    for (const auto& [node, ballot] : votes) {
      const std::string folder = folder_ + "/" + std::to_string(++folders_);
      std::filesystem::create_directories(folder);
      const std::string payload = Encode(model::ObjectState());
      RealShard(folder).Vote("k", ballot, storage::MakeValue(ballot.replica.value(), payload));
      copies.push_back(*ReplicaCopy::Open(net::RealSystem().files(), folder, NodeId(node)));
    }
    uint64_t taken = 0;
    const absl::Status status = ForEachNewest(copies, [&](NewestObject object) {
      taken = object.value->id.number;
      return absl::OkStatus();
    });
    EXPECT_TRUE(status.ok()) << status;
    return taken;
  }

  int folders_ = 0;
};

TEST_F(NewestObjectsTest, TwoUnanimousVotesOutrankTheOwnerButNoOrdinaryBallot) {
  const Ballot unanimous = UnanimousBallot(NodeId(3), ConfigurationId(2), Incarnation(1));
  const Ballot owner = FastBallot(NodeId(4)), ordinary{1, NodeId(2)};
  EXPECT_EQ(Taken({{4, owner}, {1, unanimous}, {2, unanimous}, {3, unanimous}}), 3u);
  EXPECT_EQ(Taken({{1, unanimous}, {2, unanimous}, {4, owner}}), 3u);
  EXPECT_EQ(Taken({{1, unanimous}, {2, ordinary}, {3, unanimous}}), 2u);
  EXPECT_EQ(Taken({{3, unanimous}, {3, unanimous}, {4, owner}}), 4u) << "two copies of one node";
}

}  // namespace
}  // namespace paxosstore::admin
