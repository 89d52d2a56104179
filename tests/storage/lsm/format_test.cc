// The bytes of an LSM-tree: the worked example of storage/lsm/FORMAT.md, what decodes and what does
// not, and the order of keys.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <string>
#include <utility>

#include "storage/lsm/key.h"
#include "storage/lsm/manifest_format.h"
#include "storage/lsm/object_directory.h"
#include "storage/lsm/record.h"
#include "storage/lsm/stored_block.h"
#include "storage/lsm/table_info.h"
#include "tests/conformance/engine/engine_machine.h"
#include "tests/storage/format_page.h"
#include "tests/storage/lsm/lsm_fixture.h"

namespace paxosstore::storage::lsm {
namespace {

// --- The worked example ---

TEST(LsmFormat, TheWorkedExampleIsWhatTheEngineWrites) {
  EngineMachine machine(LsmFixture([](uint64_t) { return LsmOptions(); }), 1);
  ASSERT_TRUE(machine.Open().ok());
  const ElementBatch batch{false,
                           {{ElementOp::Kind::kPut, "name-1", "one"},
                            {ElementOp::Kind::kPut, "name-2", "two"},
                            {ElementOp::Kind::kDelete, "name-3", ""}}};
  ASSERT_TRUE(machine.engine().Apply("k", EntryId(7), {}).ok());
  ASSERT_TRUE(machine.engine().Apply("k", EntryId(8), batch).ok());
  ASSERT_TRUE(machine.Flush().ok());
  std::vector<std::string> written;
  for (const char* file : {"lsm-000001", "lsm-000002", "lsm-manifest-1"}) {
    written.push_back(*machine.disk().DurableContents(file, 0, 4096));
  }
  EXPECT_EQ(InHex(FilesInPage("storage/lsm/FORMAT.md")), InHex(written));
}

// --- Checksums ---

constexpr BlockPlace kPlace{FileNumber(3), 100};

TEST(LsmFormat, ABlockComesBackAndEveryFlippedBitIsSeen) {
  const std::string raw = std::string(100, 'a') + "b" + std::string(100, 'c');
  for (const LsmCompression compression :
       {LsmCompression::kNone, LsmCompression::kLz4, LsmCompression::kZstd}) {
    std::string bytes;
    AppendStoredBlock(BlockKind::kData, raw, compression, kPlace, bytes);
    EXPECT_EQ(bytes.size() < raw.size(), compression != LsmCompression::kNone);
    EXPECT_EQ(DecodeStoredBlock(bytes, BlockKind::kData, kPlace), raw);
    ExpectEveryFlippedBitIsSeen(bytes, [](const std::string& b) {
      return DecodeStoredBlock(b, BlockKind::kData, kPlace).has_value();
    });
  }
}

TEST(LsmFormat, AWholeBlockOfAnotherPlaceOrKindIsRefused) {
  std::string bytes;
  AppendStoredBlock(BlockKind::kData, "contents", LsmCompression::kNone, kPlace, bytes);
  EXPECT_TRUE(DecodeStoredBlock(bytes, BlockKind::kData, kPlace).has_value());
  EXPECT_FALSE(DecodeStoredBlock(bytes, BlockKind::kIndex, kPlace).has_value());
  EXPECT_FALSE(DecodeStoredBlock(bytes, BlockKind::kData, {FileNumber(3), 101}).has_value());
  EXPECT_FALSE(DecodeStoredBlock(bytes, BlockKind::kData, {FileNumber(4), 100}).has_value());
}

TEST(LsmFormat, AFooterComesBackAndEveryFlippedBitIsSeen) {
  const Footer footer{FileNumber(3), 100, 200};
  const std::string bytes = EncodeFooter(footer);
  EXPECT_EQ(bytes.size(), kFooterBytes);
  EXPECT_EQ(DecodeFooter(bytes, FileNumber(3)), footer);
  EXPECT_FALSE(DecodeFooter(bytes, FileNumber(4)).has_value());
  ExpectEveryFlippedBitIsSeen(
      bytes, [](const std::string& b) { return DecodeFooter(b, FileNumber(3)).has_value(); });
}

// --- The manifest ---

VersionEdit AddsTable(uint64_t number) {
  VersionEdit edit;
  edit.next_file = FileNumber(number + 1);
  PlacedTable table;
  table.info.number = FileNumber(number);
  table.info.data_end = table.info.bytes = 1;
  table.info.smallest = table.info.largest = MetaKey("k");
  edit.added.push_back(std::move(table));
  return edit;
}

std::string ManifestOf(uint64_t edits, uint32_t copy) {
  std::string bytes = EncodeManifestHeader(copy);
  for (uint64_t i = 1; i <= edits; ++i) {
    bytes += EncodeEdit(AddsTable(i), EditNumber(i), copy, bytes.size());
  }
  return bytes;
}

TEST(LsmManifest, DamageIsToldFromATornTail) {
  const std::string whole = ManifestOf(3, 1);
  const size_t last_edit = ManifestOf(2, 1).size();
  EXPECT_TRUE(ParseManifest(whole, 1).whole);
  EXPECT_EQ(ParseManifest(whole, 1).tables.tables.size(), 3u);
  EXPECT_EQ(ParseManifest(whole, 2).last, EditNumber()) << "a copy passes for the other";
  for (size_t offset = 0; offset < whole.size(); ++offset) {
    std::string flipped = whole;
    flipped[offset] = static_cast<char>(flipped[offset] ^ 1);
    const ParsedManifest parsed = ParseManifest(flipped, 1);
    EXPECT_FALSE(parsed.whole) << offset;
    EXPECT_EQ(parsed.tables.tables.size(), parsed.last.value()) << offset;
    EXPECT_EQ(parsed.newest > parsed.last, offset < last_edit) << offset;
    const ParsedManifest cut = ParseManifest(whole.substr(0, offset), 1);
    EXPECT_EQ(cut.newest, cut.last) << offset;
  }
}

TEST(LsmManifest, AnEditThatCannotFollowChangesNothing) {
  TableSet tables;
  ASSERT_TRUE(tables.Apply(AddsTable(1)));
  const TableSet before = tables;
  VersionEdit twice = AddsTable(2);
  twice.added.push_back(AddsTable(1).added.front());
  EXPECT_FALSE(tables.Apply(twice));
  VersionEdit absent = AddsTable(2);
  absent.removed = {FileNumber(1), FileNumber(5)};
  EXPECT_FALSE(tables.Apply(absent));
  VersionEdit beyond = AddsTable(2);
  beyond.next_file = FileNumber(2);
  EXPECT_FALSE(tables.Apply(beyond));
  EXPECT_EQ(tables, before);
}

// --- Names and keys ---

TEST(LsmFormat, TableNamesComeBackAndNothingElseIsOne) {
  EXPECT_EQ(TableName(FileNumber(17)), "lsm-000017");
  EXPECT_EQ(ParseTableName("lsm-000017"), FileNumber(17));
  EXPECT_EQ(ParseTableName(TableName(FileNumber(12'345'678))), FileNumber(12'345'678));
  for (const char* name : {"", "lsm-", "lsm-17", "lsm-00001x", "lsm-0000017", "log-000001",
                           "lsm-manifest-1", "lsm-99999999999999999999"}) {
    EXPECT_FALSE(ParseTableName(name).has_value()) << name;
  }
}

using Names = std::pair<std::string, std::string>;  // of an object and of its element

RC_GTEST_PROP(LsmKey, TheOrderOfKeysIsThatOfObjectsThenElements, (const Names& a, const Names& b)) {
  const std::string key_a = ObjectPrefix(a.first) + a.second;
  const std::string key_b = ObjectPrefix(b.first) + b.second;
  RC_ASSERT((key_a < key_b) == (a < b));
  RC_ASSERT(ObjectOfKey(key_a) == a.first);
  RC_ASSERT(PrefixLength(key_a) == ObjectPrefix(a.first).size());
  RC_ASSERT((key_b < PrefixEnd(ObjectPrefix(a.first))) == (b.first <= a.first));
}

}  // namespace
}  // namespace paxosstore::storage::lsm
