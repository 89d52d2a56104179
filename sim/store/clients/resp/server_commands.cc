// The operations that are about a node rather than about keys: scripts that ask for the time, the
// routes of a cluster-aware client, and all other commands of the server.
#include <charconv>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "core/model/script/script.h"
#include "sim/store/clients/resp/resp_client.h"

namespace paxosstore::sim::resp {
namespace {

ORACLE_PROMISE(kFreshScriptsName, "scripts get fresh times and numbers",
               "Successive scripts see increasing times and different random numbers.");

// Short conversations about the commands that no other operation sends.
//
// Each step is a command, " > " and the shape of its reply (replies.h). "; " separates the steps. A
// command that ends with a line break is sent as it stands. "@" stands for a key that does not
// exist yet.
constexpr const char* kConversations[] = {
    "PING > +PONG; PING a > $a; PING a b > -ERR wrong; ECHO > -ERR wrong; TIME > *2",
    "SELECT 0 > +OK; SELECT 16 > -ERR DB; SELECT x > -ERR invalid; READONLY > +OK; QUIT > +OK",
    "HELLO > *14; HELLO 2 SETNAME a > *14; CLIENT GETNAME > $a; RESET > +RESET",
    "HELLO 4 > -NOPROTO; HELLO x > -ERR; HELLO 3 x > -ERR Syntax; AUTH a b c > -ERR syntax",
    "NOSUCH a > -ERR unknown; GET > -ERR wrong; CLIENT NOSUCH > -ERR unknown; CLIENT HELP > *",
    "INFO > $; INFO everything > $; INFO server clients > $; INFO nosuch > $",
    "DBSIZE > :; RANDOMKEY > $|_; FLUSHALL x > -ERR syntax; ACL WHOAMI > $default",
    "WAIT 1 0 > :; WAIT x 0 > -ERR; WAIT 1 x > -ERR; WAIT 1 -1 > -ERR; DEBUG LOG a > +OK",
    "CLIENT GETNAME > _; CLIENT SETNAME a > +OK; CLIENT INFO > $; CLIENT ID a > -ERR wrong",
    "CLIENT SETINFO lib-name a > +OK; CLIENT SETINFO lib-ver 1 > +OK; CLIENT SETINFO a b > -ERR",
    "CLIENT SETNAME 'a\\' b'\r\n > -ERR; CLIENT SETINFO lib-name \"a\\nb\"\r\n > -ERR",
    "CLIENT LIST > $; CLIENT LIST TYPE pubsub > $; CLIENT LIST TYPE master > $",
    "CLIENT LIST TYPE x > -ERR; CLIENT LIST ID x > -ERR; CLIENT LIST x > -ERR syntax",
    "CLIENT NO-EVICT on > +OK; CLIENT NO-TOUCH off > +OK; CLIENT NO-TOUCH x > -ERR syntax",
    "CLIENT KILL ID 999999999 > :0; CLIENT KILL a:1 > -ERR No such; CLIENT KILL ID 0 > -ERR",
    "CLIENT KILL ADDR a:1 LADDR a:1 USER a TYPE normal SKIPME no > :0; CLIENT KILL a b > -ERR",
    "CLIENT KILL TYPE x > -ERR; CLIENT KILL a b c > -ERR; CLIENT REPLY x > -ERR syntax",
    "CLIENT UNBLOCK 999999999 > :0; CLIENT UNBLOCK x > -ERR; CLIENT UNBLOCK 1 x > -ERR",
    "CLIENT ONCE 0 1 > -ERR; CLIENT ONCE a 1 > -ERR; CLIENT ONCE 1 1 -1 > -ERR; CLIENT TOKEN > :",
    "CLIENT REPLY SKIP\r\nECHO a\r\nECHO b\r\n > $b",
    "CLIENT REPLY OFF\r\nGET resp:none\r\nCLIENT REPLY ON\r\n > +OK; \r\n*0\r\nPING\n > +PONG",
    "COMMAND COUNT > :; COMMAND INFO get client eval nosuch > *4; COMMAND DOCS get client > *",
    "COMMAND LIST > *; COMMAND LIST FILTERBY PATTERN g* > *; COMMAND LIST x > -ERR",
    "COMMAND LIST FILTERBY ACLCAT string > *; COMMAND LIST FILTERBY MODULE a > *0",
    "COMMAND GETKEYS mset a 1 b 2 > *2; COMMAND GETKEYS ping a > -ERR; COMMAND GETKEYS x > -ERR",
    "COMMAND GETKEYS get a b > -ERR; COMMAND > *; COMMAND DOCS > *",
    "CONFIG GET * > *; CONFIG GET port > *2; CONFIG SET hz 20 > +OK; CONFIG RESETSTAT > +OK",
    "CONFIG SET a b > -ERR; CONFIG SET databases 2 > -ERR; CONFIG SET appendonly yes > +OK",
    "CONFIG SET timeout x > -ERR; CONFIG SET timeout -1 > -ERR; CONFIG SET maxclients 0 > -ERR",
    "CONFIG SET slowlog-log-slower-than 0 slowlog-max-len 4 > +OK; GET resp:none > _",
    "SLOWLOG GET > *; SLOWLOG GET -1 > *; SLOWLOG GET x > -ERR; SLOWLOG LEN > :",
    "SLOWLOG RESET > +OK; FUNCTION FLUSH > +OK; SCRIPT KILL > -NOTBUSY; SCRIPT FLUSH x > -ERR",
    "SCRIPT EXISTS a b > *2; SCRIPT LOAD ( > -ERR; EVALSHA a 0 > -NOSCRIPT; SCRIPT FLUSH > +OK",
    "CLUSTER INFO > $; CLUSTER NODES > $; CLUSTER SHARDS > *; CLUSTER KEYSLOT a > :15495",
    "PUBSUB CHANNELS > *; PUBSUB CHANNELS resp:* > *; PUBSUB NUMSUB a b > *4; PUBSUB NUMPAT > :",
    "HELLO 2 > *; SUBSCRIBE resp:a > *3; PING > *2; TIME > -ERR Can't; RESET > +RESET",
    "UNSUBSCRIBE > *3; PSUBSCRIBE resp:a* > *3; PUNSUBSCRIBE resp:a* > *3; PING > +PONG",
    "SCAN 7 > -ERR invalid cursor; SCAN x > -ERR invalid cursor; SCAN 0 COUNT 0 > -ERR",
    "HSCAN resp:none 7 > -ERR invalid cursor; HSCAN resp:none 0 x > -ERR",
    "EXEC > -ERR EXEC; DISCARD > -ERR DISCARD; MULTI > +OK; MULTI > -ERR; WATCH a > -ERR",
    "MULTI > +OK; PING > +QUEUED; GET resp:none > +QUEUED; EVAL return(1) 0 > +QUEUED; EXEC > *3",
    "MULTI > +OK; TIME > +QUEUED; PUBLISH resp:b a > +QUEUED; EXEC > *2",
    "MULTI > +OK; KEYS * > -ERR; GET > -ERR wrong; ECHO > -ERR wrong; EXEC > -EXECABORT",
    "MULTI > +OK; GET resp:none > +QUEUED; GET resp:other > +QUEUED; EXEC > -CROSSSLOT",
    "WATCH resp:none resp:none > +OK; WATCH resp:none > +OK; MULTI > +OK; EXEC > *0|_",
    "WATCH resp:none resp:other > +OK; UNWATCH > +OK; RENAME resp:none resp:other > -CROSSSLOT",
    "EVAL return{string.rep('x',3e5),{1}} 0 > *2; EVAL return(x) 0 > -ERR; EVAL a -1 > -ERR",
    "MONITOR > +OK; GET resp:none > _; PING > +PONG; RESET > +RESET",
    "COMMAND GETKEYS watch a b > *2; COMMAND GETKEYS hscan a 0 > *1; COMMAND GETKEYS watch > -ERR",
    "COMMAND INFO client|list client|x blpop > *3; COMMAND INFO > *; COMMAND COUNT x > -ERR wrong",
    "CONFIG SET maxclients 9999999 > -ERR; CONFIG SET slowlog-max-len -1 > -ERR; CONFIG x > -ERR",
    "CONFIG SET slowlog-log-slower-than -2 > -ERR; CONFIG SET a b c > -ERR; SLOWLOG GET 1 2 > -ERR",
    "CONFIG SET slowlog-log-slower-than 0 > +OK; GET @ > _; DBSIZE > :; SLOWLOG GET 1 > *",
    "CLUSTER BACKUP x > -ERR; CLUSTER DUMP a x > -ERR; CLUSTER DUMP {a}b 0 > -ERR no object",
    "SET @ 1 > +OK; CLUSTER DUMP @ 0 > ; CLUSTER MEMBERS > $; CLUSTER RECOVER a b > -ERR syntax",
    "CLUSTER PREPARE x > -ERR; CLUSTER STEPBACK 0 x > -ERR; CLUSTER CHANGE 0 x add 1 > -ERR",
    "PUBSUB CHANNELS a b > -ERR wrong; CLIENT ONCE 1 1 1 1 > -ERR syntax",
    "HELLO 3 > *; SUBSCRIBE @ > *3; PUBSUB CHANNELS @ > *1; PUBSUB NUMSUB @ > *2; QUIT > +OK",
    "HELLO 3 SETNAME \"a b\"\r\n > -ERR; ECHO \"\\x4A\\t\\q\"\r\n > $J\tq; CLIENT LIST ID 1 > $",
    "CLIENT LIST TYPE normal > $; CLIENT NO-EVICT x > -ERR; SCRIPT FLUSH ASYNC > +OK",
    "MULTI > +OK; UNWATCH > +QUEUED; EVAL a -1 > +QUEUED; EXEC > *2; MSET @ 1 @x > -ERR wrong",
    // The commands of a pipeline take effect in order, however a node executes them.
    "SET @ 1 > +OK; KEYS @ > *1; DEL @ > :1; KEYS @ > *0; SET @ 2 > +OK; DEL @ > :1",
    "SET @ 1 > +OK; RANDOMKEY > $; HSCAN @ 0 > -WRONGTYPE; DEL @ > :1; HSCAN @ 0 > *2",
    "MSET @a 1 @b 1 @c 1 > +OK; SET @c 2 > +OK; TOUCH @a @b @c > :3; GETDEL @c > $2",
    "MSET @a 1 @b 1 > +OK; UNLINK @a @b @c > :2; EXISTS @a @b > :0; GET @b > _",
    "MULTI > +OK; INCR @ > +QUEUED; EXEC > *1; INCR @ > :2; GET @ > $2; DEL @ > :1",
    // Each database has its own keys.
    "SET @ 1 > +OK; SELECT 2 > +OK; DBSIZE > :0; DEL @ > :0; SELECT 0 > +OK; GETDEL @ > $1",
    "SELECT 16 > -ERR DB; SET @ 1 > -ERR not done; KEYS @ > -ERR not done",
    "CLIENT ONCE 1 1 > +OK; PUBLISH @ a > -ERR not done",
    "WATCH @ > +OK; CLIENT ONCE 1 1 > +OK; MULTI > +OK; DEL @ > +QUEUED; EXEC > -ERR not done",
    // A transaction that does not run has no effect.
    "MULTI > +OK; SET @ 1 > +QUEUED; DISCARD > +OK; MULTI > +OK; EXEC > *0; GET @ > _",
    "WATCH {@}a {@}b > +OK; SET {@}b 1 > +OK; MULTI > +OK; DEL {@}b > +QUEUED; EXEC > _",
    "CLIENT ONCE 1 1 > +OK; DISCARD > -ERR; INCR @ > :1; INCR @ > :2; DEL @ > :1",
};

// This conversation is rarely drawn, because it makes an object with more keys than one read
// returns. That slows down the scans of all clients until the keys expire.
constexpr char kConversationOfManyKeys[] =
    "EVAL \"for i=1,1100 do redis.call('SET',KEYS[1]..i,'','PX',1000) end\" 1 {@}\r\n > ; "
    "KEYS {@}* > *; SCAN 0 MATCH {@}1 COUNT 256 > *2";

// Draws a conversation. It needs a new connection that has logged in, and may leave it in any
// state. It writes only keys that contain `unique`, a word that no other conversation uses, and
// changes nothing else that other clients depend on.
Queries DrawConversation(RandomStream& random, const std::string& unique) {
  const char* const text = random.Below(512) == 1
                               ? kConversationOfManyKeys
                               : kConversations[random.Below(std::size(kConversations))];
  Queries queries;
  const std::vector<std::string> steps =
      absl::StrSplit(absl::StrReplaceAll(text, {{"@", "resp:talk:" + unique + ":"}}), "; ");
  for (const std::string& step : steps) {
    const std::vector<std::string> halves = absl::StrSplit(step, " > ");
    const Words words = absl::StrSplit(halves.at(0), ' ');
    queries.push_back({words, halves.at(1), halves[0].ends_with('\n') ? halves[0] : ""});
  }
  return queries;
}

constexpr uint64_t kConversationsAtOnceMax = 4;
constexpr char kClockScript[] =
    "local t = redis.call('TIME') "
    "return {tonumber(t[1]), tonumber(t[2]), math.random(1e9), math.random(1e9)}";

void LearnRoutes(RespClient& client, const model::Reply& slots) {
  std::map<int64_t, NodeId>& routes = client.memory().routes;
  routes.clear();
  for (const model::Reply& range : slots.items) {
    if (range.items.size() < 3 || range.items[2].items.size() < 3) continue;
    const std::string& hex = range.items[2].items[2].text;
    uint32_t id = 0;
    std::from_chars(hex.data(), hex.data() + hex.size(), id, 16);
    if (id == 0 || id > client.cluster().Nodes().size()) continue;
    routes[range.items[1].integer] = NodeId(id);
  }
}

// Each line of MONITOR begins with a time.
bool IsLineOfMonitor(const model::Reply& reply) {
  return HasShape(reply, "+") && absl::ascii_isdigit(static_cast<unsigned char>(reply.text[0]));
}

bool HasNoMajority(const Answer& cluster_info) {
  return cluster_info.reply.text.find("cluster_state:fail") != std::string::npos;
}

}  // namespace

void RunScripts(RespClient& client, NodeId node) {
  if (client.Details().Below(2) == 1) return RunScriptMessages(client, node);
  RandomStream random = client.Details();
  const bool has_key = random.Below(2) == 1;
  const std::string sha = model::Sha1Hex(kClockScript);
  Queries queries = {{{"CLIENT", "TOKEN"}, ":"}, {{"SCRIPT", "LOAD", kClockScript}, "$" + sha}};
  for (uint64_t i = 2 + random.Below(4); i > 0; --i) {
    // Another client may flush the scripts, and a node may not know the cluster's time.
    Query query = random.Below(2) == 0 ? Query{{"EVAL", kClockScript}, "*4|-CLOCKS"}
                                       : Query{{"EVALSHA", sha}, "*4|-CLOCKS|-NOSCRIPT"};
    query.words.push_back(has_key ? "1" : "0");
    if (has_key) query.words.push_back("resp:clock");
    queries.push_back(std::move(query));
  }
  const Answers answers = client.Ask(node, std::move(queries));
  std::vector<model::Reply> replies;
  for (const Answer& answer : answers) {
    if (HasShape(answer.reply, "*4")) replies.push_back(answer.reply);
  }
  // An object stores the time of its scripts only from the data format on that has tokens.
  if (!has_key || answers[0].reply.integer > 0) {
    client.Report(kFreshScriptsName, FindRepetition(replies));
  }
}

void RunRoute(RespClient& client, NodeId node) {
  const Query info = {{"CLUSTER", "INFO"}, "$"};
  const Answers answers =
      client.Ask(node, {info, {{"CLUSTER", "SLOTS"}, "*"}, info, {{"CLUSTER", "MYID"}, "$"}});
  if (answers[1].ok()) LearnRoutes(client, answers[1].reply);
  if (HasNoMajority(answers[0]) && HasNoMajority(answers[2]) && answers[3].ok()) {
    client.Report(kCutOffNodeName, FindFalseClaim(answers[1].reply, answers[3].reply.text));
  }
}

void RunServerCommands(RespClient& client, NodeId node) {
  RandomStream random = client.Details();
  uint64_t open = 1 + random.Below(kConversationsAtOnceMax);
  for (uint64_t i = 0; i < open; ++i) {
    Queries queries = DrawConversation(random, absl::StrCat(client.Unique(), ".", i));
    Connection& connection = client.Own(node);
    if (queries[0].words[0] == "MONITOR") connection.OnPush(IsLineOfMonitor);
    Manner manner = client.AnyManner();
    manner.is_dependent = true;
    connection.Start(std::move(queries), manner, [&open](const Answers&) { --open; });
  }
  client.Await([&] { return open == 0; });
}

}  // namespace paxosstore::sim::resp
