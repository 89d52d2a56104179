// The part of the oracle "no needless transfers" (sim/store/oracles/traffic.h) that depends on
// time. A replica that was sent a large value a moment ago must not be made to get it again:
//
// 1. The notice that the value is chosen does not overtake the value in the connection. The
//    receiver would ask for the value.
// 2. Anti-entropy does not send the value to a replica that only lacks that notice.
#include <algorithm>
#include <map>
#include <string>
#include <tuple>
#include <variant>

#include "sim/store/oracles/monitors.h"

namespace paxosstore::sim {
namespace {

// A sender assumes that the receiver needs at least this long to write each byte of a value.
constexpr Duration kTimeForEachByte = Nanoseconds(40);

class LargeValuesMonitor final : public Monitor {
 public:
  // The rules are not checked if objects can be evicted. Eviction sends the commit notice at once,
  // and forgets which values were sent.
  explicit LargeValuesMonitor(World* world)
      : world_(*world),
        settings_(world->options().shard),
        may_evict_(settings_.resident_objects_max < ShardOptions().resident_objects_max ||
                   settings_.resident_bytes_max < ShardOptions().resident_bytes_max) {}

  void OnStart(NodeId node) override { sent_.erase(node); }

  void OnSend(const Hop& hop, const Message& message) override {
    const auto* paxos = std::get_if<PaxosMessage>(&message.body);
    if (paxos == nullptr || may_evict_ || world_.NewestOf(hop.shard).changed() ||
        world_.no_gap().rare_choices_until() != Instant()) {
      return;
    }
    auto& sent = sent_[hop.from];
    if (paxos->accept_request.has_value()) {
      const size_t bytes = ValueBytes(paxos->accept_request->value);
      if (bytes > settings_.small_value_bytes_max)
        sent[{hop.to, paxos->object}] = {paxos->entry, paxos->accept_request->accepted,
                                         world_.now(), bytes};
    }
    if (sent.empty() || paxos->entry != EntryId() || !paxos->chosen.has_value()) return;
    const auto found = sent.find({hop.to, paxos->object});
    if (found == sent.end() || found->second.entry != paxos->chosen->entry ||
        found->second.ballot != paxos->chosen->ballot) {
      return;
    }
    if (paxos->chosen->value == nullptr) return CheckNotice(hop, message, found->second);
    CheckRepair(hop, message, found->second);
  }

 private:
  // The last large value that a replica has proposed to another one for an object.
  struct Sent {
    EntryId entry;
    Ballot ballot;
    Instant at;
    size_t bytes = 0;
  };

  void CheckNotice(const Hop& hop, const Message& message, const Sent& sent) {
    const bool is_fresh =
        world_.now() - sent.at < kTimeForEachByte * static_cast<int64_t>(sent.bytes);
    if (is_fresh && world_.RepliedTo(hop) == nullptr &&
        world_.network().Underway(hop.from, hop.to) > 0) {
      FailSend(world_, Traffic::kName, hop, "sends a notice that may overtake its value", message);
    }
  }

  void CheckRepair(const Hop& hop, const Message& message, const Sent& sent) {
    const Message* const request = world_.RepliedTo(hop);
    const auto* digest = request == nullptr ? nullptr : std::get_if<VersionDigest>(&request->body);
    if (digest == nullptr || world_.now() - sent.at > settings_.anti_entropy_every / 2) return;
    const auto item =
        std::ranges::find(digest->items, *ObjectOf(message), &VersionDigest::Item::object);
    if (item != digest->items.end() && item->chosen.Next() == sent.entry)
      FailSend(world_, Traffic::kName, hop, "repairs with a value that it has just sent", message);
  }

  World& world_;
  const ShardOptions& settings_;
  const bool may_evict_;
  std::map<NodeId, std::map<std::pair<NodeId, std::string>, Sent>> sent_;  // by sender
};

}  // namespace

std::unique_ptr<Monitor> MakeLargeValuesMonitor(World* world) {
  return std::make_unique<LargeValuesMonitor>(world);
}

}  // namespace paxosstore::sim
