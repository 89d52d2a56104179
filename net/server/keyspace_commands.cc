// DBSIZE, FLUSHALL, WAIT and TIME: commands about the server as a whole.
#include <algorithm>
#include <utility>

#include "core/model/errors.h"
#include "net/server/flush_all.h"
#include "net/server/outcome.h"
#include "net/server/server_command.h"
#include "net/server/submit_all.h"

namespace paxosstore::net {

using model::Reply;

namespace {

// Answers with `sum` plus `sign` times the number of keys in `objects`, but at least with 0.
void AddSizes(Backend* backend, std::vector<std::string> objects, int64_t sum, int sign,
              Answer answer) {
  if (objects.empty()) return std::move(answer)(Reply::Integer(std::max<int64_t>(sum, 0)));
  std::vector<Request> requests;
  for (const std::string& object : objects)
    requests.push_back({object, {model::CountKeysOf(object)}, {}});
  auto add = [=, open = objects.size(), error = OptionalReply(), answer = std::move(answer)](
                 size_t, Result result) mutable {
    if (result.outcome == Outcome::kOk) {
      sum += sign * result.replies.at(0).integer;
    } else {
      error = OutcomeError(result, backend->QuorumReachable());
    }
    if (--open == 0) std::move(answer)(error.value_or(Reply::Integer(std::max<int64_t>(sum, 0))));
  };
  SubmitAll(*backend, std::move(requests), std::move(add));
}

// Returns the objects of those databases from 1 to 15 whose keys Backend::CountKeys may include.
std::vector<std::string> OtherDatabases(const NodeFacts& node, const BackendSnapshot& held) {
  std::vector<std::string> objects;
  for (uint32_t database = 1; database < kDatabases; ++database) {
    const std::string& object = ObjectOfDatabase(database);
    const bool may_exist =
        node.data_formats.now >= kDataFormatOfAllDatabases || node.declarations.agreed.Uses(object);
    // A new member may not have received the object yet.
    if (held.databases.contains(database) ||
        (may_exist &&
         (node.holders.changed() || std::ranges::count(node.OrderOf(object), node.self) == 0)))
      objects.push_back(object);
  }
  return objects;
}

}  // namespace

// Database 0 has those keys of the cluster that are in no other database.
OptionalReply DbSize(ServerCall& call) {
  Backend* const backend = call.core.backend;
  if (const uint32_t database = call.client.session().database; database != 0) {
    AddSizes(backend, {ObjectOfDatabase(database)}, 0, +1, call.client.Defer());
    return std::nullopt;
  }
  backend->Snapshot([backend, node = &call.core.node,
                     answer = call.client.Defer()](const BackendSnapshot& held) mutable {
    backend->CountKeys([backend, objects = OtherDatabases(*node, held),
                        answer = std::move(answer)](std::optional<uint64_t> keys) mutable {
      if (!keys.has_value()) return std::move(answer)(ClusterDownError());
      AddSizes(backend, std::move(objects), static_cast<int64_t>(*keys), -1, std::move(answer));
    });
  });
  return std::nullopt;
}

OptionalReply FlushAll(ServerCall& call) {
  const std::vector<std::string>& argv = call.argv;
  const bool has_mode =
      argv.size() == 2 && (SameWord(argv[1], "async") || SameWord(argv[1], "sync"));
  if (argv.size() > 1 && !has_mode) return model::SyntaxError();
  Backend* backend = call.core.backend;
  if (!backend->QuorumReachable()) return ClusterDownError();
  ResultFn done = [answer = call.client.Defer(), backend](Result result) mutable {
    std::move(answer)(result.outcome == Outcome::kOk
                          ? Reply::Ok()
                          : OutcomeError(result, backend->QuorumReachable()));
  };
  if (SameWord(argv[0], "flushdb")) {
    ClearDatabase(*backend, call.client.session().database, std::move(done));
  } else {
    ClearAllObjects(*backend, std::move(done));
  }
  return std::nullopt;
}

// WAIT never blocks. A write is answered only when a majority has it, so at least half of the key's
// other replicas have it already.
OptionalReply Wait(ServerCall& call) {
  const auto replicas = ParseInteger(call.argv[1]);
  if (!replicas.has_value()) return model::NotAnIntegerError();
  const auto timeout = ParseInteger(call.argv[2]);
  if (!timeout.has_value()) return Reply::Error("ERR timeout is not an integer or out of range");
  if (*timeout < 0) return Reply::Error("ERR timeout is negative");
  size_t holders = SIZE_MAX;
  for (const Placement::SlotRange& slots : call.core.node.SlotRanges())
    holders = std::min(holders, slots.order.size());
  return Reply::Integer(static_cast<int64_t>(holders / 2));
}

OptionalReply Time(ServerCall& call) {
  const int64_t us = call.core.system->UnixMicroseconds();
  return Reply::Array(
      {Reply::Bulk(std::to_string(us / 1'000'000)), Reply::Bulk(std::to_string(us % 1'000'000))});
}

}  // namespace paxosstore::net
