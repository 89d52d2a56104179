#include <gtest/gtest.h>

#include <string>

#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/model/keyspace.h"
#include "core/model/object_dump.h"
#include "tests/core/model/run_command.h"

namespace paxosstore::model {
namespace {

WholeState With(const std::vector<std::vector<std::string>>& commands) {
  WholeState state;
  state.head.stamp_ms = 1000;
  for (const auto& argv : commands) {
    const Reply reply = RunCommand(argv, state).reply;
    EXPECT_NE(reply.kind, Reply::Kind::kError) << argv[0] << ": " << reply.text;
  }
  return state;
}

std::string Text(std::vector<std::string> argv, WholeState& state) {
  return ToString(RunCommand(std::move(argv), state).reply);
}

// Bytes with a right sum, whatever is in them.
std::string Forged(const std::vector<std::vector<std::string>>& commands) {
  std::string bytes = "PXD1";
  for (const auto& words : commands) {
    PutVarint(bytes, words.size());
    for (const std::string& word : words) PutBytes(bytes, word);
  }
  PutFixed32(bytes, Crc32c(bytes));
  return bytes;
}

TEST(DumpingTest, AStreamKeepsItsGroupsAndWhatIsPending) {
  WholeState state =
      With({{"XADD", "{t}a", "1-1", "f", "v"},
            {"XADD", "{t}a", "2-1", "f", "w"},
            {"XGROUP", "CREATE", "{t}a", "g", "0"},
            {"XREADGROUP", "GROUP", "g", "c", "COUNT", "1", "STREAMS", "{t}a", ">"}});
  const std::string bytes = RunCommand({"DUMP", "{t}a"}, state).reply.text;
  EXPECT_EQ(Text({"RESTORE", "{t}b", "0", bytes}, state), "OK");
  EXPECT_EQ(Text({"XRANGE", "{t}b", "-", "+"}, state), Text({"XRANGE", "{t}a", "-", "+"}, state));
  EXPECT_EQ(Text({"XPENDING", "{t}b", "g", "-", "+", "9"}, state),
            Text({"XPENDING", "{t}a", "g", "-", "+", "9"}, state));
}

TEST(DumpingTest, OddTablesAndStreamsCanBeRestored) {
  WholeState state = With({{"TABLE.CREATE", "table", "a", "INT64", "INDEX", "KEY", "text", "TEXT"},
                           {"XADD", "back", "5", "f", "v"},
                           {"XDEL", "back", "5"},
                           {"XSETID", "back", "1"},
                           {"XADD", "many", "5", "f", "v"},
                           {"XSETID", "many", "5", "ENTRIESADDED", "9223372036854775807"},
                           {"XADD", "many", "6", "f", "v"}});
  for (const std::string key : {"table", "back", "many"}) {
    const std::string bytes = RunCommand({"DUMP", key}, state).reply.text;
    EXPECT_EQ(Text({"RESTORE", key, "0", bytes, "REPLACE"}, state), "OK") << key;
  }
}

TEST(DumpingTest, AStreamKeepsItsCountersAndThePendingIdsOfDeletedEntries) {
  WholeState state = With({{"XADD", "gaps", "1", "f", "v"},
                           {"XADD", "gaps", "2", "f", "v"},
                           {"XADD", "gaps", "3", "f", "v"},
                           {"XADD", "gaps", "4", "f", "v"},
                           {"XGROUP", "CREATE", "gaps", "g", "0"},
                           {"XREADGROUP", "GROUP", "g", "c", "STREAMS", "gaps", ">"},
                           {"XTRIM", "gaps", "MAXLEN", "3"},
                           {"XDEL", "gaps", "3"},
                           {"XGROUP", "CREATE", "empty", "g", "$", "MKSTREAM"},
                           {"XADD", "back", "5", "f", "v"},
                           {"XDEL", "back", "5"},
                           {"XSETID", "back", "1"}});
  state.head.stamp_ms += 5000;
  for (const std::string key : {"gaps", "empty", "back"}) {
    const std::string before = Text({"XINFO", "STREAM", key, "FULL"}, state);
    const std::string bytes = RunCommand({"DUMP", key}, state).reply.text;
    EXPECT_EQ(Text({"RESTORE", key, "0", bytes, "REPLACE"}, state), "OK") << key;
    EXPECT_EQ(Text({"XINFO", "STREAM", key, "FULL"}, state), before) << key;
  }
}

TEST(DumpingTest, AnObjectIsDumpedInPiecesWhoseChecksumShowsAChange) {
  WholeState state = With({{"SET", "{t}a", "v", "PX", "1"}});
  for (int i = 0; i < 600; ++i)
    RunCommand({"SET", "{t}" + std::to_string(i), std::string(5000, 'v')}, state);
  state.head.stamp_ms += 5000;
  WholeState copy = With({});
  uint64_t batches = 0, checksum = 0;
  for (bool more = true; more;) {
    const Evaluation piece = Evaluate(DumpObject("t", batches, 3 << 19), state);
    EXPECT_FALSE(piece.changed) << "an expired key must not turn the read into a write";
    ASSERT_EQ(piece.reply.items.size(), 3u);
    more = piece.reply.items[0].integer == 1;
    EXPECT_EQ(static_cast<uint64_t>(piece.reply.items[1].integer), checksum);
    const std::string& batch = piece.reply.items[2].text;
    const std::vector<std::vector<std::string>> commands = DecodeBatch(batch).value();
    for (const auto& words : commands) RunCommand(words, copy);
    checksum = ExtendChecksum(checksum, batch);
    ++batches;
  }
  EXPECT_EQ(batches, 3u);
  EXPECT_TRUE(copy.head.keys == state.head.keys);
  RunCommand({"DEL", "{t}0"}, state);
  EXPECT_NE(
      static_cast<uint64_t>(Evaluate(DumpObject("t", batches, 1), state).reply.items[1].integer),
      checksum);
}

TEST(DumpingTest, PagesHaveTheBatchesAndChecksumsOfSeparateReads) {
  WholeState state = With({});
  for (int i = 0; i < 1000; ++i) RunCommand({"RPUSH", "t", std::string(5000, 'v')}, state);
  std::vector<Reply> pages;
  {
    Keyspace keys(state.head, state.elements);
    const Reply last = DumpInPages(keys, [&](Reply page) {
      pages.push_back(std::move(page));
      return true;
    });
    pages.push_back(last);
  }
  EXPECT_GE(pages.size(), 3u);
  uint64_t batches = 0;
  for (const Reply& page : pages) {
    Reply rest = Evaluate(DumpObject("t", batches, 1 << 30), state).reply;
    rest.items[0].integer = rest.items.size() > page.items.size() ? 1 : 0;
    rest.items.resize(page.items.size());
    EXPECT_TRUE(page == rest) << "from batch " << batches;
    batches += page.items.size() - 2;
  }
}

TEST(DumpingTest, WhatIsNotThereIsNull) {
  WholeState state;
  EXPECT_EQ(Text({"DUMP", "k"}, state), "(nil)");
}

TEST(DumpingTest, AKeyThatIsThereIsReplacedOnlyIfAsked) {
  WholeState state = With({{"SET", "k", "v"}});
  const std::string bytes = RunCommand({"DUMP", "k"}, state).reply.text;
  With({{"SET", "k", "w"}});
  EXPECT_EQ(Text({"RESTORE", "k", "0", bytes}, state),
            "(error) BUSYKEY Target key name already exists.");
  EXPECT_EQ(Text({"RESTORE", "k", "0", bytes, "REPLACE"}, state), "OK");
}

TEST(DumpingTest, TimesToLiveAreRelativeOrNot) {
  WholeState state = With({{"SET", "k", "v"}});
  const std::string bytes = RunCommand({"DUMP", "k"}, state).reply.text;
  EXPECT_EQ(Text({"RESTORE", "k", "50", bytes, "REPLACE"}, state), "OK");
  EXPECT_EQ(Text({"PEXPIRETIME", "k"}, state), "(integer) 1050");
  EXPECT_EQ(Text({"RESTORE", "k", "5000", bytes, "REPLACE", "ABSTTL"}, state), "OK");
  EXPECT_EQ(Text({"PEXPIRETIME", "k"}, state), "(integer) 5000");
  // It is past already.
  EXPECT_EQ(Text({"RESTORE", "k", "999", bytes, "REPLACE", "ABSTTL"}, state), "OK");
  EXPECT_EQ(Text({"EXISTS", "k"}, state), "(integer) 0");
  EXPECT_EQ(Text({"RESTORE", "k", "-1", bytes}, state),
            "(error) ERR Invalid TTL value, must be >= 0");
}

TEST(DumpingTest, DamagedBytesAreRefused) {
  WholeState state = With({{"RPUSH", "k", "a", "b"}});
  const std::string bytes = RunCommand({"DUMP", "k"}, state).reply.text;
  for (size_t i = 0; i <= bytes.size(); ++i) {
    std::string damaged = bytes.substr(0, i);
    if (i < bytes.size()) damaged += static_cast<char>(bytes[i] ^ 1) + bytes.substr(i + 1);
    if (i == bytes.size()) damaged += "x";
    EXPECT_EQ(Text({"RESTORE", "other", "0", damaged}, state),
              "(error) ERR DUMP payload version or checksum are wrong");
  }
}

// Whoever computes a right sum gets no further than with commands on that key.
TEST(DumpingTest, ForgedBytesDoNothingThatACommandCannotDo) {
  WholeState state = With({{"SET", "{t}victim", "v"}});
  const std::string refused = "(error) ERR DUMP payload version or checksum are wrong";
  EXPECT_EQ(Text({"RESTORE", "{t}k", "0", Forged({{"DEL", "{t}victim"}})}, state), refused);
  EXPECT_EQ(Text({"RESTORE", "{t}k", "0", Forged({{"EVAL", "return 1", "0"}})}, state), refused);
  EXPECT_EQ(Text({"RESTORE", "{t}k", "0", Forged({{"GET", ""}})}, state), refused);
  EXPECT_EQ(Text({"RESTORE", "{t}k", "0", Forged({{"SET"}})}, state), refused);
  EXPECT_EQ(Text({"RESTORE", "{t}k", "0", Forged({{}})}, state), refused);
  EXPECT_EQ(Text({"RESTORE", "{t}k", "0", Forged({{"SETBIT", "", "1", "1"}})}, state), refused);
  EXPECT_EQ(Text({"RESTORE", "{t}k", "1000", Forged({})}, state), "(error) ERR Bad data format");
  const std::string inner = Forged({{"SET", "", "v"}});
  EXPECT_EQ(Text({"RESTORE", "{t}k", "0", Forged({{"RESTORE", "", "0", inner}})}, state), refused);
  // The second command fails, so the first one has not been done either.
  EXPECT_EQ(Text({"RESTORE", "{t}k", "0", Forged({{"SET", "", "v"}, {"RPUSH", "", "v"}})}, state),
            "(error) ERR Bad data format");
  EXPECT_EQ(Text({"EXISTS", "{t}k", "{t}victim"}, state), "(integer) 1");
}

}  // namespace
}  // namespace paxosstore::model
