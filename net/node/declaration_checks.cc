#include "net/node/declaration_checks.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <variant>

#include "absl/strings/escaping.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/cluster/members_object.h"
#include "net/server/submit_all.h"

namespace paxosstore {
namespace {

// Objects are listed in the order of their names, so the search reads only those with a new prefix.
struct MovingKeySearch : std::enable_shared_from_this<MovingKeySearch> {
  static constexpr uint32_t kObjectsOfPage = 64;
  static constexpr size_t kShownBytesMax = 200;

  // The names with `prefix` that follow `after` in `shard`.
  struct Range {
    uint32_t shard;
    std::string prefix, after;
  };

  void Continue() {
    if (!objects.empty()) return ReadObject();
    if (ranges.empty()) return std::move(done)(absl::OkStatus());
    backend->ListObjects(ranges.back().shard, ranges.back().after, kObjectsOfPage,
                         [self = shared_from_this()](ObjectPage page) { self->OnPage(page); });
  }

  void OnPage(const ObjectPage& page) {
    if (!page.refused.empty()) return std::move(done)(absl::UnavailableError(page.refused));
    Range& range = ranges.back();
    for (const std::string& object : page.objects) {
      if (object.starts_with(range.prefix) && !IsDeclaredObject(object) &&
          !PLANTED_BUG(kExistingKeysRehomed))
        objects.push_back(object);
    }
    DECISION(kWholeNode, "searches {} of the objects {} for keys with prefix {}", objects.size(),
             page.objects, range.prefix);
    range.after = page.upto;
    if (page.finished || !page.upto.starts_with(range.prefix)) ranges.pop_back();
    Continue();
  }

  void ReadObject() {
    Request request;
    request.object = objects.back();
    request.commands.push_back(model::ListKeys(request.object, "", 1));
    backend->Submit(std::move(request),
                    [self = shared_from_this()](Result result) { self->OnKeys(result); });
  }

  void OnKeys(const Result& result) {
    if (result.outcome != Outcome::kOk)
      return std::move(done)(absl::UnavailableError(result.reason));
    const std::vector<model::Reply>& items = result.replies.at(0).items;
    // A name without a type means that the read has only removed expired keys, and is repeated.
    if (items.empty()) objects.pop_back();
    if (items.size() < 2) return Continue();
    std::move(done)(absl::FailedPreconditionError(
        "the key \"" + absl::CEscape(items[0].text.substr(0, kShownBytesMax)) + "\" of database " +
        std::to_string(DatabaseOfObject(objects.back())) +
        " exists, and could no longer be found"));
  }

  net::Backend* backend = nullptr;
  std::vector<Range> ranges;         // the names that remain to be listed
  std::vector<std::string> objects;  // the objects that remain to be read
  absl::AnyInvocable<void(absl::Status) &&> done;
};

}  // namespace

Request InternalRequest(std::string_view object, std::vector<std::string> words) {
  Request request;
  request.object = object;
  request.commands.push_back(std::get<model::Command>(model::ParseCommand(std::move(words))));
  return request;
}

void CheckNoKeyMoves(net::Backend& backend, const DeclaredObjects& from, const DeclaredObjects& to,
                     uint32_t data_format, absl::AnyInvocable<void(absl::Status) &&> done) {
  const auto search = std::make_shared<MovingKeySearch>();
  search->backend = &backend;
  search->done = std::move(done);
  for (const std::string& object : from.names()) {
    const bool stays = DatabaseOfObject(object) != 0 && data_format >= kDataFormatOfAllDatabases;
    if (!to.Uses(object) && !stays) search->objects.push_back(object);
  }
  for (const std::string& object : to.names()) {
    if (from.Uses(object) || !object.starts_with(kPrefixMarker)) continue;
    const std::string prefix = object.substr(kPrefixMarker.size());
    search->objects.push_back(prefix);  // The listings begin after this name.
    for (uint32_t shard = 0; shard < backend.shards(); ++shard)
      search->ranges.push_back({shard, prefix, prefix});
  }
  search->Continue();
}

void ConfirmMembersAmong(net::Backend& backend, const Placement& placement, std::set<NodeId> nodes,
                         absl::AnyInvocable<void(bool) &&> done) {
  std::vector<Request> reads;
  for (uint32_t shard = 0; shard < placement.shards(); ++shard)
    reads.push_back(
        InternalRequest(MembersObjectOf(placement, ShardId(shard)), {"GET", "members"}));
  backend.Memberships([&backend, reads = std::move(reads), nodes = std::move(nodes),
                       done = std::move(done)](std::vector<Membership> known) mutable {
    auto compare = [known, nodes, done = std::move(done), open = known.size(), confirmed = true](
                       size_t shard, Result result) mutable {
      const Configuration& members = known[shard].configuration;
      confirmed = confirmed && result.outcome == Outcome::kOk &&
                  result.replies.at(0).text == (members.changed() ? Encode(members) : "") &&
                  std::ranges::includes(nodes, members.Nodes());
      if (--open == 0) std::move(done)(confirmed);
    };
    net::SubmitAll(backend, std::move(reads), std::move(compare));
  });
}

}  // namespace paxosstore
