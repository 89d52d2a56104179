// The parts of a world, without faults.
#ifndef PAXOSSTORE_SIM_WORLD_WORLD_OPTIONS_H_
#define PAXOSSTORE_SIM_WORLD_WORLD_OPTIONS_H_

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/replica/shard.h"
#include "sim/replica/native_replica.h"
#include "sim/replica/small_engines.h"
#include "sim/sim_disk.h"
#include "sim/sim_network.h"
#include "storage/engines/engine_options.h"
#include "storage/options.h"

namespace paxosstore::sim {

struct WorldOptions {
  uint32_t nodes = 3;
  // Not 0: only so many are members at first, and the others wait to be added. Six are a
  // mini-cluster.
  uint32_t founders = 0;
  // Not 0: the nodes lie in three zones, and there are so many sets of shards (Placement).
  uint32_t groups = 0;
  // Not 0: the same for the zones, and slots move in so many equal parts. Otherwise sets move
  // whole.
  uint32_t parts = 0;
  uint32_t shards = 1;  // of each set
  // Not 0: of six nodes, 4 to 6 are a second region, and messages between the two take so much
  // longer. Needs zones.
  Duration between_regions;
  ShardOptions shard;
  storage::StoreOptions store;
  storage::EngineOptions engines = SmallEngines();
  LinkOptions link;  // for every pair of nodes
  DiskOptions disk;  // for every shard
  // The objects of the clients. There may be others; their histories are not checked.
  std::vector<std::string> objects;
  // The disk of this node is known to lie, so it counts as lost after each power cut. 0: no such
  // disk.
  uint32_t suspect_disk = 0;
  // With StoreOptions::repair, progress is normally demanded whatever happens to the disks. If this
  // is set, random damage hits one node more than the cluster tolerates, and progress is demanded
  // only while World::majority_undamaged().
  bool majority_may_be_lost = false;
  // If this is not 0, node 1 announces that it reads only data formats up to this one, until its
  // build is exchanged. It stands for the last node of a rolling upgrade. Guests override this.
  uint32_t old_data_format = 0;
  // A test changes the content of engines.
  bool engines_differ = false;
  // Not 0: the simulator reads from the engines after one batch in so many
  // (shadow/engine_reader.h).
  uint32_t read_one_batch_in = 0;
  // Encode each message as for a connection, and decode it at the receiver. Slower.
  bool wire = false;
  // Clients rarely compete, so most answers have to be as fast as without faults
  // (oracles/no_gap.h).
  bool full_pace = false;
  // If not 0, this replaces the bound on silence that follows from the settings (gap_bounds.h).
  Duration silence_max;
  // Not null: decides which replicas run in other processes, built from other commits. It must
  // outlive the world.
  ReplicaMaker* guests = nullptr;
  // Keep a log of everything that decides the run, to find the first difference between two runs.
  bool record = false;
};

// With zones, node i lies in zone (i - 1) mod 3. Otherwise each node is a zone of its own.
bool HasZones(const WorldOptions& options);
std::map<NodeId, std::string> ZonesOf(const WorldOptions& options);
// The nodes that get a group of slots which moves to `node`: with regions all of its region.
std::set<NodeId> ReceiversWith(const WorldOptions& options, NodeId node);
bool InDifferentRegions(const WorldOptions& options, NodeId one, NodeId other);
// What moves at once: a part, or a set of shards. 0 without zones.
uint32_t CountMovables(const WorldOptions& options);
// Stands for all slots in place of the number of a part or a set.
inline constexpr int64_t kAllSlots = -1;
SlotSet SlotsOfMovable(const WorldOptions& options, uint32_t number);
Placement PlacementOf(const WorldOptions& options);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_WORLD_WORLD_OPTIONS_H_
