#include "net/server/flush_all.h"

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/base/decision.h"
#include "core/cluster/declared_objects.h"
#include "core/model/command.h"
#include "net/server/object_walk.h"
#include "net/server/submit_all.h"

namespace paxosstore::net {
namespace {

// The number of objects on one page of the walk.
constexpr uint32_t kObjectsOfFlushPage = 512;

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

}  // namespace

void ClearAllObjects(Backend& backend, ResultFn done) {
  std::make_shared<Flush>(&backend, std::move(done))->NextPage();
}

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

}  // namespace paxosstore::net
