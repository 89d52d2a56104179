// The parts of a world, without faults.
#ifndef PAXOSSTORE_SIM_STORE_WORLD_WORLD_OPTIONS_H_
#define PAXOSSTORE_SIM_STORE_WORLD_WORLD_OPTIONS_H_

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/replica/shard.h"
#include "sim/disk/sim_disk.h"
#include "sim/network/sim_network.h"
#include "sim/store/replica/native_replica.h"
#include "sim/store/replica/small_engines.h"
#include "storage/engines/engine_options.h"
#include "storage/options.h"

namespace paxosstore::sim {

struct WorldOptions {
  uint32_t nodes = 3;
  // If this is not 0, only this many nodes are initial members, and the others wait to be added.
  // Six initial members form a mini-cluster.
  uint32_t initial_members = 0;
  // If this is not 0, the nodes lie in three zones, and slots move in this many equal parts.
  uint32_t parts = 0;
  uint32_t shards = 1;
  // If this is not 0, nodes 4 to 6 of six form a second region, and messages between the regions
  // take this much longer. It requires zones.
  Duration between_regions;
  ShardOptions shard;
  storage::StoreOptions store;
  storage::EngineOptions engines = SmallEngines();
  LinkOptions link;  // Applies to every pair of nodes.
  DiskOptions disk;  // Applies to every shard.
  // The objects of the clients. There may be others; their histories are not checked.
  std::vector<std::string> objects;
  // The disk of this node is known to lie, so it counts as lost after each power cut. 0 means that
  // there is no such disk.
  uint32_t suspect_disk = 0;
  // With StoreOptions::repair, progress is normally demanded whatever happens to the disks. If this
  // is set, random damage hits one node more than the cluster tolerates, and progress is demanded
  // only while World::majority_undamaged().
  bool majority_may_be_lost = false;
  // If this is not 0, node 1 announces that it reads only data formats up to this one, until its
  // build is exchanged. It stands for the last node of a rolling upgrade. Guests override this.
  uint32_t old_data_format = 0;
  // Set this if a test changes the content of engines, so that a difference is no failure.
  bool engines_differ = false;
  // If this is not 0, the simulator reads from the engines after one batch in this many
  // (shadow/engine_reader.h).
  uint32_t read_one_batch_in = 0;
  // Whether each message is encoded as for a connection, and decoded at the receiver. This is
  // slower.
  bool wire = false;
  // Clients rarely compete, so most answers have to be as fast as without faults
  // (oracles/no_gap.h).
  bool full_pace = false;
  // If not 0, this replaces the bound on silence that follows from the settings (gap_bounds.h).
  Duration silence_max;
  // If this is not null, it decides which replicas run in other processes, built from other
  // commits. It must outlive the world.
  ReplicaMaker* guests = nullptr;
  // Keep a log of everything that decides the run, to find the first difference between two runs.
  bool record = false;
};

// With zones, node i lies in zone (i - 1) mod 3. Otherwise each node is a zone of its own.
bool HasZones(const WorldOptions& options);
std::map<NodeId, std::string> ZonesOf(const WorldOptions& options);
// Returns the nodes that receive a group of slots which moves to `node`. With regions these are all
// nodes of its region, and otherwise only `node`.
std::set<NodeId> ReceiversWith(const WorldOptions& options, NodeId node);
bool InDifferentRegions(const WorldOptions& options, NodeId one, NodeId other);
// Returns the number of parts in which slots move. Returns 0 without zones.
uint32_t CountMovables(const WorldOptions& options);
// Stands for all slots in place of the number of a part.
inline constexpr int64_t kAllSlots = -1;
SlotSet SlotsOfMovable(const WorldOptions& options, uint32_t number);
Placement PlacementOf(const WorldOptions& options);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_WORLD_OPTIONS_H_
