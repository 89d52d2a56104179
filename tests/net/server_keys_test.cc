// KEYS and SCAN, with a store that has one shard.
#include <chrono>
#include <set>
#include <thread>

#include "net/server/page_selector.h"
#include "net/server/scan_cursor.h"
#include "tests/net/server_fixture.h"

namespace paxosstore::net {
namespace {

TEST_F(ServerTest, KeysTellsThoseThatMatch) {
  auto wire = Connect();
  EXPECT_TRUE(Says(*wire, "KEYS *\r\n", "*0\r\n"));
  EXPECT_TRUE(
      Says(*wire, "MSET {t}b 1 {t}a 2\r\nSET c 3\r\nRPUSH d 4\r\n", "+OK\r\n+OK\r\n:1\r\n"));
  EXPECT_TRUE(
      Says(*wire, "KEYS *\r\n", "*4\r\n$1\r\nc\r\n$1\r\nd\r\n$4\r\n{t}a\r\n$4\r\n{t}b\r\n"));
  EXPECT_TRUE(Says(*wire, "KEYS [b-d]\r\n", "*2\r\n$1\r\nc\r\n$1\r\nd\r\n"));
  EXPECT_TRUE(Says(*wire, "KEYS\r\n", "-ERR wrong number of arguments for 'keys' command\r\n"));
  backend_.outcome = Outcome::kRefused;
  EXPECT_TRUE(Says(*wire, "KEYS *\r\n", "-OVERLOADED not done: because\r\n"));
}

TEST_F(ServerTest, KeysGoesThroughAllPages) {
  auto wire = Connect();
  for (int i = 0; i < 600; ++i) {
    ASSERT_TRUE(Says(*wire, "SET k" + std::to_string(i) + " v\r\n", "+OK\r\n"));
  }
  wire->got.clear();
  wire->Send("KEYS *\r\nPING\r\n");
  ASSERT_TRUE(RunUntil(loop_, [&] { return wire->got.ends_with("+PONG\r\n"); }));
  EXPECT_TRUE(wire->got.starts_with("*600\r\n"));
}

TEST_F(ServerTest, KeysAndFlushAllEndThoughKeysComeAsFastAsTheyGo) {
  auto wire = Connect();
  std::string sets, answers;
  for (int i = 0; i < 2000; ++i) {
    sets += "SET k" + std::to_string(i) + " v\r\n";
    answers += "+OK\r\n";
  }
  ASSERT_TRUE(Says(*wire, sets, answers));
  backend_.others_write = true;
  EXPECT_TRUE(Says(*wire, "KEYS k7\r\n", "*1\r\n$2\r\nk7\r\n"));
  EXPECT_TRUE(Says(*wire, "FLUSHALL\r\nGET k7\r\n", "+OK\r\n$-1\r\n"));
}

TEST_F(ServerTest, FlushAllDoesNotSayNotDoneAfterAnUnknownOutcome) {
  auto wire = Connect();
  std::string sets, answers;
  for (int i = 0; i < 600; ++i) {
    sets += "SET k" + std::to_string(i) + " v\r\n";
    answers += "+OK\r\n";
  }
  ASSERT_TRUE(Says(*wire, sets, answers));
  backend_.hold = true;
  wire->got.clear();
  wire->Send("FLUSHALL\r\n");
  ASSERT_TRUE(RunUntil(loop_, [&] { return backend_.held.size() == 1; }));
  backend_.hold = false;
  backend_.outcome = Outcome::kUnknown;  // the first page is listed; the second is refused
  backend_.Release(0);
  ASSERT_TRUE(RunUntil(loop_, [&] { return !wire->got.empty(); }));
  EXPECT_TRUE(wire->got.starts_with("-UNKNOWN")) << wire->got;
}

TEST_F(ServerTest, FlushAllGoesThroughAllPagesAndSaysIfSomethingMayBeLeft) {
  auto wire = Connect();
  std::string sets, answers;
  for (int i = 0; i < 600; ++i) {
    sets += "SET k" + std::to_string(i) + " v\r\n";
    answers += "+OK\r\n";
  }
  ASSERT_TRUE(Says(*wire, sets, answers));
  EXPECT_TRUE(Says(*wire, "DBSIZE\r\nFLUSHALL\r\n", ":600\r\n+OK\r\n"));
  EXPECT_TRUE(Says(*wire, "DBSIZE\r\n", ":0\r\n"));
  ASSERT_TRUE(Says(*wire, sets, answers));
  backend_.hold = true;
  wire->got.clear();
  wire->Send("FLUSHALL\r\n");
  ASSERT_TRUE(RunUntil(loop_, [&] { return backend_.held.size() == 1; }));
  backend_.hold = false;
  backend_.lists_refused = true;  // from the second page on
  backend_.Release(0);
  ASSERT_TRUE(RunUntil(loop_, [&] { return !wire->got.empty(); }));
  EXPECT_EQ(wire->got,
            "-UNKNOWN the outcome is not known, it may be done now or later: not all keys are "
            "removed: because\r\n");
}

TEST_F(ServerTest, ScanTellsEachKeyAndEnds) {
  auto wire = Connect();
  std::set<std::string> all;
  for (int i = 0; i < 25; ++i) {
    const std::string key = "k" + std::to_string(i);
    all.insert(key);
    ASSERT_TRUE(Says(*wire, (i % 2 == 0 ? "SET " : "RPUSH ") + key + " v\r\n",
                     i % 2 == 0 ? "+OK\r\n" : ":1\r\n"));
  }
  std::set<std::string> told;
  std::string cursor = "0";
  int steps = 0;
  do {
    wire->got.clear();
    wire->Send("SCAN " + cursor + " COUNT 4 TYPE string\r\nPING\r\n");
    ASSERT_TRUE(RunUntil(loop_, [&] { return wire->got.ends_with("+PONG\r\n"); }));
    std::istringstream lines(wire->got);
    std::vector<std::string> words;
    for (std::string line; std::getline(lines, line);)
      words.push_back(line.substr(0, line.size() - 1));
    cursor = words.at(2);
    for (const std::string& word : words) {
      if (word.starts_with('k')) told.insert(word);
    }
    ++steps;
  } while (cursor != "0" && steps < 100);
  EXPECT_GE(steps, 6);
  std::erase_if(all, [](const std::string& key) { return std::stoi(key.substr(1)) % 2 == 1; });
  EXPECT_EQ(told, all);
}

// One object may hold more keys than anybody wants to hear of at once.
TEST_F(ServerTest, KeysUnderOneTagComeInPieces) {
  auto wire = Connect();
  std::string set = "MSET";
  for (int i = 0; i < 2500; ++i) set += " {t}" + std::to_string(i) + " v";
  ASSERT_TRUE(Says(*wire, set + "\r\n", "+OK\r\n"));
  wire->got.clear();
  wire->Send("KEYS *\r\n");
  ASSERT_TRUE(RunUntil(loop_, [&] { return wire->got.size() > 2500 * 8; }));
  EXPECT_TRUE(wire->got.starts_with("*2500\r\n"));
  wire->got.clear();
  wire->Send("SCAN 0 COUNT 5000\r\n");
  ASSERT_TRUE(RunUntil(loop_, [&] { return wire->got.size() > 1000 * 8; }));
  // A thousand keys, and the few that share the place of the last one.
  EXPECT_NEAR(std::stoi(wire->got.substr(wire->got.find("\r\n*") + 3)), 1002, 2);
}

TEST_F(ServerTest, AnInvalidCursorIsAnError) {
  auto wire = Connect();
  EXPECT_TRUE(Says(*wire, "SET k v\r\n", "+OK\r\n"));
  EXPECT_TRUE(Says(*wire, "SCAN 12345\r\n", "-ERR invalid cursor\r\n"));
  EXPECT_TRUE(Says(*wire, "SCAN x\r\n", "-ERR invalid cursor\r\n"));
  EXPECT_TRUE(Says(*wire, "SCAN 0 COUNT 0\r\n", "-ERR syntax error\r\n"));
}

TEST_F(ServerTest, HscanTellsEachFieldOnceAndEnds) {
  auto wire = Connect();
  EXPECT_TRUE(Says(*wire, "HSCAN h 0\r\n", "*2\r\n$1\r\n0\r\n*0\r\n"));
  EXPECT_TRUE(Says(*wire, "HSET h a 1 b 2 c 3\r\n", ":3\r\n"));
  EXPECT_TRUE(Says(*wire, "HSCAN h 0 MATCH [bc]\r\n",
                   "*2\r\n$1\r\n0\r\n*4\r\n$1\r\nb\r\n$1\r\n2\r\n$1\r\nc\r\n$1\r\n3\r\n"));
  wire->got.clear();
  wire->Send("HSCAN h 0 COUNT 2\r\nPING\r\n");
  ASSERT_TRUE(RunUntil(loop_, [&] { return wire->got.ends_with("+PONG\r\n"); }));
  std::istringstream lines(wire->got);
  std::string line, cursor;
  std::getline(lines, line);
  std::getline(lines, line);
  std::getline(lines, cursor);
  cursor.pop_back();
  EXPECT_NE(cursor, "0");
  const char last = std::ranges::max({"a", "b", "c"}, {}, PlaceOf)[0];
  const std::string pair = {last, '\r', '\n', '$',
                            '1',  '\r', '\n', static_cast<char>(last - 'a' + '1')};
  EXPECT_TRUE(
      Says(*wire, "HSCAN h " + cursor + "\r\n", "*2\r\n$1\r\n0\r\n*2\r\n$1\r\n" + pair + "\r\n"));
  EXPECT_TRUE(
      Says(*wire, "SET s v\r\nHSCAN s 0\r\n",
           "+OK\r\n-WRONGTYPE Operation against a key holding the wrong kind of value\r\n"));
}

// Node 1 of six holds half of the keys.
TEST_F(ServerTest, WhereNothingIsPassedOnClientsAreToldWhereAKeyIs) {
  placement_ =
      Placement({Placement::Nodes{NodeId(1), NodeId(4)}, Placement::Nodes{NodeId(2), NodeId(5)},
                 Placement::Nodes{NodeId(3), NodeId(6)}},
                1);
  ServerOptions options;
  options.forward = false;
  StartServer(options);
  auto wire = Connect();
  std::string here, there;
  for (char key = 'a'; key <= 'z'; ++key) {
    const std::string name(1, key);
    (placement_.InitialMembersOf(ShardId()).Holds(NodeId(1), name) ? here : there) = name;
  }
  const std::string node = std::to_string(
      placement_.PreferredReplica(there, placement_.InitialMembersOf(ShardId())).value());
  const std::string moved =
      "-MOVED " + std::to_string(SlotOfObject(there)) + " h" + node + ":" + node + "\r\n";
  EXPECT_TRUE(Says(*wire, "SET " + here + " 1\r\n", "+OK\r\n"));
  EXPECT_TRUE(Says(*wire, "SET " + there + " 1\r\n", moved));
  EXPECT_TRUE(Says(*wire, "MGET " + here + " " + there + "\r\n", moved));
  EXPECT_TRUE(Says(*wire, "MULTI\r\nGET " + there + "\r\nEXEC\r\n", "+OK\r\n+QUEUED\r\n" + moved));
}

TEST_F(ServerTest, NothingOvertakesACommandThatMayWait) {
  auto wire = Connect();
  backend_.hold = true;
  wire->Send("GET a\r\nBLPOP {t}l 0\r\nSET b 1\r\n");
  ASSERT_TRUE(RunUntil(loop_, [&] { return backend_.held.size() == 2; }));
  backend_.Release(0);
  Settle();
  EXPECT_EQ(wire->got, "$-1\r\n");
  EXPECT_EQ(backend_.objects, (std::vector<std::string>{"a", "t"}));
  backend_.Release(0);
  ASSERT_TRUE(RunUntil(loop_, [&] { return backend_.objects.size() == 3; }));
  backend_.hold = false;
}

// Otherwise an element would be taken for nobody.
TEST_F(ServerTest, WhoHangsUpWaitsNoMore) {
  auto wire = Connect();
  backend_.hold = true;
  wire->Send("BLPOP l 0\r\n");
  ASSERT_TRUE(RunUntil(loop_, [&] { return backend_.held.size() == 1; }));
  wire->socket.close();
  EXPECT_TRUE(RunUntil(loop_, [&] { return backend_.stopped.size() == 1; }));
}

TEST_F(ServerTest, TheIdleTimeoutBeginsAfterTheReplyToALongWait) {
  auto wire = Connect();
  ASSERT_TRUE(Says(*wire, "RPUSH l job\r\n", ":1\r\n"));
  backend_.hold = true;
  wire->Send("CONFIG SET timeout 1\r\nBLPOP l 0\r\n");
  ASSERT_TRUE(RunUntil(loop_, [&] { return backend_.held.size() == 1; }));
  // The loop stands still, so that the answer and the check for idle clients are due together.
  std::this_thread::sleep_for(std::chrono::milliseconds(1100));
  const Instant answered_at = clock_.Now();
  backend_.Release(0);
  ASSERT_TRUE(RunUntil(loop_, [&] { return wire->closed; }));
  EXPECT_EQ(wire->got, ":1\r\n+OK\r\n*2\r\n$1\r\nl\r\n$3\r\njob\r\n");
  EXPECT_GT(clock_.Now() - answered_at, Seconds(1));
}

// Scans `names` names with selectors, and returns the number of calls.
int CallsOfScan(PageSelector::PlaceFn place_of, int names, const std::string& value) {
  std::set<std::string> seen;
  int calls = 0;
  for (std::optional<uint64_t> from = 0; from.has_value(); ++calls) {
    PageSelector selector({place_of, *from, 10});
    for (int i = 0; i < names; ++i) selector.Offer(std::to_string(i), value);
    const PageSelector::Page page = std::move(selector).Finish();
    for (const auto& item : page.items) EXPECT_TRUE(seen.insert(item.name).second);
    from = page.next;
  }
  EXPECT_EQ(std::ssize(seen), names);
  return calls;
}

TEST(PageSelector, PagesHoldWholePlacesGrowWithTheNamesAndAreLimitedInBytes) {
  EXPECT_EQ(CallsOfScan(PlaceOfField, 500, ""), 50);
  EXPECT_EQ(CallsOfScan([](std::string_view name) { return PlaceOf(name) % 4; }, 500, ""), 4);
  EXPECT_EQ(CallsOfScan(PlaceOfField, 64'000, ""), 16);
  EXPECT_EQ(CallsOfScan(PlaceOfField, 9, std::string(8 << 20, 'v')), 3);
}

}  // namespace
}  // namespace paxosstore::net
