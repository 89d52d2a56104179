// MULTI, EXEC, DISCARD, WATCH, UNWATCH.
#include "tests/net/server_fixture.h"

namespace paxosstore::net {
namespace {

TEST_F(ServerTest, ATransactionIsOneRequest) {
  auto wire = Connect();
  EXPECT_TRUE(Says(*wire, "MULTI\r\nINCR {t}a\r\nPING\r\nRPUSH {t}b x y\r\nGET {t}a\r\nEXEC\r\n",
                   "+OK\r\n+QUEUED\r\n+QUEUED\r\n+QUEUED\r\n+QUEUED\r\n"
                   "*4\r\n:1\r\n+PONG\r\n:2\r\n$1\r\n1\r\n"));
  EXPECT_EQ(backend_.objects, (std::vector<std::string>{"t"}));
  EXPECT_TRUE(Says(*wire, "MULTI\r\nEXEC\r\n", "+OK\r\n*0\r\n"));
  EXPECT_TRUE(Says(*wire, "MULTI\r\nSET {t}a z\r\nINCR {t}a\r\nEXEC\r\n",
                   "+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n+OK\r\n"
                   "-ERR value is not an integer or out of range\r\n"));
}

TEST_F(ServerTest, NothingOfABrokenTransactionIsDone) {
  auto wire = Connect();
  const std::string aborted = "-EXECABORT Transaction discarded because of previous errors.\r\n";
  EXPECT_TRUE(Says(*wire, "MULTI\r\nSET a 1\r\nSET a\r\nSET a 2\r\nEXEC\r\nGET a\r\n",
                   "+OK\r\n+QUEUED\r\n-ERR wrong number of arguments for 'set' command\r\n"
                   "+QUEUED\r\n" +
                       aborted + "$-1\r\n"));
  EXPECT_TRUE(Says(*wire, "MULTI\r\nDISCARD now\r\nEXEC\r\n",
                   "+OK\r\n-ERR wrong number of arguments for 'discard' command\r\n" + aborted));
  EXPECT_TRUE(Says(*wire, "MULTI\r\nFLUSHALL\r\nEXEC\r\n",
                   "+OK\r\n-ERR 'flushall' is not possible inside MULTI\r\n" + aborted));
  EXPECT_TRUE(
      Says(*wire, "MULTI\r\nSET a 1\r\nDISCARD\r\nGET a\r\n", "+OK\r\n+QUEUED\r\n+OK\r\n$-1\r\n"));
  EXPECT_TRUE(Says(*wire, "MULTI\r\nSET a 1\r\nSET b 1\r\nEXEC\r\nGET a\r\n",
                   "+OK\r\n+QUEUED\r\n+QUEUED\r\n-CROSSSLOT Keys in request don't hash to the same "
                   "slot: give all of them the same {tag}, or declare their prefix or database in "
                   "single_objects in the nodes' configuration\r\n$-1\r\n"));
  EXPECT_TRUE(Says(*wire, "EXEC\r\nDISCARD\r\n",
                   "-ERR EXEC without MULTI\r\n-ERR DISCARD without MULTI\r\n"));
  EXPECT_TRUE(Says(*wire, "MULTI\r\nMULTI\r\nWATCH a\r\nEXEC\r\n",
                   "+OK\r\n-ERR MULTI calls can not be nested\r\n"
                   "-ERR WATCH inside MULTI is not allowed\r\n*0\r\n"));
}

TEST_F(ServerTest, AWatchedKeyThatChangesStopsTheTransaction) {
  auto one = Connect(), other = Connect();
  ASSERT_TRUE(Says(*one, "SET {t}a 1\r\nWATCH {t}a {t}b\r\n", "+OK\r\n+OK\r\n"));
  ASSERT_TRUE(Says(*other, "SET {t}b 1\r\n", "+OK\r\n"));
  EXPECT_TRUE(Says(*one, "MULTI\r\nSET {t}a 2\r\nEXEC\r\nGET {t}a\r\n",
                   "+OK\r\n+QUEUED\r\n*-1\r\n$1\r\n1\r\n"));
  EXPECT_TRUE(Says(*one, "MULTI\r\nSET {t}a 2\r\nEXEC\r\n", "+OK\r\n+QUEUED\r\n*1\r\n+OK\r\n"))
      << "watched once";
  EXPECT_TRUE(Says(*one, "WATCH {t}a\r\nSET {t}a 3\r\nUNWATCH\r\nMULTI\r\nPING\r\nEXEC\r\n",
                   "+OK\r\n+OK\r\n+OK\r\n+OK\r\n+QUEUED\r\n*1\r\n+PONG\r\n"));
  EXPECT_TRUE(Says(*one, "WATCH {t}a\r\nSET {t}a 4\r\nMULTI\r\nPING\r\nEXEC\r\n",
                   "+OK\r\n+OK\r\n+OK\r\n+QUEUED\r\n*-1\r\n"))
      << "also if nothing else asks the store";
  EXPECT_TRUE(Says(*one, "WATCH elsewhere\r\nMULTI\r\nGET {t}a\r\nEXEC\r\n",
                   "+OK\r\n+OK\r\n+QUEUED\r\n-CROSSSLOT Keys in request don't hash to the same "
                   "slot: give all of them the same {tag}, or declare their prefix or database in "
                   "single_objects in the nodes' configuration\r\n"));
}

TEST_F(ServerTest, NoMistakeLeavesATransactionUnguarded) {
  auto wire = Connect();
  EXPECT_TRUE(Says(
      *wire, "WATCH a\r\nEXEC\r\nDISCARD\r\nSET a 1\r\nMULTI\r\nEXEC\r\n",
      "+OK\r\n-ERR EXEC without MULTI\r\n-ERR DISCARD without MULTI\r\n+OK\r\n+OK\r\n*-1\r\n"));
  backend_.outcome = Outcome::kRefused;
  EXPECT_TRUE(Says(*wire, "WATCH a\r\nMULTI\r\nEXEC\r\nMULTI\r\nEXEC\r\n",
                   "-OVERLOADED not done: because\r\n+OK\r\n"
                   "-EXECABORT Transaction discarded because WATCH has failed.\r\n+OK\r\n*0\r\n"));
}

TEST_F(ServerTest, ANameIsForOneCommandWhateverBecomesOfIt) {
  auto wire = Connect();
  backend_.quorum = false;
  wire->Send("CLIENT ONCE 7 1\r\nINCR k\r\n");
  RunUntil(loop_, [&] { return wire->got.find("CLUSTERDOWN") != std::string::npos; });
  Settle();
  backend_.quorum = true;
  EXPECT_TRUE(Says(*wire, "INCR k\r\nCLIENT ONCE 7 2\r\nINCR k\r\nINCR k\r\n",
                   ":1\r\n+OK\r\n:2\r\n:3\r\n"));
  EXPECT_TRUE(Says(*wire, "CLIENT ONCE 7 3\r\nMULTI\r\nINCR k\r\nEXEC\r\n",
                   "+OK\r\n+OK\r\n+QUEUED\r\n*1\r\n:4\r\n"));
  EXPECT_TRUE(Says(*wire, "CLIENT ONCE 7 4\r\nMULTI\r\nDISCARD\r\nINCR k\r\n",
                   "+OK\r\n+OK\r\n+OK\r\n:5\r\n"));
  EXPECT_EQ(backend_.clients, (std::vector<uint64_t>{0, 7, 0, 7, 0}));
}

TEST_F(ServerTest, ANameMayHaveAToken) {
  auto wire = Connect();
  EXPECT_TRUE(Says(*wire, "CLIENT TOKEN\r\n", ":1234\r\n"));
  EXPECT_TRUE(Says(*wire,
                   "CLIENT ONCE 7 1 1234\r\nINCR k\r\nCLIENT ONCE 7 2 99 AGAIN\r\nINCR k\r\n"
                   "CLIENT ONCE 7 3 AGAIN\r\nINCR k\r\n",
                   "+OK\r\n:1\r\n+OK\r\n:2\r\n+OK\r\n:3\r\n"));
  EXPECT_EQ(backend_.tokens, (std::vector<uint64_t>{1234, 99, 0}));
  EXPECT_TRUE(Says(*wire, "CLIENT ONCE 7 4 -1\r\nCLIENT ONCE 7 4 1 2\r\n",
                   "-ERR the token must be one from CLIENT TOKEN\r\n-ERR syntax error\r\n"));
}

TEST_F(ServerTest, TheErrorOfAScriptWithoutKeysIsOneOfTheReplies) {
  EXPECT_TRUE(Says(*Connect(), "MULTI\r\nSET a 1\r\nEVAL return{err=ARGV[1]} 0 no\r\nEXEC\r\n",
                   "+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n+OK\r\n-no\r\n"));
}

TEST_F(ServerTest, ALongScriptWithoutKeysDelaysOnlyItsOwnConnection) {
  const std::string script = "EVAL \"for i=1,2e7 do end return 7\" 0\r\n";
  auto slow = Connect(), other = Connect();
  EXPECT_TRUE(Says(*slow, "PING\r\n" + script, "+PONG\r\n"));
  EXPECT_TRUE(Says(*other, "PING\r\n", "+PONG\r\n"));
  EXPECT_TRUE(
      Says(*slow, "MULTI\r\n" + script + "EXEC\r\n", ":7\r\n+OK\r\n+QUEUED\r\n*1\r\n:7\r\n"));
}

TEST_F(ServerTest, OnlyAFewScriptsWithoutKeysArePausedAtATime) {
  std::vector<decltype(Connect())> slow(10);
  for (auto& wire : slow) wire = Connect();
  auto other = Connect();
  for (auto& wire : slow)
    ASSERT_TRUE(Says(*wire, "PING\r\nEVAL \"while true do end\" 0\r\n", "+PONG\r\n"));
  other->Send("INFO commandstats\r\n");
  EXPECT_TRUE(RunUntil(
      loop_, [&] { return other->got.find("cmdstat_eval:calls=8,") != std::string::npos; }));
}

TEST_F(ServerTest, AKeyIsWatchedOnceUntilItIsLetGo) {
  auto wire = Connect();
  EXPECT_TRUE(Says(*wire, "WATCH a a\r\nWATCH a\r\nUNWATCH\r\nWATCH a\r\n",
                   "+OK\r\n+OK\r\n+OK\r\n+OK\r\n"));
  EXPECT_EQ(backend_.objects, (std::vector<std::string>{"a", "a"}));
}

}  // namespace
}  // namespace paxosstore::net
