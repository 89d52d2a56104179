// The options that describe a simulated cluster: its nodes, links, disks and checks, but no faults.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_WORLD_OPTIONS_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_WORLD_OPTIONS_H_

#include <paxsim/sim_disk.h>
#include <paxsim/sim_network.h>

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/replica/context/boxed_options.h"
#include "core/replica/shard.h"
#include "sim/store/library.h"
#include "sim/store/shards/native_replica.h"
#include "sim/store/shards/small_engines.h"
#include "storage/engines/engine_options.h"
#include "storage/options.h"

namespace paxosstore::sim {

struct WorldOptions {
  uint32_t nodes = 3;
  // The number of nodes that are members at the start; the others wait to be added. 0 means all
  // nodes. With more than five, the members lie in three zones and each holds only some objects.
  uint32_t initial_members = 0;
  // The number of equal parts in which an operator can move the hash slots between nodes. If it is
  // not 0, the nodes lie in three zones.
  uint32_t parts = 0;
  uint32_t shards = 1;
  // The extra one-way latency between two regions, or zero for a single region. If it is not zero,
  // nodes 4 to 6 of six form the second region. It requires zones (HasZones).
  Duration between_regions;
  BoxedShardOptions shard;
  storage::StoreOptions store;
  storage::EngineOptions engines = SmallEngines();
  // The latency and loss of the link between each pair of nodes.
  LinkOptions link;
  // The behaviour of the simulated disk of each shard.
  DiskOptions disk;
  // The names of the objects that clients use. Only the histories of these objects are checked.
  std::vector<std::string> objects;
  // The id of a node whose disk is not trusted to honour syncs, so that its store assumes a data
  // loss after each power cut. 0 means that there is no such node.
  uint32_t suspect_disk = 0;
  // If true, random disk damage hits one node more than the cluster tolerates, and progress is
  // required only while World::majority_undamaged(). If false, a store with StoreOptions::repair
  // must make progress whatever happens to the disks.
  bool majority_may_be_lost = false;
  // If this is not 0, node 1 announces that it reads only data formats up to this one, until its
  // build is exchanged. It stands for the last node of a rolling upgrade. It is ignored if `guests`
  // is set.
  uint32_t old_data_format = 0;
  // If this is not 0, node 1 keeps no rows and sends no bundles until its build is exchanged.
  // It is ignored if `guests` is set.
  uint32_t old_protocol = 0;
  // If true, it is no failure when the storage engines of replicas hold different data. Set it in
  // tests that change the content of engines.
  bool engines_differ = false;
  // If this is N > 0, the simulator reads an object back from its storage engine after one in N
  // write batches, to check the engine (shadow/engine_reader.h). 0 disables these reads.
  uint32_t read_one_batch_in = 0;
  // Whether each message is encoded as for a connection, and decoded at the receiver. This is
  // slower.
  bool wire = false;
  // If true, the oracle "no gap" requires most answers to be as fast as without faults
  // (oracles/no_gap.cc). Set it only if clients rarely compete for an object.
  bool full_pace = false;
  // The longest time for which a healthy node may answer no waiting client. Zero means that the
  // bound is derived from the settings (gap_bounds.h).
  Duration silence_max;
  // The factory of guests: replicas that run in other processes, built from other commits. If null,
  // all replicas run in this process. It must outlive the world.
  ReplicaMaker* guests = nullptr;
};

// Returns true if the nodes share three zones; node i then lies in zone (i - 1) mod 3. Otherwise
// each node is a zone of its own.
bool HasZones(const WorldOptions& options);
std::map<NodeId, std::string> ZonesOf(const WorldOptions& options);
// Returns the nodes that receive hash slots when an operator moves them to `node`: all nodes of its
// region if the world has regions, and otherwise only `node`.
std::set<NodeId> ReceiversWith(const WorldOptions& options, NodeId node);
bool InDifferentRegions(const WorldOptions& options, NodeId one, NodeId other);
// Returns the number of equal parts in which hash slots can be moved between nodes, or 0 if the
// cluster has no zones.
uint32_t CountMovables(const WorldOptions& options);
// A special part number for Operator::Move and Operator::AskFor that selects all hash slots.
inline constexpr int64_t kAllSlots = -1;
// Returns the hash slots of part `number`, modulo the number of parts (WorldOptions::parts).
SlotSet SlotsOfMovable(const WorldOptions& options, uint32_t number);
Placement PlacementOf(const WorldOptions& options);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_WORLD_OPTIONS_H_
