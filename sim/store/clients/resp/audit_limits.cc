// These parts of the audit go up to a limit of the server and beyond it (docs/OPERATIONS.md).
#include <algorithm>

#include "absl/cleanup/cleanup.h"
#include "absl/strings/str_cat.h"
#include "core/base/threshold.h"
#include "core/model/script/script.h"
#include "sim/store/clients/resp/audit.h"
#include "sim/store/clients/resp/database_model.h"

namespace paxosstore::sim::resp {
namespace {

using absl::StrCat;

// Sends `bytes` on a connection that is blocked, or reads no reply meanwhile. The node must take
// at least 128 KiB of them, and less than 512 KiB. More than 128 KiB use up the lowered memory
// budget, so the node must then close the connection after five seconds.
void SendWithoutReading(Auditor& audit, size_t bytes) {
  Connection& connection = audit.Connect();
  audit.Exchange(connection, {{{"EXISTS", "resp:none"}, ":0"}, {{"CONFIG", "RESETSTAT"}}});
  const bool pauses_early = IS_LOWERED(kPausingOutputBytes);
  Queries queries = {{{"BLPOP", "resp:none", "0"}}};
  if (pauses_early || audit.random.Below(2) == 0) {
    queries.assign(pauses_early ? 8 : 24,
                   {{"EVAL", "return string.rep(string.rep('x', 256), 256)", "0"}});
  }
  constexpr int64_t kBytes = 128 << 10;
  queries.push_back({{"ECHO", std::string(bytes, 'x')}});
  Manner manner = audit.patiently;
  manner.read_after = Seconds(60);
  connection.Start(queries, manner);
  const Instant began = audit.client.now();
  const auto taken = [&] { return audit.Info("stats")["total_net_input_bytes"]; };
  audit.AwaitEqual([&] { return std::min(taken(), kBytes); }, kBytes,
                   "the number of bytes that were read ahead");
  if (bytes > kBytes) audit.client.Sleep((audit.client.now() - began) * 5);
  audit.Require(taken() < 4 * kBytes, "a limit on the bytes that are read ahead");
  if (bytes > kBytes) {
    const int64_t clients = audit.Info("clients")["connected_clients"];
    audit.Require(clients == 2 || audit.client.now() - began > Seconds(2), "no early eviction");
    audit.client.Sleep(Seconds(5));
    audit.AwaitInfo("clients", "connected_clients", 1);
  }
  connection.HangUp(Hangup::kReset);
  audit.AwaitInfo("clients", "connected_clients", 1);
}

// Requires that clients without a login cause at most one log line of each kind in 10 s.
void RequireFewLogLines(Auditor& audit) {
  const auto& count = audit.client.shared().context.count_log_lines;
  const auto count_all = [&] {
    return count("failed login") + count("Protocol error") + count("an HTTP request");
  };
  const int64_t before = count_all();
  const Instant began = audit.client.now();
  const std::vector<Queries> pipelines(4, audit.Draw("audit: logged"));
  const auto answers = audit.StartMany(pipelines, Greeting::kNone);
  audit.client.Await([&] { return answers->size() == pipelines.size(); });
  audit.AwaitEqual([&] { return std::min<int64_t>(count_all(), 1); }, 1,
                   "the least number of log lines about clients");
  audit.Require(count_all() - before <= 1 + (audit.client.now() - began).ns / Seconds(5).ns,
                "one log line for several clients that send " + Shown(pipelines[0][0]));
}

}  // namespace

// The commands in flight are limited for one long pipeline, and for many connections together.
void AuditAdmission(Auditor& audit) {
  const ServerSettings& settings = audit.settings;
  const Query write = {{"SET", "resp:admitted", std::string(100, 'v')}, "+OK"};
  const uint64_t node_max = settings.in_flight_max > 0 ? settings.in_flight_max : 1024;
  const uint64_t pipeline_max = settings.pipeline_max > 0 ? settings.pipeline_max : 1024;
  const uint64_t own_max = std::min({pipeline_max, std::max<uint64_t>(node_max, 16),
                                     THRESHOLD(kBytesInFlight, UINT64_MAX).value() / 100 + 1});
  Queries pipeline(std::min<uint64_t>(own_max + audit.random.Below(3), 20), write);
  pipeline.push_back({{"CLIENT", "INFO"}, "$"});
  const std::string line = audit.main.Exchange(pipeline, audit.patiently).back().reply.text;
  // CLIENT INFO also counts finished commands whose replies have to wait for earlier ones.
  const uint64_t limit = FieldOfClient(line, "", "omem") == 0u ? own_max : pipeline_max;
  audit.Require(FieldOfClient(line, "", "in-flight").value_or(limit) < limit,
                "fewer in flight: " + line);

  if (settings.in_flight_max == 0) return;
  const Instant began = audit.client.now();
  const std::vector<Queries> pipelines(32, {write});
  const auto answers = audit.StartMany(pipelines);
  // A thread that becomes busy may exceed its share for a moment. Each shard has at most one.
  const auto most = static_cast<int64_t>(node_max) * audit.Info("consensus")["shards"] + 1;
  while (answers->size() < pipelines.size()) {
    audit.Require(audit.Info("clients")["commands_in_flight"] <= most, "fewer commands_in_flight");
    audit.client.Sleep((audit.client.now() - began) / 4);
  }
  int64_t refused = 0;
  for (const auto& [i, answer] : *answers) {
    audit.Require(HasShape(answer.reply, "+|-"), "a reply to each of many clients");
    refused += IsError(answer.reply, "OVERLOADED not done: too many clients");
  }
  audit.Require(refused == 0 || audit.client.now() - began > Milliseconds(100),
                "no refusal before any client has waited for half of wait_max");
  audit.AwaitInfo("stats", "refused_commands", refused);
}

// At maxclients a new connection displaces the oldest one without a login, or is rejected.
void AuditClientLimit(Auditor& audit) {
  const int64_t limit = 1 + static_cast<int64_t>(audit.random.Below(4));
  audit.Ask({{"CONFIG", "SET", "maxclients", StrCat(limit)}, "+OK"});
  std::vector<Connection*> anonymous;
  InfoNumbers counts = {{"connected_clients", 1}};
  for (int64_t i = 0; i < limit + 2; ++i) {
    const bool logs_in = audit.settings.password.empty() || audit.random.Below(2) == 0;
    const bool is_full = counts["connected_clients"] == limit;
    const bool is_due = !is_full || !anonymous.empty();
    Connection& connection = audit.Connect(logs_in ? Greeting::kResp2 : Greeting::kNone);
    audit.RequireEqual(connection.Exchange({{{"PING"}}}, audit.patiently)[0].ok(), is_due,
                       StrCat("the admission of connection ", i + 2, " of ", limit));
    ++counts[is_due ? "total_connections_received" : "rejected_connections"];
    counts["connected_clients"] += !is_full;
    counts["evicted_unauthenticated_clients"] += is_full && is_due;
    if (is_full && is_due) {
      audit.AwaitClosed(*anonymous[0], "the oldest client without a login");
      anonymous.erase(anonymous.begin());
    }
    if (is_due && !logs_in) anonymous.push_back(&connection);
    if (!anonymous.empty() && audit.random.Below(4) == 1) {
      anonymous[0]->Close();
      anonymous.erase(anonymous.begin());
      audit.AwaitInfo("clients", "connected_clients", --counts["connected_clients"]);
    }
  }
  InfoNumbers info = audit.Info("default");
  for (const auto& [name, count] : counts) audit.RequireEqual(info[name], count, name);
  audit.Ask({{"CONFIG", "SET", "maxclients", "100"}, "+OK"});
}

// The timeout spares connections that are active, blocked or subscribed.
void AuditIdleTimeout(Auditor& audit) {
  Connection &idle = audit.Connect(), &blocked = audit.Connect(), &subscriber = audit.Connect();
  audit.Exchange(blocked, {{{"CLIENT", "SETNAME", "blocked"}}, {{"EXISTS", "resp:none"}, ":0"}});
  blocked.Start({{{"BLPOP", "resp:none", "0"}}}, audit.patiently);
  audit.Exchange(subscriber, {{{"SUBSCRIBE", "resp:none"}, "*3"}});
  audit.Exchange(idle, {{{"CONFIG", "SET", "timeout", "1"}, "+OK"}});
  const Instant began = audit.client.now();
  while (!idle.closed()) {
    audit.Require(audit.client.now() - began < Seconds(3), "the end of an idle connection");
    audit.Exchange(audit.main, Queries(4, {{"PING"}}));
    audit.client.Sleep(Milliseconds(100));
  }
  audit.Require(audit.client.now() - began > Milliseconds(800), "the whole timeout to pass");
  audit.Ask({{"CONFIG", "SET", "timeout", "0"}, "+OK"});
  InfoNumbers info = audit.Info("default");
  audit.RequireEqual(info["connected_clients"], 3, "connected_clients");
  audit.RequireEqual(info["blocked_clients"], 1, "blocked_clients");
  const int64_t rate = info["instantaneous_ops_per_sec"];
  audit.Require(0 < rate && rate < 100, StrCat("an instantaneous_ops_per_sec other than ", rate));
  audit.Ask(
      {{"CLIENT", "LIST"},
       "~* name= age=[1-9] idle=0 * name=blocked age=[1-9] idle=[1-9] flags=b * tot-cmds=4 *"});
}

void AuditLoginBudget(Auditor& audit) {
  const auto anonymous = [&]() -> Connection& { return audit.Connect(Greeting::kNone); };
  // Before a login an argument may have 16 KiB, and a request twice as much.
  const std::string large(16 << 10, 'a');
  audit.Exchange(anonymous(), {{{"ECHO", large}, "-NOAUTH"},
                               {{},
                                "-ERR Protocol error: too big request",
                                "*2\r\n$16384\r\n" + large + "\r\n$16384\r\n"}});
  const Instant began = audit.client.now();
  if (IS_LOWERED(kPendingLogins)) {
    const int64_t places = THRESHOLD(kPendingLogins, INT64_MAX);
    const std::vector<Queries> pipelines(static_cast<size_t>(places) + 2, {{{"PING"}, "-NOAUTH"}});
    const auto answers = audit.StartMany(pipelines, Greeting::kNone);
    audit.client.Await([&] { return answers->size() == pipelines.size(); });
    audit.AwaitInfo("clients", "connected_clients", 1 + places);
    audit.AwaitInfo("stats", "evicted_unauthenticated_clients", 2);
  } else if (audit.random.Below(2) == 0) {
    audit.Exchange(anonymous(), Queries(1400, {{"x"}, "-NOAUTH"}));
  } else {
    // The size limit of a request adds an overhead per argument, so many short ones exceed it.
    audit.Exchange(anonymous(), {{Words(500, "x"), "-NOAUTH"}});
    anonymous().Exchange({{Words(1000, "x"), "-ERR Protocol error: too big"}}, audit.patiently);
    return RequireFewLogLines(audit);
  }
  audit.Require(audit.client.now() - began > Milliseconds(300),
                "a pause after too many connections or commands without a login");
}

void AuditReadAhead(Auditor& audit) {
  if (IS_LOWERED(kClientMemoryBytes)) SendWithoutReading(audit, 512 << 10);
  SendWithoutReading(audit, 128 << 10);
}

// Checks the limit on the data that one request returns, writes or watches. The reference model
// does not know this limit, so it is lowered only here.
void AuditRequestMemory(Auditor& audit) {
  const auto lower = audit.client.shared().context.lower_threshold;
  lower("MadeBytes", 8 << 10);
  const absl::Cleanup restore = [lower] { lower("MadeBytes", UINT64_MAX); };
  for (int i = 0; i < 6; ++i) {
    const bool is_too_large = audit.random.Below(6) != 0;
    Occurrence at;
    at.bound["times"] = {is_too_large ? "48" : "2"};
    Queries queries = audit.Draw("audit: memory", at);
    // WATCH does not keep the value of a string that counts as large.
    const auto watches_string = [](const Query& one) {
      return one.words == Words{"WATCH", "{m}a"};
    };
    if (audit.client.tally("statistics and limits are exact: the memory of a request")
            .ExemptIf(IS_LOWERED(kFirstChunkBits) && std::ranges::any_of(queries, watches_string),
                      "the watched string is stored in chunks"))
      continue;
    const std::string shown = Shown(queries.back());
    queries.insert(queries.begin(), {{"DEL", "{m}a", "{m}l"}});
    queries.push_back({{"DUMP", "{m}a"}});
    const Answers answers = audit.main.Exchange(queries, audit.patiently);
    audit.Require(!audit.main.closed(), "a reply to " + shown);
    bool is_refused = false;
    std::vector<model::Reply> dumps;
    for (size_t j = 0; j < queries.size(); ++j) {
      const model::Reply& reply = answers[j].reply;
      if (queries[j].words[0] == "DUMP") dumps.push_back(reply);
      if (HasShape(reply, "~*would be too long*|~*would write or return more*|-ERR the watched")) {
        is_refused = true;
      } else if ((!answers[j].ok() && !IsError(reply, "EXECABORT")) || IsError(reply, "CLOCKS")) {
        throw Undecided{"a request was refused for another reason, or has timed out"};
      }
    }
    audit.Require(is_refused == is_too_large,
                  StrCat(is_too_large ? "a" : "no", " refusal for the size of ", shown));
    audit.Require(!is_refused || dumps.front() == dumps.back(), "no effect of " + shown);
  }
}

// The cache has one part for scripts that were named by SHA1, and one for the others. Each part
// evicts its least recently used script (net/README.md). Three of these scripts fit into a part.
void AuditScriptCache(Auditor& audit) {
  const std::string padding(THRESHOLD(kCachedScriptBytes, SIZE_MAX).value() / 4, '-');
  Words named, unnamed;
  Queries queries = {{{"SCRIPT", "FLUSH"}, "+OK"}};
  while (queries.size() < 32) {
    const std::string script = StrCat("return ", audit.random.Below(8), padding);
    const std::string sha = model::Sha1Hex(script), result = ":" + script.substr(7, 1);
    const bool was_named = std::erase(named, sha) > 0;
    const bool is_known = std::erase(unnamed, sha) > 0 || was_named;
    const Query forms[] = {{{"EVAL", script, "0"}, result},
                           {{"EVAL_RO", script, "0"}, result},
                           {{"SCRIPT", "LOAD", script}, "$" + sha},
                           {{"SCRIPT", "EXISTS", sha}, is_known ? "~1" : "~0"},
                           {{"EVALSHA", sha, "0"}, is_known ? result : "-NOSCRIPT"}};
    const uint64_t form = audit.random.Below(std::size(forms));
    queries.push_back(forms[form]);
    Words& part = was_named || form >= 2 ? named : unnamed;
    if (is_known || form <= 2) part.push_back(sha);
    if (part.size() > 3) part.erase(part.begin());
    if (audit.random.Below(24) != 1) continue;
    queries.push_back(queries[0]);
    named = unnamed = {};
  }
  // A part keeps its newest script even if that alone exceeds the limit.
  const std::string large = "return 1" + std::string(padding.size() * 4, '-');
  queries.push_back({{"SCRIPT", "LOAD", large}, "$"});
  queries.push_back({{"EVALSHA", model::Sha1Hex(large), "0"}, ":1"});
  audit.Exchange(audit.main, queries);
}

// No subscription of the run outlives its connection, at any node. Names have at most 64 KiB, and
// their sum is limited too.
void AuditSubscriptions(Auditor& audit) {
  for (const NodeId peer : audit.peers) Auditor(&audit.client, peer).ClearNode();
  const auto count = [&] {
    const auto replies = audit.Exchange(
        audit.main,
        {{{"PUBSUB", "CHANNELS"}}, {{"PUBSUB", "SHARDCHANNELS"}}, {{"PUBSUB", "NUMPAT"}}});
    return std::ssize(replies[0].items) + std::ssize(replies[1].items) + replies[2].integer;
  };
  if (count() > 0) {
    // A fault may have kept a node from noticing that a client has left.
    for (const NodeId node : audit.client.cluster().Nodes())
      audit.client.Own(node).Ask({{"CLIENT", "KILL", "TYPE", "pubsub"}, ":"});
    audit.AwaitEqual(count, 0, "the number of names with subscribers");
  }
  // A second connection is on another thread, if the node has one.
  Connection& subscriber = audit.Connect();
  subscriber.OnPush([](const model::Reply& reply) { return HasShape(reply, "~message a b"); });
  audit.Exchange(subscriber, {{{"SUBSCRIBE", "a"}, "*3"}});
  audit.Ask({{"PUBLISH", "a", "b"}, ":1"});
  if (!IS_LOWERED(kSubscribedBytes) || audit.random.Below(12) != 1) return;
  const std::string first(64 << 10, 'a'), second(64 << 10, 'b');  // Only one of them fits.
  audit.Exchange(audit.main, {{{"SUBSCRIBE", first + "a"}, "-ERR cannot subscribe"},
                              {{"SUBSCRIBE", first}, "*3"},
                              {{"SSUBSCRIBE", second}, "-ERR the subscriptions"},
                              {{"RESET"}, "+RESET"}});
  audit.Exchange(audit.Connect(), {{{"SSUBSCRIBE", second}, "*3"}});
}

// A transaction holds at most 32 MiB, including the replies of its scripts without keys.
void AuditTransactionSize(Auditor& audit) {
  const Words script = {"EVAL", "return string.rep(string.rep('x', 512), 512)", "0"};
  Queries queries(128, {script, "+QUEUED"});
  queries[0] = {{"MULTI"}, "+OK"};
  queries.push_back({{"ECHO", std::string(256 << 10, 'x')}, "-ERR the transaction is too large"});
  audit.Exchange(audit.main, queries);
  audit.Require(IsError(audit.main.Exchange({{{"EXEC"}}}, audit.patiently)[0].reply, "EXECABORT"),
                "EXECABORT");
}

}  // namespace paxosstore::sim::resp
