#include "sim/store/clients/workload/listing.h"

#include <algorithm>
#include <string>
#include <utility>

#include "sim/store/shards/fault_free.h"

namespace paxosstore::sim {
namespace {

std::vector<uint32_t> ObjectsOfShard(const World& world, ShardId shard) {
  std::vector<uint32_t> objects;
  for (uint32_t i = 0; i < world.options().objects.size(); ++i) {
    if (world.placement().ShardOfObject(world.options().objects[i]) == shard) objects.push_back(i);
  }
  return objects;
}

// Returns true if all nodes know the newest configuration and its members have completed their
// state transfer.
bool AreMembersSettled(World& world, ShardId shard) {
  if (!world.NewestOf(shard).changed()) return true;
  return std::ranges::all_of(world.nodes(), [&](NodeId node) {
    if (!world.host(node, shard).serves()) return false;
    const Replica::Standing seen = world.host(node, shard).replica().standing();
    return seen.members.id == world.ConfigurationOf(shard) &&
           (seen.members.Find(node) == nullptr || std::ranges::count(seen.taken_over, node) > 0);
  });
}

}  // namespace

Listing::Listing(const ClientSession* session, const ScriptedOperation& operation, OnEnd on_end)
    : session_(session),
      shard_(session->world().placement().ShardOfObject(session->NameOf(operation.object))),
      host_(session->world().host(operation.node, shard_)),
      life_(session->world().queue().life(host_.actor())),
      on_end_(std::move(on_end)),
      oracle_(&session->world().judge(), &session->world().watch().ledger(),
              ObjectsOfShard(session->world(), shard_)) {
  RandomStream random = session_->draws().At(purposes::kCommand, operation.number, 2);
  page_size_ = 1u << random.Below(6);
  const bool by_place = random.Below(2) == 0;
  session_->AfterAt(host_, session_->spec().latency.base,
                    [this, by_place] { Ask(by_place ? ListFrom(FromPlace()) : ListFrom("")); });
  WatchNode();
}

void Listing::Ask(const ListFrom& from) {
  if (host_.router() == nullptr) return End();
  ++session_->context.counters->attempts;
  World& world = session_->world();
  auto on_page = [this, &world, from, asked_at = world.now(), among = world.ConfigurationOf(shard_),
                  settled = AreMembersSettled(world, shard_)](const ObjectPage& page) {
    // A node may refuse at once, for example because it does not know all objects yet.
    if (!page.refused.empty() && settled && among == world.ConfigurationOf(shard_) &&
        AreAllDisksIntact() && IsFaultFreeSince(world, asked_at) &&
        world.now() - asked_at > LongestRoundTrip(world.options()) * 4) {
      world.judge().Fail(kListingsName, "a page is refused: " + page.refused +
                                            "\n  expected: a page of shard " + ToString(shard_) +
                                            ", because there was no fault");
    }
    OnPage(from, page);
  };
  host_.ListObjects(from, page_size_, std::move(on_page));
}

bool Listing::AreAllDisksIntact() const {
  World& world = session_->world();
  return std::ranges::none_of(
      world.nodes(), [&](NodeId node) { return world.host(node, shard_).disk().damaged(); });
}

void Listing::OnPage(const ListFrom& from, const ObjectPage& page) {
  World& world = session_->world();
  const bool is_stable = !world.NewestOf(shard_).changed() && AreAllDisksIntact();
  if (!page.refused.empty()) return End();
  // A replica that cannot repair its disk may have lost objects without knowing it.
  if (!world.options().store.repair && !AreAllDisksIntact()) return End();
  oracle_.OnPage(from, page);
  if (is_stable) oracle_.CheckCount(page.live_keys);
  if (page.finished) return End();
  const bool by_name = std::holds_alternative<std::string>(from);
  Ask(by_name ? ListFrom(page.upto) : ListFrom(FromPlace{page.next_place}));
}

void Listing::WatchNode() {
  if (session_->world().queue().life(host_.actor()) != life_) return End();
  timer_ = session_->After(session_->spec().attempt_timeout, [this] { WatchNode(); });
}

void Listing::End() {
  session_->world().queue().Cancel(timer_);
  session_->After(session_->spec().latency.base, [this] { on_end_(oracle_.Listed()); });
}

}  // namespace paxosstore::sim
