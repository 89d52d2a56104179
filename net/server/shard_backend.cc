#include "net/server/shard_backend.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/check.h"
#include "core/cluster/declared_objects.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "net/server/backend_snapshot.h"
#include "net/server/batch_channel.h"
#include "net/server/submit_all.h"

namespace paxosstore::net {

namespace {

// Wraps `done` so that it runs on `home`, whichever thread calls the wrapper.
template <typename Fn>
auto PostedTo(Executor* home, Fn done) {
  return [home, done = std::move(done)](auto result) mutable {
    home->Post([done = std::move(done), result = std::move(result)]() mutable {
      std::move(done)(std::move(result));
    });
  };
}

void Add(const ShardStats& from, ShardStats& to) {
  AddAll(kShardCounters, from, &to);
  to.disk_full = to.disk_full || from.disk_full;
  to.voters = std::min(to.voters, from.voters);
  to.recovering.insert(to.recovering.end(), from.recovering.begin(), from.recovering.end());
  to.lacking_elements.insert(to.lacking_elements.end(), from.lacking_elements.begin(),
                             from.lacking_elements.end());
  for (const NodeId node : from.awaited) {
    if (std::ranges::find(to.awaited, node) == to.awaited.end()) to.awaited.push_back(node);
  }
}

BackendSnapshot SnapshotOf(const ShardBackend::Slice& slice) {
  const ReplicaLifecycle& lifecycle = slice.router->lifecycle();
  BackendSnapshot snapshot;
  snapshot.peers_up_min = slice.network->peers_up();
  snapshot.transport = slice.network->stats();
  snapshot.cluster = ClusterViewOf(lifecycle, *slice.network);
  snapshot.disk_free_bytes = slice.disk->FreeBytes();
  snapshot.disk_reserved_bytes = slice.disk_reserved_bytes;
  const Shard* const shard = lifecycle.member();
  if (shard == nullptr) {
    snapshot.shards.voters = UINT32_MAX;
    snapshot.shards.shards_incomplete = lifecycle.route().NamesSelf() ? 1 : 0;
    snapshot.shards.shards_restoring = snapshot.shards.shards_incomplete;
    return snapshot;
  }
  snapshot.live_keys = shard->live_keys();
  snapshot.expiring_keys = shard->expiring_keys();
  for (uint32_t database = 1; database < kDatabases; ++database) {
    if (const auto held = slice.stores->entries->SummaryOf(ObjectOfDatabase(database)))
      snapshot.databases[database] = {held->newest_keys, held->newest_expiring_keys};
  }
  snapshot.shards = shard->stats();
  snapshot.metrics = shard->metrics();
  for (size_t i = 0; i < snapshot.engines.size(); ++i) {
    snapshot.engines[i] = slice.stores->engine->engine(static_cast<storage::EngineKind>(i)).stats();
  }
  return snapshot;
}

BackendSnapshot SumOf(const std::vector<BackendSnapshot>& parts) {
  BackendSnapshot sum;
  sum.peers_up_min = sum.shards.voters = UINT32_MAX;
  for (const BackendSnapshot& part : parts) {
    sum.live_keys += part.live_keys;
    sum.expiring_keys += part.expiring_keys;
    sum.databases.insert(part.databases.begin(), part.databases.end());
    sum.peers_up_min = std::min(sum.peers_up_min, part.peers_up_min);
    Add(part.shards, sum.shards);
    sum.metrics.Add(part.metrics);
    sum.cluster.Add(part.cluster);
    sum.disk_free_bytes = std::min(sum.disk_free_bytes, part.disk_free_bytes);
    sum.disk_reserved_bytes = part.disk_reserved_bytes;
    AddAll(kTransportCounters, part.transport, &sum.transport);
    for (size_t i = 0; i < sum.engines.size(); ++i) {
      AddAll(kEngineCounters, part.engines[i], &sum.engines[i]);
    }
  }
  if (sum.shards.voters == UINT32_MAX) sum.shards.voters = 0;  // this node holds no shard
  return sum;
}

Membership MembershipOf(const ShardBackend::Slice& slice) {
  const ReplicaLifecycle& lifecycle = slice.router->lifecycle();
  Membership told = lifecycle.membership();
  const Shard* const shard = lifecycle.member();
  if (shard == nullptr) return told;
  const std::vector<SlotGroup> groups = shard->configuration().AllGroups();
  const std::vector<ReplicaSet> voters = shard->VotersByGroup();
  for (size_t i = 0; i < groups.size(); ++i) {
    if (!groups[i].Has(lifecycle.route().self)) continue;
    SlotGroup& voting = told.voters.emplace_back(SlotGroup{groups[i].slots, {}});
    for (ReplicaIndex at = 0; at < groups[i].nodes.size(); ++at) {
      const NodeId node = groups[i].nodes[at];
      if (voters[i][at] && (node == lifecycle.route().self || slice.network->Connected(node)))
        voting.nodes.push_back(node);
    }
  }
  return told;
}

// Returns the number of the shard's keys outside the objects `excluded`, or nullopt unless this
// node holds the whole shard.
std::optional<int64_t> CountHeldKeys(const ShardBackend::Slice& slice,
                                     const std::vector<std::string>& excluded) {
  const Shard* const shard = slice.router->lifecycle().holder_of_all();
  if (shard == nullptr || !shard->has_taken_over()) return std::nullopt;
  auto keys = static_cast<int64_t>(shard->live_keys());
  for (const std::string& object : excluded) {
    const auto stored = slice.stores->entries->SummaryOf(object);
    if (!stored.has_value()) continue;
    // The replica may know of a chosen entry that its store does not show yet.
    if (!stored->pending && !shard->IsResident(object)) {
      keys -= stored->live_keys;
    } else if (const ValuePtr value = shard->Inspect(object).chosen_value) {
      keys -= value->live_keys;
    }
  }
  return keys;
}

struct CountJoin {
  Backend::CountFn done;
  size_t waiting;
  std::optional<int64_t> sum = 0;

