// The operation of a client that logs in as a limited user and tries to exceed its rights.
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "sim/store/clients/operations.h"

namespace paxosstore::sim::resp {
namespace {

constexpr char kCallsItsArguments[] = "return redis.call(unpack(ARGV))";

// `own` and `foreign` are keys of one object, and neither exists.
Queries AttemptsOfTenant(const std::string& own, const std::string& foreign) {
  return {{{"EXISTS", own}, ":0"},
          {{"DEL", own}, ":0"},
          {{"EVAL", kCallsItsArguments, "1", own, "DEL", own}, ":0"},
          {{"EVAL", kCallsItsArguments, "1", own, "GET", foreign}, "-NOPERM"},
          {{"EVAL", kCallsItsArguments, "1", own, "SET", foreign, "1"}, "-NOPERM"},
          {{"MSET", own, "1", foreign, "1"}, "-NOPERM"},
          {{"SORT", own, "GET", foreign + "*"}, "-NOPERM"},
          {{"KEYS", "*"}, "-NOPERM"},
          {{"SUBSCRIBE", foreign}, "-NOPERM"},
          {{"CLUSTER", "BACKUP", "0"}, "-NOPERM"},
          {{"FLUSHALL"}, "-NOPERM"}};
}

Queries AttemptsOfReader(const std::string& key) {
  return {{{"EXISTS", key}, ":0"},
          {{"EVAL", kCallsItsArguments, "1", key, "EXISTS", key}, ":0"},
          {{"EVAL", kCallsItsArguments, "1", key, "SET", key, "1"}, "-ERR Write commands"},
          {{"SET", key, "1"}, "-NOPERM"},
          {{"PUBLISH", key, "1"}, "-NOPERM"},
          {{"CONFIG", "GET", "*"}, "-NOPERM"}};
}

}  // namespace

void RunLimitedUser(Caller& caller, NodeId node) {
  const ServerSettings& settings = caller.shared().cluster().settings();
  if (settings.password.empty() || !settings.has_limited_users) return caller.End();
  RandomStream random = caller.Details();
  const std::string tag = absl::StrCat("{resp:limits", random.Below(4), "}");
  // No client may write the foreign key, so a scan reports it if it exists.
  const std::string own = kTenantPrefix + tag, foreign = kLedgerPrefix + tag;
  Queries queries;
  // The second login changes the user in the middle of the pipeline.
  for (int login = 0; login < 2; ++login) {
    const bool is_tenant = random.Below(3) != 0;
    queries.push_back({{"AUTH", is_tenant ? kTenantUser : kReaderUser, settings.password}, "+OK"});
    const Queries attempts = is_tenant ? AttemptsOfTenant(own, foreign) : AttemptsOfReader(foreign);
    for (int i = 0; i < 3; ++i) queries.push_back(attempts[random.Below(attempts.size())]);
  }
  Manner manner = caller.AnyManner();
  manner.is_dependent = true;
  manner.oracle = kUserLimitsName;
  caller.Own(node, Greeting::kNone).Exchange(std::move(queries), manner, [&caller](const Answers&) {
    caller.End();
  });
}

}  // namespace paxosstore::sim::resp
