#include "core/cluster/layout.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/paxos/group.h"

namespace paxosstore {
namespace {

using Nodes = std::set<NodeId>;
using Part = Layout::Part;

// Parts are split until the slot counts of a zone's nodes differ by at most 1/kUnevenOneIn, or
// until parts have at most kPartLeast slots.
constexpr int64_t kUnevenOneIn = 20;
constexpr uint32_t kPartLeast = 8;

std::string_view RegionOf(std::string_view zone) { return zone.substr(0, zone.rfind('/') + 1); }

absl::Status Refuse(NodeId node, const std::string& why) {
  return absl::FailedPreconditionError("node " + ToString(node) + " " + why);
}

// Distributes parts among the nodes of one zone.
class Dealer {
 public:
  // `parts` lists all parts that must have a replica on one of `nodes`.
  Dealer(Nodes nodes, std::vector<Part*> parts)
      : nodes_(std::move(nodes)), parts_(std::move(parts)) {
    for (const Part* part : parts_) Count(*part, 1);
  }

  // Assigns the parts. Returns false if smaller parts would give a more even distribution.
  bool Deal() {
    for (Part* part : parts_) {
      // An interrupted move may have left two replicas in this zone.
      while (Holders(*part).size() > 1) Exchange(*part, Fullest(Holders(*part)), NodeId());
    }
    for (Part* part : parts_) {
      if (!Holders(*part).empty()) continue;
      const auto cost = [&](NodeId node) { return std::pair(held_[node], Shared(node, *part)); };
      Exchange(*part, NodeId(), std::ranges::min(nodes_, {}, cost));
    }
    while (!parts_.empty()) {
      const NodeId from = Fullest(nodes_);
      const NodeId to = std::ranges::min(nodes_, {}, [this](NodeId node) { return held_[node]; });
      const int64_t apart = held_[from] - held_[to];
      const auto cost = [&](const Part* part) {
        const bool helps = part->nodes.contains(from) && 3 * part->slots.size() <= 2 * apart;
        return helps ? Shared(to, *part) - Shared(from, *part) : INT64_MAX;
      };
      Part* const best = std::ranges::min(parts_, {}, cost);
      if (cost(best) == INT64_MAX) return apart * kUnevenOneIn <= held_[from];
      Exchange(*best, from, to);
    }
    return true;
  }

 private:
  Nodes Holders(const Part& part) const {
    Nodes nodes = part.nodes;
    std::erase_if(nodes, [this](NodeId node) { return !nodes_.contains(node); });
    return nodes;
  }
  NodeId Fullest(const Nodes& nodes) {
    return std::ranges::max(nodes, {}, [this](NodeId node) { return held_[node]; });
  }
  int64_t Shared(NodeId node, const Part& with) {
    int64_t slots = 0;
    for (const NodeId other : with.nodes)
      slots += nodes_.contains(other) ? 0 : shared_[{node, other}];
    return MUTATE(kSamePartnersAlways, slots, 0);
  }
  void Count(const Part& part, int64_t sign) {
    const int64_t slots = sign * part.slots.size();
    for (const NodeId node : Holders(part)) {
      held_[node] += slots;
      for (const NodeId other : part.nodes) shared_[{node, other}] += slots;
    }
  }
  // Replaces `out` with `in` among the nodes of `part`. Either may be the null NodeId.
  void Exchange(Part& part, NodeId out, NodeId in) {
    Count(part, -1);
    part.nodes.erase(out);
    if (in != NodeId()) part.nodes.insert(in);
    Count(part, 1);
  }