  void Take(std::optional<int64_t> part) {
    sum = sum.has_value() && part.has_value() ? std::optional(*sum + *part) : std::nullopt;
    if (--waiting > 0) return;
    std::move(done)(sum.has_value() ? std::optional<uint64_t>(std::max<int64_t>(*sum, 0))
                                    : std::nullopt);
  }
};

}  // namespace

// Submits requests to a shard on another loop. The callbacks stay on the home loop, and a request
// carries only the index of its callback.
class ShardBackend::RemoteShard {
 public:
  RemoteShard(Executor* home, const Slice& slice)
      : router_(slice.router),
        requests_(slice.executor, [this](auto& item) { OnRequest(item.first, item.second); }),
        results_(home, [this](auto& item) { OnResult(item.first, item.second); }) {}

  void Submit(Request&& request, ResultFn&& done) {
    if (free_.empty()) {
      free_.push_back(callbacks_.size());
      callbacks_.emplace_back();
    }
    const size_t index = free_.back();
    free_.pop_back();
    callbacks_[index] = std::move(done);
    requests_.Send(index, std::move(request));
  }

 private:
  // This is the only method that runs on the shard's loop.
  void OnRequest(size_t index, Request& request) {
    router_->Submit(std::move(request),
                    [this, index](Result&& result) { results_.Send(index, std::move(result)); });
  }

  void OnResult(size_t index, Result& result) {
    ResultFn done = std::move(callbacks_[index]);
    free_.push_back(index);
    std::move(done)(std::move(result));
  }

