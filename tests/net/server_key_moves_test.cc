// Commands that visit all keys, at a node that has not learned of a key move. The tests change the
// cluster's record of declarations without telling the server, which regards itself as a member.
#include "absl/strings/str_split.h"
#include "core/cluster/declaration_record.h"
#include "core/cluster/members_object.h"
#include "net/server/scan_cursor.h"
#include "tests/net/server_fixture.h"

namespace paxosstore::net {
namespace {

class KeyMoveTest : public ServerTest {
 protected:
  void SetUp() override {
    reads_declarations_ = true;
    wire_ = Connect();
    ASSERT_TRUE(Says(*wire_, "MSET a 1 b 2 c 3\r\n", "+OK\r\n"));
  }

  void StoreMoves(uint64_t moves) {
    DeclarationRecord record;
    record.committed_moves = moves;
    Request request;
    request.object = kDeclarationsObject;
    request.commands.push_back(
        std::get<model::Command>(model::ParseCommand({"SET", "record", Encode(record)})));
    backend_.Submit(std::move(request), [](Result) {});
  }
  void TellServer(uint64_t moves) {
    DeclarationStatus status;
    status.committed_moves = moves;
    server_->SetDeclarations(status);
    Settle();
  }

  std::string Ask(const std::string& command) {
    wire_->got.clear();
    wire_->Send(command + "\r\nPING\r\n");
    EXPECT_TRUE(RunUntil(loop_, [&] { return wire_->got.ends_with("+PONG\r\n"); }));
    return wire_->got;
  }
  // Returns the cursor in the reply to one call of SCAN, or else the error.
  std::string Scan(const std::string& cursor) {
    const std::vector<std::string> lines =
        absl::StrSplit(Ask("SCAN " + cursor + " COUNT 1"), "\r\n");
    return lines[0] == "*2" ? lines[2] : lines[0];
  }

  std::unique_ptr<Wire> wire_;
};

constexpr char kCursorIsOutdated[] =
    "-ERR not done: keys have moved to another object since this scan began; start again with "
    "cursor 0";

TEST_F(KeyMoveTest, WalksFailUntilTheNodeKnowsTheMove) {
  StoreMoves(1);
  for (const char* read : {"KEYS *", "SCAN 0", "RANDOMKEY"})
    EXPECT_TRUE(Ask(read).starts_with("-OVERLOADED not done: keys were moving")) << read;
  TellServer(1);
  for (const char* read : {"KEYS *", "SCAN 0", "RANDOMKEY"}) EXPECT_NE(Ask(read)[0], '-') << read;
  for (const char* flush : {"FLUSHALL", "FLUSHDB"}) {
    backend_.hold = true;
    wire_->got.clear();
    wire_->Send(std::string(flush) + "\r\n");
    ASSERT_TRUE(RunUntil(loop_, [&] { return backend_.held.size() == 1; }));
    backend_.hold = false;
    StoreMoves(2);
    backend_.Release(0);
    ASSERT_TRUE(RunUntil(loop_, [&] { return !wire_->got.empty(); }));
    EXPECT_TRUE(wire_->got.starts_with("-UNKNOWN")) << flush << wire_->got;
  }
}

TEST_F(KeyMoveTest, ACursorIsValidUntilTheNextMoveWhateverTheNodeKnows) {
  const std::string before = Scan("0");
  StoreMoves(1);
  EXPECT_EQ(Scan(before), kCursorIsOutdated);
  TellServer(1);
  EXPECT_EQ(Scan(before), kCursorIsOutdated);
  const std::string after = Scan("0"), next = Scan(after);
  ASSERT_NE(next[0], '-') << next;
  TellServer(0);
  EXPECT_EQ(Scan(after), next);
}

TEST_F(KeyMoveTest, OtherDatabasesAreNotAffected) {
  StoreMoves(1);
  Ask("SELECT 1");
  for (const char* command : {"KEYS *", "SCAN 0", "RANDOMKEY", "FLUSHDB"})
    EXPECT_NE(Ask(command)[0], '-') << command;
}

TEST_F(KeyMoveTest, AClusterWithoutDeclarationsDoesNotReadTheRecord) {
  reads_declarations_ = false;
  for (const char* command : {"KEYS *", "SCAN 0", "RANDOMKEY", "FLUSHALL"})
    EXPECT_NE(Ask(command)[0], '-') << command;
  EXPECT_EQ(std::ranges::count(backend_.objects, kDeclarationsObject), 0);
}

TEST(ScanCursor, KeepsItsEpochAndStaysApartFromThoseOfHscan) {
  EXPECT_EQ(ScanCursorOf({1, 2, 3}, 2), (uint64_t{1} << 52) + (uint64_t{1} << 40) + (2 << 12) + 3);
  for (const uint32_t shards : {1, 2, 3, 63, 64}) {
    for (uint64_t moves = 0; moves < 5000; ++moves) {
      const uint32_t epoch = ScanEpochOf(moves, shards);
      const uint64_t last = ScanCursorOf({shards - 1, kObjectPlaces - 1, 4095, epoch}, shards);
      ASSERT_LT(last, FieldCursorOf(0));
      const ScanPosition parsed = ParseScanCursor(std::to_string(last), shards).value();
      ASSERT_EQ(std::pair(parsed.shard, parsed.epoch), std::pair(shards - 1, epoch));
      ASSERT_NE(epoch, ScanEpochOf(moves + 1, shards));
      ASSERT_EQ(ScanCursorOf({shards - 1, kObjectPlaces, 0, epoch}, shards), 0u);
    }
    EXPECT_FALSE(ParseScanCursor(std::to_string(FieldCursorOf(0)), shards).has_value());
  }
}

}  // namespace
}  // namespace paxosstore::net
