#include "sim/store/oracles/seen_bundles.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

namespace paxosstore::sim {
namespace {

// Node 1 has sent node 2 the read bundle 7, with the objects "k" and "l".
class SeenBundlesTest : public testing::Test {
 protected:
  SeenBundlesTest() { Send(there_, {{}, ReadsOf(7, {"k", "l"})}); }

  static Bundle ReadsOf(uint64_t number, const std::vector<std::string>& objects) {
    auto items = std::make_shared<std::string>();
    for (const std::string& object : objects) AppendReadItem(object, EntryId(3), *items);
    return {number, Ballot(), items};
  }
  std::string Send(const Hop& hop, const RowMessage& rows) {
    std::vector<Message> singles;
    bundles_.OnSend(hop, Message(rows), &singles);
    std::string texts;
    for (const Message& single : singles) texts += ToString(single) + ";";
    return texts;
  }

  const Hop there_{NodeId(1), ShardId(0), NodeId(2)};
  Judge judge_{[] { return Moment{}; }};
  SeenBundles bundles_{&judge_};
};

TEST_F(SeenBundlesTest, ABitMeansWhatItsReceiverHasSent) {
  const Bundle other = ReadsOf(7, {"x", "y"});
  EXPECT_EQ(Send(there_.Back(), {{}, other}), "read? x round 7 at 3;read? y round 7 at 3;");
  EXPECT_EQ(Send(there_.Back(), {{{Bitmap::Kind::kCurrent, 7, 0b10}}, {}}),
            "read! l round 7 at 3 pending(m=- n=-);");
  EXPECT_FALSE(judge_.failure().has_value());
}

TEST_F(SeenBundlesTest, AnAnswerToNoBundleFails) {
  Send(there_.Back(), {{{Bitmap::Kind::kCurrent, 8, 1}}, {}});
  EXPECT_TRUE(judge_.failure().has_value());
}

TEST_F(SeenBundlesTest, ABitBeyondTheItemsFails) {
  Send(there_.Back(), {{{Bitmap::Kind::kCurrent, 7, 0b100}}, {}});
  EXPECT_TRUE(judge_.failure().has_value());
}

TEST_F(SeenBundlesTest, AVoteForAReadFails) {
  Send(there_.Back(), {{{Bitmap::Kind::kVoted, 7, 1}}, {}});
  EXPECT_TRUE(judge_.failure().has_value());
}

}  // namespace
}  // namespace paxosstore::sim
