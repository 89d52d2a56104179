// The network between the machines of a run. Each machine is a network namespace with one interface
// (machines.h). A thread reads all packets from there and delivers them as link_table.h decides.
// Packets can thus be dropped, delayed, duplicated, corrupted and reordered on any Linux, in one or
// both directions, without firewall rules.
#ifndef PAXOSSTORE_SIM_STORE_REAL_LINKS_H_
#define PAXOSSTORE_SIM_STORE_REAL_LINKS_H_

#include <atomic>
#include <cstdint>
#include <mutex>
#include <queue>
#include <string>
#include <thread>
#include <vector>

#include "core/base/ids.h"
#include "sim/store/real/link_table.h"
#include "sim/store/real/stopwatch.h"

namespace paxosstore::sim::real {

class Links {
 public:
  // Starts the thread that forwards packets as `table` decides. `interfaces` has the file
  // descriptors of the TUN interfaces: first that of the clients' machine, then those of the nodes
  // in order.
  Links(std::vector<int> interfaces, LinkTable table);
  ~Links();
  Links(const Links&) = delete;
  Links& operator=(const Links&) = delete;

  // Sets the latency, loss and other options of all links between nodes.
  void SetAllLinks(const sim::LinkOptions& options);
  // Separates `nodes` from the other nodes. In this and the other bit masks, bit i is node i+1.
  void Partition(uint32_t nodes);
  // Drops the packets from the nodes in the bit mask `nodes` to all other nodes.
  void BlockOneWay(uint32_t nodes);
  void Isolate(NodeId node);
  void UnblockAll();
  // Cuts links so that the nodes form a ring (sim/lib/machines/network_faults.h).
  void MakeRing(uint32_t variant);
  // Cuts or restores the links between `node` and the nodes in the bit mask `others`.
  void SetCut(NodeId node, uint32_t others, bool cut);
  void SlowDown(NodeId node, uint32_t others, Duration extra);
  void SetBandwidth(NodeId node, uint64_t bytes_per_second);
  void SetCorruption(sim::Ratio frames);
  void ResetConnections(NodeId node);
  void Heal();

  sim::LinkCounters counters();

 private:
  struct Underway {
    Instant due;
    uint64_t order;  // a sequence number that orders packets with the same `due` time
    uint32_t to;
    std::string packet;
    bool operator<(const Underway& other) const {
      return due != other.due ? due > other.due : order > other.order;
    }
  };

  void Run();
  void Take(uint32_t from);
  void Send(uint32_t from, std::string packet);
  void Deliver();
  // Calls `change(table, from, to)` for each pair of nodes.
  template <typename Change>
  void ForEachPair(Change change);

  const std::vector<int> interfaces_;
  const Stopwatch clock_;
  std::mutex mutex_;
  LinkTable table_;
  std::priority_queue<Underway> underway_;
  uint64_t order_ = 0;
  std::atomic<bool> ends_ = false;
  std::thread thread_;
};

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_LINKS_H_
