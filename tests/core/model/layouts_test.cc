// The layouts of hashes and strings that begin with data format 15, at their real sizes.
#include <gtest/gtest.h>

#include <set>

#include "core/base/imports.h"
#include "core/base/slices.h"
#include "core/model/hashes/hash_scan.h"
#include "core/model/key_table.h"
#include "core/model/key_versions.h"
#include "tests/core/model/run_command.h"

namespace paxosstore::model {
namespace {

// Runs each command on an object that keeps the old layouts, and on one that may be upgraded.
class LayoutsTest : public testing::Test {
 protected:
  void Upgrade() { SetNextEntry(new_.head, 2, kDataFormatOfLayouts); }
  void Both(const std::vector<std::string>& argv) {
    EXPECT_TRUE(RunCommand(argv, new_).reply == RunCommand(argv, old_).reply) << argv[0];
    EXPECT_TRUE(DecodeObjectState(Encode(new_.head)).value_or(ObjectState()) == new_.head);
  }
  void Fill(int fields) {
    for (int i = 0; i < fields; ++i) Both({"HSET", "k", std::to_string(i), "v"});
  }
  bool ConvertSome() { return Evaluate(ConvertHash("k"), new_).reply.integer == 1; }
  KeyLayout layout() const { return new_.head.keys.at("k").layout; }
  std::string Below(uint64_t bound) { return std::to_string((seed_ = MixSeed(seed_)) % bound); }

