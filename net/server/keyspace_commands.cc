// DBSIZE, FLUSHALL, WAIT and TIME: commands about the server as a whole.
#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/base/decision.h"
#include "core/base/threshold.h"
#include "core/cluster/declared_objects.h"
#include "core/model/command.h"
#include "core/model/errors.h"
#include "net/server/backend.h"
#include "net/server/object_walk.h"
#include "net/server/outcome.h"
#include "net/server/server_command.h"
#include "net/server/submit_all.h"

namespace paxosstore::net {
namespace {

using model::Reply;

// The number of objects on one page of the walk.
constexpr auto kObjectsOfFlushPage = THRESHOLD(kFlushPageObjects, uint32_t{512});

struct Flush : std::enable_shared_from_this<Flush> {
  Backend* backend;
  ResultFn done;
  bool only_database_zero = false;
  uint32_t shard = 0;
  ObjectWalk walk;
  ObjectPage page = {};
  size_t open = 0;  // objects of the page whose results are outstanding
  bool may_have_cleared = false;
  Result failure = {Outcome::kOk, {}, {}, {}};  // the last failure, or kOk if there was none

  Flush(Backend* of, ResultFn then) : backend(of), done(std::move(then)) {}

  void NextPage() {
    walk.List(*backend, shard, page.upto, kObjectsOfFlushPage,
              [self = shared_from_this()](ObjectPage next) { self->Clear(std::move(next)); });
  }

  void Clear(ObjectPage next) {
    page = std::move(next);
    if (!page.refused.empty()) {
      failure = {Outcome::kRefused, {}, EntryId(), page.refused};
      return End();
    }
    (void)CROSSES(kFlushPageObjects, !page.finished);
    if (only_database_zero) KeepDatabaseZero(page.objects);
    DECISION(kWholeNode, "clears the objects {} of shard {} (last page: {})", page.objects, shard,
             page.finished);
    open = page.objects.size();
    if (open == 0) return GoOn();
    std::vector<Request> requests;
    for (const std::string& object : page.objects) {
      Request& request = requests.emplace_back();
      request.object = object;
      request.commands.push_back(model::ClearObject(object));
    }
    SubmitAll(*backend, std::move(requests), [self = shared_from_this()](size_t, Result result) {
      self->may_have_cleared |= result.outcome != Outcome::kRefused;
      if (result.outcome != Outcome::kOk) self->failure = std::move(result);
      if (--self->open == 0) self->GoOn();
    });
  }

  void GoOn() {
    if (page.finished) {
      if (++shard == backend->shards()) return End();
      page = {};
    }
    NextPage();
  }

  void End() {
    if (failure.outcome != Outcome::kOk && may_have_cleared) {
      failure.outcome = Outcome::kUnknown;
      failure.reason = "not all keys are removed: " + failure.reason;
    }
    std::move(done)(std::move(failure));
  }
};

// Deletes all keys of the cluster, with one write for each object that has keys. This is not
// atomic: keys that are written concurrently may remain. The outcome kRefused means that nothing
// was cleared, and kUnknown that some keys may not have been cleared. `backend` must stay alive
// until `done` runs.
void ClearAllObjects(Backend& backend, ResultFn done) {
  std::make_shared<Flush>(&backend, std::move(done))->NextPage();
}

// Deletes the keys of one database, as ClearAllObjects does for all databases.
void ClearDatabase(Backend& backend, uint32_t database, ResultFn done) {
  if (database == 0) {
    const auto flush = std::make_shared<Flush>(&backend, std::move(done));
    flush->only_database_zero = true;
    return flush->NextPage();
  }
  Request request;
  request.object = ObjectOfDatabase(database);
  request.commands.push_back(model::ClearObject(request.object));
  backend.Submit(std::move(request), std::move(done));
}

}  // namespace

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
  const bool walks = SameWord(argv[0], "flushall") || call.client.session().database == 0;
  Answer deferred = walks ? DeferUnlessKeysMove(call, Outcome::kUnknown) : call.client.Defer();
  ResultFn done = [answer = std::move(deferred), backend](Result result) mutable {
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
