// What `recover` and `export` keep of an object of which no copy is complete.
#include <gtest/gtest.h>

#include <filesystem>

#include "absl/strings/str_split.h"
#include "core/elements/double_buffered_engine.h"
#include "core/model/key_table.h"
#include "core/model/key_versions.h"
#include "core/paxoslog/request_window.h"
#include "net/admin/newest_objects.h"
#include "net/system/real_system.h"
#include "tests/core/model/run_command.h"
#include "tests/storage/machine.h"
#include "tests/tools/paxosctl/real_shard.h"
#include "tests/tools/paxosctl/shell.h"

namespace paxosstore::admin {
namespace {

// The parameter is the name of the object, which selects its engine.
class SalvageTest : public FolderTest, public testing::WithParamInterface<std::string> {
 protected:
  SalvageTest() { state_.head.stamp_ms = 1000; }

  // Runs the commands in `lines` on `state_`, and returns the last reply.
  std::string Do(const std::string& lines) {
    model::Reply reply;
    for (const auto line : absl::StrSplit(lines, "; "))
      reply = RunCommand(absl::StrSplit(line, ' '), state_).reply;
    if (state_.head.keys.size() > 1) MoveKeysToElements(state_.head, state_.elements);
    return ToString(reply);
  }

  // Writes a replica whose log has only entry 9, with the head of `state_` and with `effects`. Its
  // engine has `stored`, as of entry `applied`, or as an unfinished import if that is 0.
  void Store(const ElementBatch& stored, uint64_t applied, const ElementBatch& effects = {}) {
    auto value = std::make_shared<Value>(*storage::MakeValue(9, Encode(state_.head)));
    value->elements = Value::Elements::kChanged;
    value->effects = Encode(effects);
    value->window = window_.Encode();
    RealShard shard(folder_);
    shard.Choose(GetParam(), 9, value);
    shard.WriteElements(GetParam(), applied, stored);
    if (GetParam() == "m" && BytesOf(stored) > (2 << 20)) shard.AwaitMerge();
  }

  // Replaces `state_` by what is salvaged, and returns the losses.
  std::string Salvage(absl::FunctionRef<void()> after_opening = [] {}) {
    CopiesOfShard copies;
    copies.push_back(*ReplicaCopy::Open(net::RealSystem().files(), folder_, NodeId(1)));
    if (!old_folder_.empty())
      copies.push_back(*ReplicaCopy::Open(net::RealSystem().files(), old_folder_, NodeId(2)));
    after_opening();
    std::string losses;
    state_ = {};
    const absl::Status status = ForEachNewest(copies, [&](NewestObject object) {
      if (object.name != GetParam()) return absl::OkStatus();
      EXPECT_TRUE(object.incomplete);
      state_ = {*model::DecodeObjectState(object.value->payload), object.elements};
      EXPECT_EQ(object.value->live_keys, CountKeys(state_.head).count);
      for (const auto& [key, before, now] : object.damaged_keys)
        losses += key + " " + std::to_string(now) + "/" + std::to_string(before) + ", ";
      losses += std::to_string(object.unnamed_keys_lost) + " unnamed";
      return absl::OkStatus();
    });
    EXPECT_TRUE(status.ok()) << status;
    return losses;
  }

  // Returns the files that contain `text`, with its offset.
  std::map<std::string, size_t> Find(std::string_view text) const {
    std::map<std::string, size_t> found;
    for (const auto& file : std::filesystem::directory_iterator(folder_)) {
      std::ifstream in(file.path(), std::ios::binary);
      const size_t at = std::string(std::istreambuf_iterator<char>(in), {}).find(text);
      if (at != std::string::npos) found[file.path()] = at;
    }
    return found;
  }

