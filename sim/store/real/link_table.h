// The state of all links between the machines of a run, and the fate of each packet. Machine 0 is
// that of the clients; the others are nodes. The fault operations are those of the simulator
// (sim/lib/machines/network_faults.h).
#ifndef PAXOSSTORE_SIM_STORE_REAL_LINK_TABLE_H_
#define PAXOSSTORE_SIM_STORE_REAL_LINK_TABLE_H_

#include <paxsim/sim_network.h>
#include <paxsim/sim_random.h>

#include <cstdint>
#include <vector>

#include "sim/store/library.h"

namespace paxosstore::sim::real {

// What the network does with one packet. The packet is delivered once after each delay in
// `arrivals`, so an empty list means that it is dropped.
struct PacketFate {
  std::vector<Duration> arrivals;
  bool damaged = false;
  bool resets = false;  // true if the packet is turned into a TCP reset
};

class LinkTable {
 public:
  LinkTable(uint64_t seed, uint32_t nodes, const sim::LinkOptions& between_nodes,
            const sim::LinkOptions& of_clients);

  // Draws what happens to a packet of `bytes` bytes that machine `from` sends to machine `to`.
  PacketFate Decide(uint32_t from, uint32_t to, size_t bytes, Instant now);

  void SetAllLinks(const sim::LinkOptions& options);
  void SetBlocked(uint32_t from, uint32_t to, bool blocked) { At(from, to).blocked = blocked; }
  void SetDistance(uint32_t from, uint32_t to, Duration far) { At(from, to).distance = far; }
  void SetExtraLatency(uint32_t from, uint32_t to, Duration extra) { At(from, to).extra = extra; }
  void SetBandwidth(uint32_t from, uint32_t to, uint64_t bytes_per_second) {
    At(from, to).bytes_per_second = bytes_per_second;
  }
  void SetCorruption(sim::Ratio frames) { corruption_ = frames; }
  // Resets every connection that sends a packet over this link before `until`.
  void ResetUntil(uint32_t from, uint32_t to, Instant until) { At(from, to).resets_until = until; }
  void Heal();

  void CountUndeliverable() { ++counters_.undeliverable; }
  uint32_t nodes() const { return machines_ - 1; }
  const sim::LinkCounters& counters() const { return counters_; }

 private:
  struct Link {
    sim::LinkOptions options;
    bool blocked = false;
    Duration distance = {}, extra = {};
    uint64_t bytes_per_second = 0;  // the bandwidth limit; 0 means unlimited
    Instant free_at = {};
    Instant resets_until = {};
  };

  Link& At(uint32_t from, uint32_t to) { return links_[from * machines_ + to]; }
  // Applies the bandwidth limit and stores the delay in `waits`. Returns false if the link's queue
  // is full.
  bool Queue(Link& link, size_t bytes, Instant now, Duration* waits);
  Duration Travel(const Link& link);

  const uint32_t machines_;
  const sim::LinkOptions normal_;
  sim::RandomStream random_;
  std::vector<Link> links_;
  sim::Ratio corruption_;
  sim::LinkCounters counters_;
};

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_LINK_TABLE_H_
