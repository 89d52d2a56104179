// Roles and key prefixes, and the ways in which a client could try to get around them.
#include <gmock/gmock.h>

#include "core/model/command_table.h"
#include "core/model/script/script.h"
#include "net/server/command_rights.h"
#include "net/server/password_hash.h"
#include "net/server/permissions.h"
#include "net/server/server_command.h"
#include "tests/net/server_fixture.h"

namespace paxosstore::net {
namespace {

using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

class RightsTest : public ServerTest {
 protected:
  RightsTest() {
    const std::string hash = CryptPassword("pw", "$1$salt$");
    ServerOptions options;
    options.users = {{"root", hash},
                     {"writer", hash, UserRole::kWrite},
                     {"reader", hash, UserRole::kRead},
                     {"app", hash, UserRole::kWrite, {"app:", "q?"}}};
    StartServer(options);
    EXPECT_EQ(As("root", "MSET other{t} hidden app:{t} mine"), "+OK\r\n");
  }

  // Returns the replies to `commands`, which `user` sends as one pipeline on a new connection.
  std::string As(const std::string& user, const std::string& commands) {
    const auto wire = Connect();
    wire->Send("AUTH " + user + " pw\r\n" + commands + "\r\nQUIT\r\n");
    EXPECT_TRUE(RunUntil(loop_, [&] { return wire->closed; })) << commands;
    constexpr size_t kOkBytes = 5;
    return wire->got.substr(kOkBytes, wire->got.size() - 2 * kOkBytes);
  }

