// The machine room of a run: nodes, links, disks, and what happens to them.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_REAL_ROOM_H_
#define PAXOSSTORE_TOOLS_PAXSIM_REAL_ROOM_H_

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/paxsim/real/injector.h"
#include "tools/paxsim/real/machines.h"
#include "tools/paxsim/real/vitals.h"

namespace paxosstore::paxsim::real {

struct RoomPlan {
  uint64_t seed;
  std::vector<NodePlan> nodes;
  Machines machines;
  LinkTable links;        // if the nodes have machines of their own
  std::string preloaded;  // the library of machine_faults.h; "": none
  sim::FaultPlan faults;
};

class Room {
 public:
  // The nodes do not run yet.
  explicit Room(RoomPlan plan);
  ~Room();
  Room(const Room&) = delete;
  Room& operator=(const Room&) = delete;

  // Carries out the faults that are due, and restarts what has ended. Call it often.
  void Step(Instant now);
  // Ends all faults, and starts what does not run.
  void Heal() { injector_.Heal(); }
  // The first node that does not answer; nothing: all do.
  std::optional<NodeId> FindSilent() const;
  std::vector<Address> Addresses(const std::vector<NodeId>& nodes) const;

  Cluster& cluster() { return cluster_; }
  const Injector& injector() const { return injector_; }
  // Nothing if the nodes share one network.
  sim::LinkCounters links() const;
  // Of all nodes, since their last start.
  uint64_t CountSyncs() const { return machine_faults_.CountSyncs(); }
  const std::vector<Vitals>& vitals() const { return vitals_; }

 private:
  const Machines machines_;
  MachineFaults machine_faults_;
  const std::unique_ptr<Links> links_;  // null: the nodes share one network
  Cluster cluster_;
  Disks disks_;
  Injector injector_;
  std::vector<Vitals> vitals_;  // by node, from 0
  Instant looked_at_;
};

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_TOOLS_PAXSIM_REAL_ROOM_H_