  WholeState old_, new_;
  uint64_t seed_ = 1;
};

TEST_F(LayoutsTest, NothingChangesBeforeTheUpgrade) {
  SetNextEntry(new_.head, 2, kDataFormatOfLayouts - 1);
  Fill(300);
  Both({"SETRANGE", "s", "99999", "x"});
  Both({"HRANDFIELD", "k"});
  EXPECT_FALSE(new_.head.hash_to_convert.has_value());
  EXPECT_FALSE(ConvertSome());
  EXPECT_TRUE(new_ == old_);
}

TEST_F(LayoutsTest, APageOfANewHashReadsOneFieldMoreThanItReturns) {
  Upgrade();
  Fill(2000);
  Keyspace keys(new_.head, new_.elements);
  int read = 0;
  const HashPage page =
      ReadHashPage(Hash(keys, "k"), {40, uint64_t{1} << 39, 10},
                   [&](std::string_view, std::string_view) { return ++read > 0; });
  EXPECT_EQ(page.fields.size(), 10u);
  EXPECT_EQ(read, 11);
}

TEST_F(LayoutsTest, AScanThatSpansTheConversionReturnsEachFieldOnce) {
  Fill(2000);
  Upgrade();
  std::set<std::string> found;
  for (int64_t place = 0; place >= 0; ConvertSome()) {
    const Reply page = Evaluate(FieldsPage("k", static_cast<uint64_t>(place), 10), new_).reply;
    for (size_t i = 0; i + 1 < page.items.size(); i += 2)
      ASSERT_TRUE(found.insert(page.items[i].text).second);
    place = page.items.size() % 2 == 1 ? page.items.back().integer : -1;
  }
  EXPECT_EQ(found.size(), 2000u);
  EXPECT_EQ(new_.head.hash_to_convert, "k");
  EXPECT_EQ(layout(), KeyLayout::kScattered);
}

TEST_F(LayoutsTest, CommandsSeeTheSameHashAtEachStepOfTheConversion) {
  Fill(1500);
  Upgrade();
  for (bool has_more = true; has_more;) {
    has_more = ConvertSome();
    for (int i = 0; i < 20; ++i) {
      for (const char* name : {"HSET", "HSETNX", "HINCRBY", "HDEL", "HMGET"})
        Both({name, "k", Below(2000), Below(2000)});
    }
    Both({"COPY", "k", "copy"});
    Both({"HGETALL", "copy"});
    Both({"DEL", "copy"});
    EXPECT_EQ(Evaluate(FieldsFrom("k", "12"), new_).reply,
              Evaluate(FieldsFrom("k", "12"), old_).reply);
    EXPECT_EQ(new_.elements.changes().size(), old_.elements.changes().size());
  }
}

TEST_F(LayoutsTest, AStepMovesOnlyOneLargeField) {
  const std::string large(300'000, 'v');
  Both({"HSET", "k", "a", large, "b", large});
  Upgrade();
  EXPECT_TRUE(ConvertSome());
  EXPECT_EQ(DataFormatOf(Encode(new_.head)), kDataFormatOfLayouts);
  EXPECT_FALSE(ConvertSome());
}

TEST_F(LayoutsTest, CommandsSeeTheSameStringInChunks) {
  Upgrade();
  Both({"SET", "k", std::string(40'000, 'v')});
  EXPECT_EQ(layout(), KeyLayout::kPlain);
  for (int i = 0; i < 30; ++i) {
    Both({"APPEND", "k", std::string(std::stoul(Below(9000)), 'a')});
    Both({"SETRANGE", "k", Below(200'000), std::string(std::stoul(Below(9000)), 'r')});
    Both({"SETBIT", "k", Below(2'000'000), Below(2)});
    Both({"BITFIELD", "k", "INCRBY", "i64", std::to_string((i + 1) * 65'536 - 9), "-3"});
    Both({"BITPOS", "k", Below(2), Below(2'000'000), "-1", "BIT"});
    for (const char* name : {"GETRANGE", "BITCOUNT"})
      Both({name, "k", Below(99'999), Below(300'000)});
    for (const char* name : {"GET", "STRLEN", "DUMP", "INCR"}) Both({name, "k"});
  }
  EXPECT_LT(Encode(new_.head).size(), 40u);
  for (const auto& [name, chunk] : new_.elements.changes()) EXPECT_LE(chunk->size(), 8192u);
  Both({"GETSET", "k", "short"});
  EXPECT_FALSE(new_.elements.changed());
}

TEST_F(LayoutsTest, RepeatedWorkOnAWholeStringReachesTheWorkLimit) {
  Both({"SET", "k", std::string(1'000'000, 'v')});
  const std::vector<std::string> commands[] = {
      {"BITCOUNT", "k"},
      {"BITOP", "OR", "k", "k", "none", "none", "none", "none"},
      {"MGET", "k", "k", "k", "k", "k"},
      {"EVAL", "for i = 1, 9 do redis.pcall('INCR', 'k') end", "1", "k"},
      {"EVAL", "for i = 1, 9 do redis.call('COPY', 'k', '{k}2', 'REPLACE') end", "1", "k"}};
  for (const auto& argv : commands) {
    WholeState state = old_;
    WorkLimit limit(paxsim::Milliseconds(3));
    RunCommand(argv, state);
    EXPECT_TRUE(limit.exceeded()) << argv[0] << " " << argv[1];
  }
}

TEST_F(LayoutsTest, LargeStringsAmongSeveralKeysAreAlwaysSplit) {
  Upgrade();
  Both({"SET", "k", std::string(40'000, 'v')});
  MoveKeysToElements(new_.head, new_.elements);
  Both({"SET", "other", std::string(40'000, 'w')});
  for (const auto& [name, value] : new_.elements.changes()) EXPECT_LE(value->size(), 8192u);
  Both({"MGET", "k", "other"});
}

TEST_F(LayoutsTest, AConversionLeavesAKeyAloneThatIsNoLongerAHash) {
  Both({"RPUSH", "k", "a", "b"});
  Upgrade();
  EXPECT_FALSE(ConvertSome());
  EXPECT_EQ(layout(), KeyLayout::kPlain);
  Both({"LRANGE", "k", "0", "-1"});
}

TEST_F(LayoutsTest, AScriptGetsOnlyASmallHashInOnePage) {
  const auto fields_in_page = [this] {
    const std::string script = "return #redis.call('HSCAN', 'k', 0, 'COUNT', 5)[2] / 2";
    return RunCommand({"EVAL", script, "1", "k"}, new_).reply.integer;
  };
  Upgrade();
  Fill(512);
  EXPECT_EQ(fields_in_page(), 512);
  Fill(513);
  EXPECT_EQ(fields_in_page(), 5);
}

}  // namespace
}  // namespace paxosstore::model