  Router* const router_;
  BatchChannel<std::pair<size_t, Request>> requests_;
  BatchChannel<std::pair<size_t, Result>> results_;
  std::vector<ResultFn> callbacks_;
  // The indexes of the unused entries of `callbacks_`.
  std::vector<size_t> free_;
};

ShardBackend::ShardBackend(const Placement* placement, Executor* home, std::vector<Slice> slices,
                           const ShardOptions& options)
    : placement_(placement),
      home_(home),
      slices_(std::move(slices)),
      queue_max_(std::min(options.queue_total_max, options.queue_per_object_max)) {
  CHECK_EQ(slices_.size(), placement_->shards());
  for (const Slice& slice : slices_)
    remote_.push_back(slice.executor == home ? nullptr
                                             : std::make_unique<RemoteShard>(home, slice));
}

ShardBackend::~ShardBackend() = default;

uint32_t ShardBackend::ShardOf(std::string_view object) const {
  return slices_.size() == 1 ? 0 : placement_->ShardOfObject(object).value();
}

template <typename Ask, typename AllDone>
void ShardBackend::AskAll(Ask ask, AllDone done) {
  using Part = decltype(ask(slices_.front()));
  struct Join {
    AllDone done;
    size_t waiting;
    std::vector<Part> parts;
  };
  auto join = std::make_shared<Join>(
      Join{std::move(done), slices_.size(), std::vector<Part>(slices_.size())});
  for (size_t i = 0; i < slices_.size(); ++i) {
    slices_[i].executor->Post([slice = slices_[i], home = home_, ask, i, join]() mutable {
      home->Post([join = std::move(join), i, part = ask(slice)]() mutable {
        join->parts[i] = std::move(part);
        if (--join->waiting == 0) std::move(join->done)(std::move(join->parts));
      });
    });
  }
}

void ShardBackend::Submit(Request&& request, ResultFn&& done) {
  const uint32_t shard = ShardOf(request.object);
  if (remote_[shard] != nullptr) return remote_[shard]->Submit(std::move(request), std::move(done));
  slices_[shard].router->Submit(std::move(request), std::move(done));
}

void ShardBackend::StopWaiting(const std::string& object, uint64_t waiter, bool with_error) {
  const Slice& slice = SliceOf(object);
  slice.executor->Post([router = slice.router, object, waiter, with_error] {
    router->StopWaiting(object, waiter, with_error);
  });
}

void ShardBackend::ListObjects(uint32_t shard, ListFrom from, uint32_t limit, ObjectPageFn done) {
  const Slice& slice = slices_.at(shard);
  slice.executor->Post([router = slice.router, from = std::move(from), limit,
                        done = PostedTo(home_, std::move(done))]() mutable {
    router->ListObjects(from, limit, std::move(done));
  });
}

// The count is known locally for a shard that this node holds completely. For the other shards it
// comes from ListObjects, and the excluded objects are read separately.
void ShardBackend::CountKeys(std::vector<std::string> excluded, CountFn done) {
  const auto count = [excluded](const Slice& slice) { return CountHeldKeys(slice, excluded); };
  AskAll(count, [this, excluded,
                 done = std::move(done)](const std::vector<std::optional<int64_t>>& known) mutable {
    std::vector<Request> reads;
    for (const std::string& object : excluded) {
      if (!known[ShardOf(object)].has_value())
        reads.push_back({object, {model::CountKeysOf(object)}, {}});
    }
    auto join =
        std::make_shared<CountJoin>(CountJoin{std::move(done), known.size() + reads.size()});
    for (uint32_t shard = 0; shard < known.size(); ++shard) {
      if (known[shard].has_value()) {
        join->Take(known[shard]);
        continue;
      }
      ListObjects(shard, "", 1, [join](const ObjectPage& page) {
        join->Take(page.refused.empty() ? std::optional<int64_t>(page.live_keys) : std::nullopt);
      });
    }
    if (reads.empty()) return;
    SubmitAll(*this, std::move(reads), [join](size_t, const Result& result) {
      join->Take(result.outcome == Outcome::kOk ? std::optional(-result.replies.at(0).integer)
                                                : std::nullopt);
    });
  });
}

void ShardBackend::Token(TokenFn done) {
  const auto token = [](const Slice& slice) -> uint64_t {
    const Shard* const shard = slice.router->lifecycle().member();
    return shard == nullptr ? 0 : shard->Token();
  };
  AskAll(token, [done = std::move(done)](const std::vector<uint64_t>& tokens) mutable {
    std::move(done)(std::ranges::max(tokens));
  });
}

void ShardBackend::Recover(std::optional<std::string> object, RecoverFn done) {
  const Router* const only = object.has_value() ? SliceOf(*object).router : nullptr;
  const auto recover = [only, object](const Slice& slice) {
    Shard* const shard = slice.router->lifecycle().member();
    return shard != nullptr && (only == nullptr || only == slice.router) && shard->Recover(object);
  };
  AskAll(recover, [done = std::move(done)](const std::vector<bool>& recovering) mutable {
    std::move(done)(std::count(recovering.begin(), recovering.end(), true) > 0);
  });
}

void ShardBackend::Memberships(MembershipsFn done) { AskAll(&MembershipOf, std::move(done)); }

void ShardBackend::TakeStep(uint32_t shard, StepFn step,
                            absl::AnyInvocable<void(model::Reply) &&> done) {
  const Slice& slice = slices_.at(shard);
  slice.executor->Post(
      [router = slice.router, step = std::move(step),
       done = PostedTo(home_, std::move(done))]() mutable { done(std::move(step)(*router)); });
}

void ShardBackend::Snapshot(SnapshotFn done) {
  AskAll(&SnapshotOf, [done = std::move(done)](const std::vector<BackendSnapshot>& parts) mutable {
    std::move(done)(SumOf(parts));
  });
}

bool ShardBackend::QuorumReachable(std::string_view object) const {
  return SliceOf(object).reach->Reaches(object);
}

bool ShardBackend::QuorumReachable() const {
  return std::ranges::all_of(slices_, [](const Slice& slice) { return slice.reach->ReachesAll(); });
}

}  // namespace paxosstore::net