  const Nodes nodes_;
  const std::vector<Part*> parts_;
  std::map<NodeId, int64_t> held_;
  std::map<std::pair<NodeId, NodeId>, int64_t> shared_;
};

// Balances one zone. Returns false if smaller parts would give a more even distribution.
bool BalanceZone(Layout& layout, const std::string& zone, Nodes nodes, const Nodes& joining) {
  const bool is_new = std::ranges::includes(joining, nodes);
  const auto in_zone = [&](NodeId node) { return layout.zones.at(node) == zone; };
  const auto in_region = [&](NodeId node) {
    return RegionOf(layout.zones.at(node)) == RegionOf(zone) || PLANTED_BUG(kRegionsIgnored);
  };
  const auto goes = [&](NodeId node) { return in_zone(node) && layout.leaving.contains(node); };
  const bool others_have_five = std::ranges::any_of(layout.parts, [&](const Part& part) {
    return part.nodes.size() == kReplicasMax && std::ranges::any_of(part.nodes, in_zone);
  });
  std::vector<Part*> parts;
  for (Part& part : layout.parts) {
    // A move in a group of five removes a node first, so a part with four nodes may be the result
    // of an interrupted move.
    const bool needs_one = is_new || (others_have_five && part.nodes.size() == kReplicasMax - 1);
    if (std::ranges::any_of(part.nodes, in_zone) ||
        (needs_one && std::ranges::all_of(part.nodes, in_region)))
      parts.push_back(&part);
    std::erase_if(part.nodes, goes);
  }
  std::erase_if(nodes, goes);
  return nodes.empty() || Dealer(std::move(nodes), std::move(parts)).Deal();
}

// Halves parts until none has more than `most` slots.
std::vector<Part> CutTo(uint32_t most, std::vector<Part> parts) {
  for (size_t i = 0; i < parts.size(); ++i) {
    while (parts[i].slots.size() > most) {
      const SlotSet lower = parts[i].slots.First(parts[i].slots.size() / 2);
      Part upper{std::exchange(parts[i].slots, lower) - lower, parts[i].nodes};
      parts.insert(parts.begin() + static_cast<ptrdiff_t>(i) + 1, std::move(upper));
    }
  }
  return parts;
}

absl::Status CheckSize(const Nodes& group) {
  if (group.size() >= kMembersMin && group.size() <= kReplicasMax) return absl::OkStatus();
  return absl::FailedPreconditionError(
      group.size() < kMembersMin
          ? "keys would have fewer than three replicas; add another node first"
          : "keys would have more than five replicas; remove a node first, or share a zone");
}

// If two of four nodes are in the same zone, a move was interrupted. Drops the one with the higher
// id, which is usually the newer one.
void DropSecondOfZone(const Layout& layout, Nodes& nodes) {
  if (nodes.size() != kMembersMin + 1) return;
  std::set<std::string> zones;
  const auto second = std::ranges::find_if(
      nodes, [&](NodeId node) { return !zones.insert(layout.zones.at(node)).second; });
  if (second != nodes.end()) nodes.erase(second);
}

// Steps sort in the order of execution. Removals come first, so that moves in progress finish
// before new ones begin.
struct Step {
  bool adds;
  NodeId node;
  friend auto operator<=>(const Step&, const Step&) = default;
};

Step NextStep(const Layout& layout, const Layout::Difference& way) {
  Nodes come = way.wanted, go;
  for (const NodeId node : way.now) {
    if (come.erase(node) == 0) go.insert(node);
  }
  const auto in_its_zone = [&](NodeId node) {
    if (PLANTED_BUG(kMoveEmptiesAZone)) return ptrdiff_t{0};
    return std::ranges::count_if(
        way.now, [&](NodeId other) { return layout.zones.at(other) == layout.zones.at(node); });
  };
  // An interrupted handover must end first: any other step would cost the group its joint quorum.
  const bool hands_over =
      way.now.size() == kMembersMin + 1 &&
      std::ranges::any_of(go, [&](NodeId node) { return in_its_zone(node) > 1; });
  const bool adds = !come.empty() && !hands_over && way.now.size() <= way.wanted.size() &&
                    way.now.size() < kReplicasMax;
  return {adds,
          adds ? std::ranges::min(come, {}, in_its_zone) : std::ranges::max(go, {}, in_its_zone)};
}

}  // namespace

void Layout::Include(const std::vector<SlotGroup>& groups) {
  std::map<Nodes, size_t> index;
  for (const SlotGroup& group : groups) {
    const Nodes nodes(group.nodes.begin(), group.nodes.end());
    if (index.emplace(nodes, parts.size()).second) parts.push_back({{}, nodes});
    parts[index[nodes]].slots = parts[index[nodes]].slots | group.slots;
  }
}

absl::Status Layout::Balance(const Nodes& joining) {
  std::map<std::string, Nodes> by_zone;
  uint32_t largest = 1;
  for (const auto& [node, zone] : zones) {
    by_zone[zone].insert(node);
    largest = std::max(largest, static_cast<uint32_t>(by_zone[zone].size()));
  }
  const std::vector<Part> before = parts;
  // Start with small enough parts that any two nodes of different zones can share one.
  for (uint32_t most = kSlots / (largest * largest) + 1;; most /= 2) {
    parts = CutTo(std::max(most, kPartLeast), before);
    bool is_even = true;
    for (const auto& [zone, nodes] : by_zone) is_even &= BalanceZone(*this, zone, nodes, joining);
    if (is_even || most <= kPartLeast) break;
  }
  Nodes idle = joining;
  for (const Part& part : parts) {
    if (absl::Status size = CheckSize(part.nodes); !size.ok()) return size;
    for (const NodeId node : part.nodes) idle.erase(node);
  }
  if (idle.empty()) return absl::OkStatus();
  const NodeId node = *idle.begin();
  if (leaving.contains(node)) return Refuse(node, "was removed, and an id is never used again");
  return Refuse(node, "would hold no slots: zone '" + zones.at(node) +
                          "' has no slots to share; assign some with move-slots");
}

absl::Status Layout::Move(const SlotSet& moved, const Nodes& to) {
  std::set<std::string> taken;
  for (const NodeId node : to) {
    if (leaving.contains(node)) return Refuse(node, "was removed, and an id is never used again");
    if (!taken.insert(zones.at(node)).second)
      return Refuse(node, "is the second target node in zone '" + zones.at(node) + "'");
  }
  for (size_t i = 0, count = parts.size(); i < count; ++i) {
    const SlotSet inside = parts[i].slots & moved;
    if (inside.empty()) continue;
    if (inside != parts[i].slots)
      parts.push_back({std::exchange(parts[i].slots, inside) - inside, parts[i].nodes});
    Nodes& nodes = parts[i].nodes;
    if (to.size() >= kMembersMin) nodes = to;
    for (const NodeId node : to) {
      const auto in_its_zone = [&](NodeId other) { return zones.at(other) == zones.at(node); };
      if (std::erase_if(nodes, in_its_zone) == 0 && nodes.size() != kReplicasMax - 1) {
        return Refuse(node, "has no node to replace in zone '" + zones.at(node) +
                                "': list all nodes that should hold the slots");
      }
      nodes.insert(node);
    }
    DropSecondOfZone(*this, nodes);
    if (absl::Status size = CheckSize(nodes); !size.ok()) return size;
  }
  return absl::OkStatus();
}

std::vector<Layout::Difference> Layout::DifferencesOf(const std::vector<SlotGroup>& groups) const {
  std::map<std::pair<Nodes, Nodes>, SlotSet> ways;
  for (const SlotGroup& group : groups) {
    for (const Part& part : parts) {
      if (std::ranges::equal(part.nodes, group.nodes)) continue;
      const SlotSet both = part.slots & group.slots;
      if (both.empty()) continue;
      SlotSet& slots = ways[{Nodes(group.nodes.begin(), group.nodes.end()), part.nodes}];
      slots = slots | both;
    }
  }
  std::vector<Difference> differences;
  for (const auto& [way, slots] : ways) differences.push_back({slots, way.first, way.second});
  return differences;
}

std::optional<MemberChange> Layout::NextChange(const Configuration& now) const {
  std::map<Step, SlotSet> steps;
  for (const Difference& difference : DifferencesOf(now.AllGroups())) {
    const Step next = NextStep(*this, difference);
    DECISION(kWholeNode, "plans to {} node {} next for slots {}, which are on {} and belong on {}",
             next.adds ? "add" : "remove", next.node, difference.slots, difference.now,
             difference.wanted);
    SlotSet& slots = steps[next];
    slots = slots | difference.slots;
  }
  if (steps.empty()) return std::nullopt;
  const auto& [step, slots] = *steps.begin();
  MemberChange change{
      leaving.contains(step.node) ? MemberChange::Kind::kRemove : MemberChange::Kind::kRelease,
      {step.node}};
  if (step.adds)
    change = {MemberChange::Kind::kAdd, {.id = step.node, .zone = zones.at(step.node)}};
  if (!now.groups.empty() || slots != SlotSet::All()) change.slots = slots;
  return change;
}

}  // namespace paxosstore
