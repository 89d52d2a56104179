#include "sim/store/real/links.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "sim/store/real/machines.h"
#include "sim/store/real/packet.h"

namespace paxosstore::sim::real {
namespace {

constexpr Duration kLook = Milliseconds(20);  // how often to poll for the end of the run
constexpr size_t kPacketMax = 2048;           // the interfaces carry 1500 bytes
constexpr int kPacketsAtOnce = 64;
// Packets are turned into TCP resets for this long. The time is short so that the reconnections are
// not reset too.
constexpr Duration kResetTime = Milliseconds(50);

bool IsIn(uint32_t nodes, uint32_t node) { return (nodes >> (node - 1) & 1) != 0; }

}  // namespace

Links::Links(std::vector<int> interfaces, LinkTable table)
    : interfaces_(std::move(interfaces)), table_(std::move(table)), thread_([this] { Run(); }) {}

Links::~Links() {
  ends_ = true;
  thread_.join();
}

void Links::Run() {
  std::vector<pollfd> ready;
  for (const int interface : interfaces_) ready.push_back({interface, POLLIN, 0});
  while (!ends_) {
    const Instant now = clock_.now();
    Duration wait = underway_.empty() ? kLook : underway_.top().due - now;
    wait = std::clamp(wait, Duration{}, kLook);
    const timespec limit{0, wait.ns};
    ::ppoll(ready.data(), ready.size(), &limit, nullptr);
    for (uint32_t from = 0; from < ready.size(); ++from) {
      if (ready[from].revents != 0) Take(from);
    }
    Deliver();
  }
}

void Links::Take(uint32_t from) {
  for (int i = 0; i < kPacketsAtOnce; ++i) {
    std::string packet(kPacketMax, '\0');
    const ssize_t bytes = ::read(interfaces_[from], packet.data(), packet.size());
    if (bytes <= 0) return;
    packet.resize(static_cast<size_t>(bytes));
    Send(from, std::move(packet));
  }
}

void Links::Send(uint32_t from, std::string packet) {
  const uint8_t host = DestinationOf(packet).value_or(UINT8_MAX);
  const uint32_t to = host == kClientsHost ? 0 : host;
  if (to >= interfaces_.size() || to == from) return;
  const Instant now = clock_.now();
  const std::lock_guard lock(mutex_);
  const PacketFate fate = table_.Decide(from, to, packet.size(), now);
  if (fate.damaged) Damage(order_, &packet);
  if (fate.resets) MakeReset(&packet);
  for (const Duration after : fate.arrivals) underway_.push({now + after, order_++, to, packet});
}

void Links::Deliver() {
  const Instant now = clock_.now();
  while (!underway_.empty() && underway_.top().due <= now) {
    const Underway& next = underway_.top();
    // As on any network, a packet that does not fit in the receiver's buffer is dropped.
    if (::write(interfaces_[next.to], next.packet.data(), next.packet.size()) < 0) {
      const std::lock_guard lock(mutex_);
      table_.CountUndeliverable();
    }
    underway_.pop();
  }
}

template <typename Change>
void Links::ForEachPair(Change change) {
  const std::lock_guard lock(mutex_);
  for (uint32_t from = 1; from <= table_.nodes(); ++from) {
    for (uint32_t to = 1; to <= table_.nodes(); ++to) {
      if (from != to) change(table_, from, to);
    }
  }
}

void Links::SetAllLinks(const sim::LinkOptions& options) {
  const std::lock_guard lock(mutex_);
  table_.SetAllLinks(options);
}

void Links::Partition(uint32_t nodes) {
  ForEachPair([nodes](LinkTable& table, uint32_t from, uint32_t to) {
    table.SetBlocked(from, to, IsIn(nodes, from) != IsIn(nodes, to));
  });
}

void Links::BlockOneWay(uint32_t nodes) {
  ForEachPair([nodes](LinkTable& table, uint32_t from, uint32_t to) {
    if (IsIn(nodes, from) && !IsIn(nodes, to)) table.SetBlocked(from, to, true);
  });
}

void Links::Isolate(NodeId node) {
  ForEachPair([node](LinkTable& table, uint32_t from, uint32_t to) {
    if (from == node.value() || to == node.value()) table.SetBlocked(from, to, true);
  });
}

void Links::UnblockAll() {
  ForEachPair(
      [](LinkTable& table, uint32_t from, uint32_t to) { table.SetBlocked(from, to, false); });
}

// Builds the same rings as MakeRing in sim/lib/machines/network_faults.h.
void Links::MakeRing(uint32_t variant) {
  ForEachPair([variant](LinkTable& table, uint32_t from, uint32_t to) {
    const uint32_t nodes = table.nodes();
    const uint32_t apart = from > to ? from - to : to - from;
    bool cut = nodes == 3 ? 5 - from - to == variant % 3 : apart != 1 && apart != nodes - 1;
    if (nodes == 5 && variant % 2 == 1) cut = !cut;
    table.SetBlocked(from, to, cut);
  });
}

void Links::SetCut(NodeId node, uint32_t others, bool cut) {
  ForEachPair([=](LinkTable& table, uint32_t from, uint32_t to) {
    if (from != node.value() || !IsIn(others, to)) return;
    table.SetBlocked(from, to, cut);
    table.SetBlocked(to, from, cut);
  });
}

void Links::SlowDown(NodeId node, uint32_t others, Duration extra) {
  ForEachPair([=](LinkTable& table, uint32_t from, uint32_t to) {
    if (from != node.value() || !IsIn(others, to)) return;
    table.SetExtraLatency(from, to, extra);
    table.SetExtraLatency(to, from, extra);
  });
}

void Links::SetBandwidth(NodeId node, uint64_t bytes_per_second) {
  ForEachPair([=](LinkTable& table, uint32_t from, uint32_t to) {
    if (from == node.value()) table.SetBandwidth(from, to, bytes_per_second);
  });
}

void Links::SetCorruption(sim::Ratio frames) {
  const std::lock_guard lock(mutex_);
  table_.SetCorruption(frames);
}

void Links::ResetConnections(NodeId node) {
  const Instant until = clock_.now() + kResetTime;
  ForEachPair([=](LinkTable& table, uint32_t from, uint32_t to) {
    if (from == node.value() || to == node.value()) table.ResetUntil(from, to, until);
  });
}

void Links::Heal() {
  const std::lock_guard lock(mutex_);
  table_.Heal();
}

sim::LinkCounters Links::counters() {
  const std::lock_guard lock(mutex_);
  return table_.counters();
}

}  // namespace paxosstore::sim::real