  static std::string InScript(const std::string& command) {
    return "EVAL 'return redis.call(unpack(ARGV))' 1 app:{t} " + command;
  }
};

// If this test fails for a new command, add it here or to net/server/command_rights.cc.
TEST_F(RightsTest, EveryServerCommandIsGrantedExplicitlyOrNeedsAnAdministrator) {
  std::set<std::string> refused;
  const auto visit = [&](std::string name) {
    if (FindCommandRights(name) != nullptr) return;
    std::ranges::replace(name, '|', ' ');
    EXPECT_THAT(As("writer", name), HasSubstr("needs the role admin")) << name;
    refused.insert(name);
  };
  for (const ServerCommand& command : AllServerCommands()) {
    const std::string name(command.name);
    if (command.handler != nullptr) visit(name);
    for (const ServerCommand& sub : command.subcommands) visit(name + "|" + std::string(sub.name));
  }
  const std::set<std::string> expected = {
      "client kill",  "client no-evict",  "client unblock",  "cluster backup",  "cluster change",
      "cluster dump", "cluster prepare",  "cluster recover", "cluster restore", "cluster stepback",
      "config get",   "config resetstat", "config set",      "debug log",       "flushall",
      "flushdb",      "function flush",   "monitor",         "script flush",    "script kill",
      "slowlog get",  "slowlog len",      "slowlog reset",   "cluster movekeys"};
  EXPECT_EQ(refused, expected);
}

TEST_F(RightsTest, NoDataCommandOnForeignKeysAndNoWriteOfAReaderReachesTheStore) {
  backend_.objects.clear();
  for (const model::CommandSpec& spec : model::AllCommands()) {
    if (spec.group == model::CommandGroup::kScripting) continue;
    std::string line(spec.name);
    if (spec.key_count == model::kKeysAfterStreams) line += " STREAMS";
    for (int i = 1; i < std::abs(spec.arity); ++i) line += " 1";
    EXPECT_THAT(As("app", line), StartsWith("-NOPERM")) << line;
    if ((spec.flags & model::kFlagWrite) == 0) continue;
    EXPECT_THAT(As("reader", line), StartsWith("-NOPERM")) << line;
  }
  EXPECT_THAT(backend_.objects, testing::IsEmpty());
}

TEST_F(RightsTest, ForeignKeysOfTheSameObjectAreRefusedAlsoInScripts) {
  for (const std::string command :
       {"GET other{t}", "MGET app:{t} other{t}", "MSET app:{t} 1 other{t} 1",
        "RENAME app:{t} other{t}", "COPY other{t} app:{t}2", "ZUNIONSTORE app:{t}z 1 other{t}",
        "XREAD STREAMS app:{t}s other{t} 0 0", "SORT app:{t}l BY other*", "SORT_RO app:{t}l GET *",
        "SORT app:{t}l GET app*", "SORT app:{t}l STORE other{t}",
        "SORT app:{t}l STORE other{t} BY store", "HSCAN other{t} 0", "PUBLISH other m",
        "SPUBLISH other{t} m"}) {
    EXPECT_THAT(As("app", command), StartsWith("-NOPERM")) << command;
    EXPECT_THAT(As("app", InScript(command)), StartsWith("-NOPERM")) << command;
  }
  EXPECT_EQ(As("root", "GET other{t}"), "$6\r\nhidden\r\n");
}

TEST_F(RightsTest, ForeignNamesCannotBeListedOrSubscribedTo) {
  for (const char* command :
       {"KEYS *", "KEYS app*", "KEYS q?*", "KEYS [a]pp:*", "SCAN 0", "SCAN 0 MATCH app:* MATCH *",
        "SCAN 0 TYPE match app:*", "RANDOMKEY", "SUBSCRIBE app:1 other", "SSUBSCRIBE other",
        "PSUBSCRIBE app:* *", "PUBSUB CHANNELS", "PUBSUB SHARDCHANNELS *", "PUBSUB NUMSUB other",
        "WATCH app:1 other", "DEL app:1 other", "GET {app:}x"}) {
    EXPECT_THAT(As("app", command), StartsWith("-NOPERM")) << command;
  }
  for (const char* command : {"KEYS *", "KEYS other{t}*", "SCAN 0", "SCAN 0 MATCH other{t}*"})
    EXPECT_THAT(As("app", InScript(command)), Not(HasSubstr("\nother{t}"))) << command;
}

TEST_F(RightsTest, AUserWithPrefixesCanDoWhatLibrariesDo) {
  for (const char* command :
       {"HELLO 3", "CLIENT SETNAME a", "CLIENT SETINFO lib-name a", "SELECT 0", "INFO",
        "CLUSTER SLOTS", "SCRIPT LOAD return", "MSET app:1 other q?2 other", "KEYS q\\?*",
        "SCAN 0 COUNT 5 MATCH app:*",
        "SORT app:{t}l BY nosort GET # GET app:{t}*->f STORE app:{t}m", "PSUBSCRIBE app:*",
        "PUBLISH app:1 other"}) {
    EXPECT_THAT(As("app", command), Not(StartsWith("-"))) << command;
  }
  EXPECT_EQ(As("app", InScript("GET app:{t}")), "$4\r\nmine\r\n");
  EXPECT_THAT(As("app", "CLIENT NOSUCH"), StartsWith("-ERR unknown subcommand"));
}

TEST_F(RightsTest, AScriptRunsWithTheRightsOfItsCaller) {
  const std::string source = "return redis.call('GETDEL', 'other{t}')";
  const std::string by_name = "EVALSHA " + model::Sha1Hex(source) + " 1 app:{t}";
  EXPECT_THAT(As("reader", by_name), StartsWith("-NOSCRIPT"));
  As("root", "SCRIPT LOAD \"" + source + "\"");
  EXPECT_THAT(As("app", by_name), StartsWith("-NOPERM"));
  EXPECT_THAT(As("app", "MULTI\r\n" + by_name + "\r\nEXEC"), HasSubstr("-NOPERM"));
  EXPECT_THAT(As("app", "EVAL \"#!key-prefixes 6f\\n" + source + "\" 1 app:{t}"),
              StartsWith("-ERR"));
  EXPECT_THAT(As("app", "EVAL \"#!lua\\n" + source + "\" 1 app:{t}"), StartsWith("-NOPERM"));
  EXPECT_THAT(As("app", "EVAL \"return redis.call('PUBLISH', 'other', 1)\" 0"),
              StartsWith("-NOPERM"));
  EXPECT_THAT(As("reader", by_name), StartsWith("-ERR Write commands"));
  EXPECT_THAT(As("reader", InScript("PUBLISH c m")), StartsWith("-ERR Write commands"));
  EXPECT_EQ(As("reader", InScript("GET other{t}")), "$6\r\nhidden\r\n");
  EXPECT_EQ(As("writer", by_name), "$6\r\nhidden\r\n");
}

TEST_F(RightsTest, ARefusalAbortsTheTransaction) {
  for (const std::string begin : {"MULTI\r\nGET other{t}", "MULTI\r\nCONFIG SET timeout 1",
                                  "MULTI\r\nAUTH root pw", "WATCH other{t}\r\nMULTI"}) {
    EXPECT_THAT(As("app", begin + "\r\nDEL app:{t}\r\nEXEC"), HasSubstr("-EXECABORT")) << begin;
  }
  EXPECT_EQ(As("app", "EXISTS app:{t}"), ":1\r\n");
}

TEST_F(RightsTest, RightsChangeOnlyWithASuccessfulLogin) {
  for (const std::string change : {"AUTH root wrong", "HELLO 2 AUTH root wrong", "RESET"})
    EXPECT_THAT(As("app", change + "\r\nGET other{t}"), HasSubstr("\n-NO")) << change;
  for (const std::string change : {"AUTH app pw", "HELLO 2 AUTH app pw", "RESET"})
    EXPECT_THAT(As("root", change + "\r\nGET other{t}"), HasSubstr("\n-NO")) << change;
  EXPECT_EQ(As("root", "MONITOR\r\nAUTH app pw\r\nPING"), "+OK\r\n+OK\r\n+PONG\r\n");
}

TEST_F(RightsTest, UsersDoNotShareRequestIds) {
  const auto id_of = [&](const char* user, const std::string& between = "") {
    As(user, "CLIENT ONCE 7 1\r\n" + between + "INCR app:n");
    return backend_.clients.back();
  };
  EXPECT_EQ(id_of("root"), 7u);
  EXPECT_EQ(id_of("app"), id_of("app"));
  EXPECT_EQ((std::set<uint64_t>{0, 7, id_of("app"), id_of("writer")}).size(), 4u);
  EXPECT_EQ(id_of("app", "INCR other\r\n"), 0u);
  const size_t submitted = backend_.clients.size();
  id_of("root", "AUTH app pw\r\n");
  EXPECT_EQ(backend_.clients.size(), submitted)
      << "it must run neither under that id nor without one";
}

TEST_F(RightsTest, OnlyAdministratorsSeeTheConnectionsOfOtherUsers) {
  const auto other = Connect();
  ASSERT_TRUE(Says(*other, "AUTH writer pw\r\nCLIENT SETNAME worker\r\n", "+OK\r\n+OK\r\n"));
  EXPECT_THAT(As("app", "CLIENT LIST"), Not(HasSubstr("worker")));
  EXPECT_THAT(As("writer", "CLIENT LIST"), HasSubstr("worker"));
  EXPECT_THAT(As("root", "CLIENT LIST"), HasSubstr("worker"));
}

TEST(ProtectedModeTest, OnlyLoopbackIsTrustedByDefault) {
  ServerOptions options;
  for (const char* local : {"127.0.0.1", "::1", "::ffff:127.0.0.1"})
    EXPECT_TRUE(IsTrusted(options, local));
  for (const char* remote : {"10.0.0.1", "::ffff:10.0.0.1", ""})
    EXPECT_FALSE(IsTrusted(options, remote));
  options.protected_mode = false;
  EXPECT_TRUE(IsTrusted(options, "10.0.0.1"));
  options.users.emplace_back();
  EXPECT_FALSE(IsTrusted(options, "127.0.0.1"));
}

}  // namespace
}  // namespace paxosstore::net
