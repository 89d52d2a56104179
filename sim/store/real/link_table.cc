#include "sim/store/real/link_table.h"

#include <algorithm>

namespace paxosstore::sim::real {
namespace {

// As in the simulator, a link drops packets while its backlog exceeds this duration.
constexpr Duration kBacklogMax = Milliseconds(500);

}  // namespace

LinkTable::LinkTable(uint64_t seed, uint32_t nodes, const sim::LinkOptions& between_nodes,
                     const sim::LinkOptions& of_clients)
    : machines_(nodes + 1),
      normal_(between_nodes),
      random_(sim::SubSeed(seed, "packets"), nullptr),
      links_(size_t{machines_} * machines_) {
  for (uint32_t node = 1; node < machines_; ++node) {
    At(0, node).options = At(node, 0).options = of_clients;
  }
  SetAllLinks(between_nodes);
}

void LinkTable::SetAllLinks(const sim::LinkOptions& options) {
  for (uint32_t from = 1; from < machines_; ++from) {
    for (uint32_t to = 1; to < machines_; ++to) At(from, to).options = options;
  }
}

void LinkTable::Heal() {
  SetAllLinks(normal_);
  corruption_ = {};
  for (Link& link : links_) {
    link.blocked = false;
    link.extra = {};
    link.bytes_per_second = 0;
  }
}

bool LinkTable::Queue(Link& link, size_t bytes, Instant now, Duration* waits) {
  if (link.bytes_per_second == 0) return true;
  if (link.free_at > now + kBacklogMax) return false;
  if (link.free_at > now) ++counters_.queued;
  const uint64_t takes = bytes * 1'000'000'000 / link.bytes_per_second;
  link.free_at = std::max(link.free_at, now) + Nanoseconds(static_cast<int64_t>(takes));
  *waits = link.free_at - now;
  return true;
}

Duration LinkTable::Travel(const Link& link) {
  Duration time = Sample(link.options.latency, random_) + link.distance + link.extra;
  if (random_.Chance(link.options.reorder)) {
    ++counters_.reordered;
    time = time + random_.Between({}, link.options.reorder_delay_max);
  }
  return time;
}

PacketFate LinkTable::Decide(uint32_t from, uint32_t to, size_t bytes, Instant now) {
  Link& link = At(from, to);
  ++counters_.sent;
  PacketFate fate;
  Duration waits;
  if (link.blocked) return ++counters_.blocked, fate;
  if (random_.Chance(link.options.loss)) return ++counters_.lost, fate;
  if (!Queue(link, bytes, now, &waits)) return ++counters_.overflowed, fate;
  fate.arrivals.push_back(waits + Travel(link));
  if (random_.Chance(link.options.duplicate)) {
    ++counters_.duplicated;
    fate.arrivals.push_back(waits + Travel(link));
  }
  const bool between_nodes = from != 0 && to != 0;
  fate.damaged = between_nodes && random_.Chance(corruption_);
  fate.resets = now < link.resets_until;
  return fate;
}

}  // namespace paxosstore::sim::real
