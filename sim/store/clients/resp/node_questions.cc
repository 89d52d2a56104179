// The operations that are about a node rather than about keys: scripts that ask for the time, and
// the routes of a cluster-aware client.
#include <charconv>
#include <utility>

#include "core/model/script/script.h"
#include "sim/store/clients/resp/resp_client.h"

namespace paxosstore::sim::resp {
namespace {

ORACLE_PROMISE(kFreshScriptsName, "scripts get fresh times and numbers",
               "Successive scripts see increasing times and different random numbers.");

constexpr char kClockScript[] =
    "local t = redis.call('TIME') assert(redis.call('TIME')[2] == t[2]) "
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
  if (replies.size() > 1 &&
      client.tally(kFreshScriptsName)
          .JudgedUnless(has_key && answers[0].reply.integer == 0, "the data format may be old")) {
    client.Report(kFreshScriptsName, FindRepetition(replies));
  }
}

void RunRoute(RespClient& client, NodeId node) {
  const Query info = {{"CLUSTER", "INFO"}, "$"};
  const Answers answers =
      client.Ask(node, {info, {{"CLUSTER", "SLOTS"}, "*"}, info, {{"CLUSTER", "MYID"}, "$"}});
  if (answers[1].ok()) LearnRoutes(client, answers[1].reply);
  if (HasNoMajority(answers[0]) && HasNoMajority(answers[2]) && answers[3].ok()) {
    client.Check(kCutOffNodeName, FindFalseClaim(answers[1].reply, answers[3].reply.text));
  }
}

}  // namespace paxosstore::sim::resp
