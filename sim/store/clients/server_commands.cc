// The operations that are about a node rather than about keys: scripts that ask for the time, the
// routes of a cluster-aware client, and all other commands of the server.
#include <charconv>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "core/model/script/script.h"
#include "sim/store/clients/conversations.h"
#include "sim/store/clients/operations.h"
#include "sim/store/clients/replies.h"
#include "sim/store/clients/reply_checks.h"

namespace paxosstore::sim::resp {
namespace {

constexpr uint64_t kConversationsAtOnceMax = 4;
constexpr char kClockScript[] =
    "local t = redis.call('TIME') "
    "return {tonumber(t[1]), tonumber(t[2]), math.random(1e9), math.random(1e9)}";

void LearnRoutes(Caller& caller, const model::Reply& slots) {
  std::map<int64_t, NodeId>& routes = caller.memory().routes;
  routes.clear();
  for (const model::Reply& range : slots.items) {
    if (range.items.size() < 3 || range.items[2].items.size() < 3) continue;
    const std::string& hex = range.items[2].items[2].text;
    uint32_t id = 0;
    std::from_chars(hex.data(), hex.data() + hex.size(), id, 16);
    if (id == 0 || id > caller.shared().cluster().Nodes().size()) continue;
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

void RunScripts(Caller& caller, NodeId node) {
  RandomStream random = caller.Details();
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
  caller.Ask(node, std::move(queries), [&caller, has_key](const Answers& answers) {
    std::vector<model::Reply> replies;
    for (const Answer& answer : answers) {
      if (HasShape(answer.reply, "*4")) replies.push_back(answer.reply);
    }
    // An object stores the time of its scripts only from the data format on that has tokens.
    if (!has_key || answers[0].reply.integer > 0) {
      caller.shared().Report(kFreshScriptsName, FindRepetition(replies));
    }
    caller.End();
  });
}

void RunRoute(Caller& caller, NodeId node) {
  const Query info = {{"CLUSTER", "INFO"}, "$"};
  caller.Ask(node, {info, {{"CLUSTER", "SLOTS"}, "*"}, info, {{"CLUSTER", "MYID"}, "$"}},
             [&caller](const Answers& answers) {
               if (answers[1].ok()) LearnRoutes(caller, answers[1].reply);
               if (HasNoMajority(answers[0]) && HasNoMajority(answers[2]) && answers[3].ok()) {
                 caller.shared().Report(kCutOffNodeName,
                                        FindFalseClaim(answers[1].reply, answers[3].reply.text));
               }
               caller.End();
             });
}

void RunServerCommands(Caller& caller, NodeId node) {
  RandomStream random = caller.Details();
  const auto open = std::make_shared<uint64_t>(1 + random.Below(kConversationsAtOnceMax));
  for (uint64_t i = 0; i < *open; ++i) {
    Queries queries = DrawConversation(random, absl::StrCat(caller.Unique(), ".", i));
    Connection& connection = caller.Own(node);
    if (queries[0].words[0] == "MONITOR") connection.OnPush(IsLineOfMonitor);
    Manner manner = caller.AnyManner();
    manner.is_dependent = true;
    connection.Exchange(std::move(queries), manner, [&caller, open](const Answers&) {
      if (--*open == 0) caller.End();
    });
  }
}

}  // namespace paxosstore::sim::resp
