#include "net/server/shard_backend.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/check.h"

namespace paxosstore::net {

namespace {

// `done`, but on `home`'s loop, whichever thread calls.
ResultFn PostedTo(Executor* home, ResultFn done) {
  return [home, done = std::move(done)](Result result) mutable {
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
  for (const NodeId node : from.awaited) {
    if (std::ranges::find(to.awaited, node) == to.awaited.end()) to.awaited.push_back(node);
  }
}

// REQUIRES: the node holds the shard.
BackendSnapshot SnapshotOf(const ShardBackend::Slice& slice) {
  BackendSnapshot snapshot{slice.shard->live_keys(),  slice.shard->expiring_keys(),
                           slice.network->peers_up(), slice.shard->stats(),
                           slice.network->stats(),    {}};
  for (size_t i = 0; i < snapshot.engines.size(); ++i) {
    snapshot.engines[i] = slice.engines->engine(static_cast<storage::EngineKind>(i)).stats();
  }
  return snapshot;
}

// Of all slices; lives on the front end's loop.
struct SnapshotJoin {
  Backend::SnapshotFn done;
  size_t waiting;
  BackendSnapshot sum;

  void Take(const BackendSnapshot& part) {
    sum.live_keys += part.live_keys;
    sum.expiring_keys += part.expiring_keys;
    sum.peers_up_min = std::min(sum.peers_up_min, part.peers_up_min);
    Add(part.shards, sum.shards);
    AddAll(kTransportCounters, part.transport, &sum.transport);
    for (size_t i = 0; i < sum.engines.size(); ++i) {
      AddAll(kEngineCounters, part.engines[i], &sum.engines[i]);
    }
    if (--waiting == 0) std::move(done)(sum);
  }
};

struct CountJoin {
  Backend::CountFn done;
  size_t waiting;
  std::optional<uint64_t> sum = 0;

  void Take(std::optional<uint64_t> part) {
    sum = sum.has_value() && part.has_value() ? std::optional(*sum + *part) : std::nullopt;
    if (--waiting == 0) std::move(done)(sum);
  }
};

struct MembershipsJoin {
  Backend::MembershipsFn done;
  size_t waiting;
  std::vector<Membership> all;

  void Take(size_t index, const Membership& part) {
    all[index] = part;
    if (--waiting == 0) std::move(done)(std::move(all));
  }
};

struct RecoverJoin {
  Backend::RecoverFn done;
  size_t waiting;
  bool any = false;

  void Take(bool recovering) {
    any = any || recovering;
    if (--waiting == 0) std::move(done)(any);
  }
};

}  // namespace

ShardBackend::ShardBackend(const Placement* placement, Executor* home, std::vector<Slice> slices)
    : placement_(placement), home_(home), slices_(std::move(slices)) {
  CHECK_EQ(slices_.size(), placement_->shards());
}

const ShardBackend::Slice& ShardBackend::SliceOf(std::string_view object) const {
  return slices_[placement_->ShardOfObject(object).value()];
}

std::vector<ShardBackend::Slice> ShardBackend::Held() const {
  std::vector<Slice> held;
  for (const Slice& slice : slices_) {
    if (slice.shard != nullptr) held.push_back(slice);
  }
  return held;
}

void ShardBackend::Submit(Request request, ResultFn done) {
  const Slice& slice = SliceOf(request.object);
  if (slice.executor == home_) {
    return slice.service->Submit(std::move(request), std::move(done));
  }
  slice.executor->Post([service = slice.service, request = std::move(request),
                        done = PostedTo(home_, std::move(done))]() mutable {
    service->Submit(std::move(request), std::move(done));
  });
}

void ShardBackend::StopWaiting(const std::string& object, uint64_t waiter, bool with_error) {
  const Slice& slice = SliceOf(object);
  slice.executor->Post([service = slice.service, object, waiter, with_error] {
    service->StopWaiting(object, waiter, with_error);
  });
}

void ShardBackend::ListObjects(uint32_t shard, std::string after, uint32_t limit,
                               ObjectPageFn done) {
  const Slice& slice = slices_.at(shard);
  slice.executor->Post([service = slice.service, home = home_, after = std::move(after), limit,
                        done = std::move(done)]() mutable {
    service->ListObjects(after, limit, [home, done = std::move(done)](ObjectPage page) mutable {
      home->Post([done = std::move(done), page = std::move(page)]() mutable {
        std::move(done)(std::move(page));
      });
    });
  });
}

// Of what this node holds it knows the number. Of the rest it asks.
void ShardBackend::CountKeys(CountFn done) {
  auto join = std::make_shared<CountJoin>(CountJoin{std::move(done), 1});
  for (uint32_t shard = 0; shard < shards(); ++shard) {
    if (slices_[shard].shard != nullptr) continue;
    ++join->waiting;
    ListObjects(shard, "", 1, [join](const ObjectPage& page) {
      join->Take(page.refused.empty() ? std::optional(page.live_keys) : std::nullopt);
    });
  }
  Snapshot([join](const BackendSnapshot& snapshot) { join->Take(snapshot.live_keys); });
}

void ShardBackend::Recover(std::optional<std::string> object, RecoverFn done) {
  std::vector<Slice> asked = Held();
  if (object.has_value()) {
    std::erase_if(asked,
                  [&](const Slice& slice) { return slice.service != SliceOf(*object).service; });
  }
  if (asked.empty())
    return home_->Post([done = std::move(done)]() mutable { std::move(done)(false); });
  auto join = std::make_shared<RecoverJoin>(RecoverJoin{std::move(done), asked.size()});
  for (const Slice& slice : asked) {
    slice.executor->Post([shard = slice.shard, home = home_, object, join]() mutable {
      home->Post([join = std::move(join), recovering = shard->Recover(object)] {
        join->Take(recovering);
      });
    });
  }
}

void ShardBackend::Memberships(MembershipsFn done) {
  const std::vector<Slice> held = Held();
  auto join = std::make_shared<MembershipsJoin>(
      MembershipsJoin{std::move(done), held.size(), std::vector<Membership>(held.size())});
  for (size_t i = 0; i < held.size(); ++i) {
    held[i].executor->Post([shard = held[i].shard, home = home_, i, join]() mutable {
      home->Post([join = std::move(join), i, part = shard->membership()] { join->Take(i, part); });
    });
  }
}

void ShardBackend::ChangeMembers(size_t held, ConfigurationId seen, MemberChange change,
                                 Done done) {
  const Slice slice = Held().at(held);
  slice.executor->Post(
      [shard = slice.shard, home = home_, seen, change, done = std::move(done)]() mutable {
        absl::Status status = shard->membership().configuration.id == seen
                                  ? shard->ChangeMembers(change)
                                  : absl::UnavailableError("the members have just changed");
        // Moved, not shared: the thread sanitizer cannot see how Abseil counts references.
        home->Post([done = std::move(done), status = std::move(status)]() mutable {
          std::move(done)(status);
        });
      });
}

void ShardBackend::Snapshot(SnapshotFn done) {
  const std::vector<Slice> held = Held();
  auto join = std::make_shared<SnapshotJoin>();
  join->done = std::move(done);
  join->waiting = held.size();
  join->sum.peers_up_min = UINT32_MAX;
  join->sum.shards.voters = UINT32_MAX;
  for (const Slice& slice : held) {
    slice.executor->Post([slice, home = home_, join]() mutable {
      home->Post([join = std::move(join), part = SnapshotOf(slice)] { join->Take(part); });
    });
  }
}

uint32_t ShardBackend::Replicas(const Slice& slice) const {
  if (slice.members != nullptr) return *slice.members;
  const auto shard = static_cast<uint32_t>(&slice - slices_.data());
  return static_cast<uint32_t>(placement_->ReplicasOf(ShardId(shard)).size());
}

bool ShardBackend::Reaches(const Slice& slice, uint32_t replicas) const {
  const uint32_t connected = slice.network->peers_up();
  if (slice.shard == nullptr) return connected >= replicas;
  return std::min(connected + 1, slice.voters->load()) >= replicas;
}

// Whoever passes a request on needs one replica: that one tells whether it reaches the others.
bool ShardBackend::QuorumReachable(std::string_view object) const {
  const Slice& slice = SliceOf(object);
  return Reaches(slice, slice.shard == nullptr ? 1 : Replicas(slice) / 2 + 1);
}

bool ShardBackend::QuorumReachable() const {
  return std::ranges::all_of(
      slices_, [this](const Slice& slice) { return Reaches(slice, Replicas(slice) / 2 + 1); });
}

}  // namespace paxosstore::net
