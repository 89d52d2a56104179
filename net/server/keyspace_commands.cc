// DBSIZE, FLUSHALL, WAIT and TIME: commands about the server as a whole.
#include <algorithm>
#include <utility>

#include "core/model/errors.h"
#include "net/server/flush_all.h"
#include "net/server/outcome.h"
#include "net/server/server_command.h"

namespace paxosstore::net {

using model::Reply;

// Database 0 has those keys of the cluster that are in no other database.
OptionalReply DbSize(ServerCall& call) {
  Backend* const backend = call.core.backend;
  if (const uint32_t database = call.client.session().database; database != 0) {
    const std::string& object = ObjectOfDatabase(database);
    backend->Submit({object, {model::CountKeysOf(object)}, {}},
                    [backend, answer = call.client.Defer()](const Result& result) mutable {
                      std::move(answer)(result.outcome == Outcome::kOk
                                            ? result.replies.at(0)
                                            : OutcomeError(result, backend->QuorumReachable()));
                    });
    return std::nullopt;
  }
  const NodeFacts& node = call.core.node;
  std::vector<std::string> others;
  for (uint32_t database = 1; database < kDatabases; ++database) {
    const std::string& object = ObjectOfDatabase(database);
    if (node.data_formats.now >= kDataFormatOfAllDatabases || node.declarations.agreed.Uses(object))
      others.push_back(object);
  }
  backend->CountKeys(
      std::move(others), [answer = call.client.Defer()](std::optional<uint64_t> keys) mutable {
        std::move(answer)(keys.has_value() ? Reply::Integer(static_cast<int64_t>(*keys))
                                           : ClusterDownError());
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