  // Salvages a hash from entry 9 and an old copy, which has accepted proposal 4 with the changes
  // of `write`. According to entry 9, that proposer's last chosen proposal is `last_chosen`.
  std::string SalvageWithOldVote(const std::string& write, uint64_t last_chosen) {
    const auto propose = [this](uint64_t number, const std::string& lines) {
      Do(lines);
      auto value = std::make_shared<Value>(*storage::MakeValue(number, Encode(state_.head)));
      value->elements = Value::Elements::kAll;
      value->effects = Encode(state_.elements.Batch());
      return value;
    };
    const ValuePtr chosen = propose(3, "HSET h a 1"), accepted = propose(4, write);
    window_.RememberProposal(storage::MakeValue(last_chosen, "")->id);
    Store({}, 1);
    old_folder_ = folder_ + "/old";
    std::filesystem::create_directories(old_folder_);
    {
      RealShard shard(old_folder_);
      shard.Choose(GetParam(), 3, chosen);
      shard.Vote(GetParam(), storage::kBallot, accepted, 4);
    }
    Salvage();
    return InWords(state_);
  }

  model::WholeState state_;
  RequestWindow window_;    // the window of entry 9
  std::string old_folder_;  // the directory of a second copy, if there is one
};

TEST_P(SalvageTest, AnOldVoteThatWasChosenIsApplied) {
  EXPECT_EQ(SalvageWithOldVote("HSET h b 2; HDEL h a", 4), R"(h = {b: "2"})");
}

TEST_P(SalvageTest, AnOldVoteThatWasNotChosenIsIgnored) {
  EXPECT_EQ(SalvageWithOldVote("HSET h b 2; HDEL h a", 3), R"(h = {a: "1"})");
}

TEST_P(SalvageTest, AnOldVoteWithAnUnknownOutcomeDeletesNothing) {
  EXPECT_EQ(SalvageWithOldVote("HSET h b 2; HDEL h a", 8), R"(h = {a: "1", b: "2"})");
}

TEST_P(SalvageTest, AnOldVoteWithAnUnknownOutcomeCreatesNoCollection) {
  SalvageWithOldVote("DEL h; HSET h b 2", 8);
  EXPECT_TRUE(state_.head.keys.empty());
}

TEST_P(SalvageTest, EachTypeIsConsistentWithWhatAnImportHasLeft) {
  Do("HSET h a 1 lost 2; PEXPIREAT h 5000; RPUSH l a lost c; SADD s a lost; ZADD z 1 lost 2 a 3 b; "
     "XADD x 1 f lost; XADD x 2 f v; XGROUP CREATE x g 0; XREADGROUP GROUP g c STREAMS x >; "
     "TABLE.CREATE t id INT64 KEY n INT64 INDEX who TEXT; TABLE.UPSERT t id 1 n 7 who lost; "
     "TABLE.UPSERT t id 2 n 7 who a; RPUSH gone lost; XADD empty 5 f lost; SET lost v; SET k v");
  ElementBatch left = state_.elements.Batch();
  std::erase_if(left.ops, [](const ElementOp& op) {
    return (op.name + op.value).find("lost") != std::string::npos;
  });
  Store(left, 0);
  EXPECT_EQ(Salvage(), "empty 0/1, gone 0/1, h 1/2, l 2/3, s 1/2, t 1/2, x 7/8, z 2/3, 1 unnamed");
  for (const char* one : {"HLEN h", "SCARD s", "ZRANK z b", "XLEN x", "XACK x g 2",
                          "TABLE.COUNT t WHERE n = 7", "EXISTS gone k", "EXISTS empty"})
    EXPECT_EQ(Do(one), "(integer) 1") << one;
  EXPECT_EQ(Do("PEXPIRETIME h"), "(integer) 5000");
  EXPECT_EQ(Do("LPOP l; LPOP l"), "\"c\"");
  EXPECT_EQ(Do("LPOP l"), "(nil)");
}

TEST_P(SalvageTest, AStringThatLacksAChunkIsDroppedAndReported) {
  SetNextEntry(state_.head, 9, model::kDataFormatOfLayouts);
  Do("SETRANGE a 50000 x; SETRANGE a 0 lost; SETRANGE b 50000 y; HSET h f v");
  ElementBatch left = state_.elements.Batch();
  std::erase_if(left.ops, [](const ElementOp& op) { return op.value == "lost"; });
  Store(left, 0);
  EXPECT_EQ(Salvage(), "a 0/2, 0 unnamed");
  EXPECT_EQ(Do("EXISTS a"), "(integer) 0");
  EXPECT_EQ(Do("GETRANGE b 50000 -1"), "\"y\"");
  EXPECT_EQ(Do("HGET h f"), "\"v\"");
}

TEST_P(SalvageTest, AnOldCopyIsCombinedWithTheEntriesAfterAGap) {
  Do("RPUSH l popped old");
  const ElementBatch old = state_.elements.Batch();
  Do("LPOP l; RPUSH l missed new");
  Store(old, 3, {.ops = {state_.elements.Batch().ops.back()}});
  EXPECT_EQ(Salvage(), "l 2/3, 0 unnamed");
  EXPECT_EQ(InWords(state_), R"(l = ["old", "new"])");
}

TEST_P(SalvageTest, AnOldCopyIsCombinedWithTheImportBesideIt) {
  Do("HSET h a old b old c old");
  const ElementBatch old = state_.elements.Batch();
  Do("HDEL h a; HSET h b new d new");
  Store(old, 3);
  RealShard(folder_).WriteElements(AlternateNameOf(GetParam()), 0,
                                   {.ops = {state_.elements.Batch().ops.front()}});
  EXPECT_EQ(Salvage(), "h 2/3, 0 unnamed");
  EXPECT_EQ(InWords(state_), R"(h = {b: "new", c: "old"})");
}

TEST_P(SalvageTest, KeysInAnEngineSurviveTheLossOfTheirLogEntry) {
  Do("SET a 1; HSET h f v");
  {
    RealShard shard(folder_);
    shard.WriteElements(GetParam(), 1, state_.elements.Batch());
    shard.Promise(GetParam(), 1);
    shard.Choose(GetParam(), 1, storage::MakeValue(1, "Damaged!"));
    shard.Promise("other", 1);
  }
  for (const auto& [file, at] : Find("Damaged!")) FlipByte(file, at);
  Salvage();
  EXPECT_EQ(InWords(state_), R"(a = "1", h = {f: "v"})");
}

TEST_P(SalvageTest, AnObjectThatItsEngineWouldDropKeepsItsIntactElements) {
  const auto newest = [this] { return ElementBatch{.ops = {state_.elements.Batch().ops.back()}}; };
  uint64_t entry = 0;
  for (const std::string field : {"a 1", "b Damaged!", "c 3"}) {
    Do("HSET h " + field);
    RealShard(folder_).WriteElements(GetParam(), ++entry, newest());
  }
  Store({}, 9);
  // The LSM-tree looks only at the sizes of its files when it opens.
  for (const auto& [file, at] : Find("Damaged!"))
    GetParam() == "l" ? std::filesystem::resize_file(file, at) : FlipByte(file, at);
  EXPECT_EQ(Salvage(), "h 2/3, 0 unnamed");
  EXPECT_EQ(InWords(state_), R"(h = {a: "1", c: "3"})");
}

// The damage comes after the engine has opened, like damage in the parts that it does not read
// then.
TEST_P(SalvageTest, TheElementsAroundDamagedBlocksSurvive) {
  const std::map<int, std::string> damaged = {
      {1000, "QWERTYUI"}, {2000, "ASDFGHJK"}, {3000, "ZXCVBNML"}};
  for (int i = 1000; i < 4000; ++i)
    Do("HSET h " + std::to_string(i) + " " + std::string(1000, 'v') +
       (damaged.contains(i) ? damaged.at(i) : ""));
  Store(state_.elements.Batch(), 9);
  Salvage([&] {
    for (const auto& [field, text] : damaged) {
      for (const auto& [file, at] : Find(text)) FlipByte(file, at);
    }
  });
  const uint64_t left = state_.head.keys.at("h").elements;
  EXPECT_EQ(left, state_.elements.changes().size());
  EXPECT_LE(left, 3000u - 3);
  EXPECT_GE(left, 3000u - 3 * 17) << "a block has at most 17 of these elements";
}

INSTANTIATE_TEST_SUITE_P(Engines, SalvageTest, testing::Values("b", "l", "m"));

}  // namespace
}  // namespace paxosstore::admin
