// EVAL, EVALSHA, SCRIPT.
#include "core/model/script/script.h"
#include "net/server/script_cache.h"
#include "tests/net/server_fixture.h"

namespace paxosstore::net {
namespace {

constexpr char kSha[] = "1fa00e76656cc152ad327c13fe365858fd7be306";  // of "return 42"

TEST_F(ServerTest, AScriptIsKnownByItsNameOnceItWasSeen) {
  auto wire = Connect();
  const std::string call = std::string("EVALSHA ") + kSha + " 1 k\r\n";
  const std::string unknown = "-NOSCRIPT No matching script. Please use EVAL.\r\n";
  EXPECT_TRUE(Says(*wire, call, unknown));
  EXPECT_TRUE(Says(*wire, "EVAL \"return 42\" 1 k\r\n", ":42\r\n"));
  EXPECT_TRUE(Says(*wire, call, ":42\r\n"));
  EXPECT_TRUE(Says(*wire, std::string("SCRIPT EXISTS x ") + kSha + "\r\n", "*2\r\n:0\r\n:1\r\n"));
  EXPECT_TRUE(Says(*wire, "SCRIPT FLUSH\r\n" + call, "+OK\r\n" + unknown));
  EXPECT_TRUE(Says(*wire, "SCRIPT LOAD \"return 42\"\r\nevalsha_ro" + call.substr(7),
                   std::string("$40\r\n") + kSha + "\r\n:42\r\n"));
  EXPECT_TRUE(Says(*wire, "SCRIPT LOAD \"return (\"\r\n",
                   "-ERR Error compiling script (new function): user_script:1: unexpected symbol "
                   "near '<eof>'\r\n"));
}

TEST_F(ServerTest, AScriptIsOneStepOfATransaction) {
  auto wire = Connect();
  EXPECT_TRUE(Says(*wire,
                   "MULTI\r\nSET k 5\r\nEVAL \"return redis.call('incr',KEYS[1])\" 1 k\r\n"
                   "EVAL \"return 1\" 0\r\nEXEC\r\n",
                   "+OK\r\n+QUEUED\r\n+QUEUED\r\n+QUEUED\r\n*3\r\n+OK\r\n:6\r\n:1\r\n"));
}

TEST_F(ServerTest, AScriptOnKeysOfSeveralObjectsIsRefused) {
  auto wire = Connect();
  EXPECT_TRUE(Says(*wire, "EVAL \"return 1\" 2 a b\r\n",
                   "-CROSSSLOT Keys in request don't hash to the same slot: give all of them the "
                   "same {tag}, or declare their prefix or database in single_objects in the "
                   "nodes' configuration\r\n"));
}

constexpr char kPublishingScript[] = "EVAL \"return redis.call('publish','c','m')\" ";
constexpr char kScriptSubscribed[] = "*3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n";
constexpr char kScriptMessage[] = "*3\r\n$7\r\nmessage\r\n$1\r\nc\r\n$1\r\nm\r\n";

TEST_F(ServerTest, AScriptPublishesOnlyAfterItAndEarlierCommandsHaveTakenEffect) {
  auto listener = Connect();
  ASSERT_TRUE(Says(*listener, "SUBSCRIBE c\r\n", kScriptSubscribed));
  backend_.hold = true;
  const std::string script = kPublishingScript;
  auto wire = Connect();
  for (const std::string& commands : {script + "1 k\r\n", "SET k 1\r\n" + script + "0\r\n",
                                      "MULTI\r\nSET k 1\r\n" + script + "0\r\nEXEC\r\n"}) {
    wire->got.clear();
    listener->got.clear();
    wire->Send(commands);
    RunUntil(loop_, [&] { return !backend_.held.empty(); });
    Settle();
    EXPECT_EQ(listener->got, "") << commands;
    backend_.Release(0);
    RunUntil(loop_, [&] { return wire->got.ends_with(":0\r\n") && !listener->got.empty(); });
    EXPECT_EQ(listener->got, kScriptMessage) << commands;
  }
}

TEST_F(ServerTest, AScriptPublishesAlthoughItsClientHasGone) {
  auto listener = Connect(), wire = Connect(), killer = Connect();
  ASSERT_TRUE(Says(*listener, "SUBSCRIBE c\r\n", kScriptSubscribed));
  backend_.hold = true;
  wire->Send(std::string(kPublishingScript) + "1 k\r\n");
  RunUntil(loop_, [&] { return !backend_.held.empty(); });
  ASSERT_TRUE(Says(*killer, "CLIENT KILL TYPE normal\r\n", ":1\r\n"));
  backend_.Release(0);
  EXPECT_TRUE(Says(*listener, "", kScriptMessage));
}

TEST(ScriptCacheTest, TheLeastRecentlyUsedScriptsAreEvicted) {
  ScriptCache cache;
  const std::string used = cache.Add("return 1"), unused = cache.Add("return 2");
  std::string last;
  for (char c = 'a'; c < 'z'; ++c) {
    last = cache.Add("--" + std::string(1 << 20, c));
    std::vector<std::string> argv = {"EVALSHA", used, "0"};
    cache.Resolve(argv);
    ASSERT_EQ(argv[1], "return 1");
  }
  EXPECT_FALSE(cache.Has(unused));
  EXPECT_TRUE(cache.Has(last));
}

TEST(ScriptCacheTest, GeneratedScriptsDoNotEvictThoseThatClientsCallByName) {
  ScriptCache cache;
  const auto send = [&cache](const char* command, const std::string& script) {
    std::vector<std::string> argv = {command, script, "0"};
    cache.Resolve(argv);
  };
  const std::string loaded = cache.Add("return 1");
  send("EVAL", "return 2");
  send("EVAL", "return 42");
  send("EVALSHA", kSha);
  for (char c = 'a'; c < 'z'; ++c) send("EVAL", "--" + std::string(1 << 20, c));
  EXPECT_TRUE(cache.Has(loaded));
  EXPECT_TRUE(cache.Has(kSha));
  EXPECT_FALSE(cache.Has(model::Sha1Hex("return 2")));
}

}  // namespace
}  // namespace paxosstore::net
