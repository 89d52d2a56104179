// The two tables that describe all faults of the store. A kind is one thing that can happen, such
// as a crash. A family draws faults of some kinds at a rate. The planner, the injector, the swarm,
// scenario files, reports and the lists in scenarios/README.md read these tables.
#ifndef PAXOSSTORE_SIM_STORE_RUN_FAULTS_FAULT_TABLE_H_
#define PAXOSSTORE_SIM_STORE_RUN_FAULTS_FAULT_TABLE_H_

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <variant>
#include <vector>

#include "sim/store/run/faults/fault_spec.h"
#include "sim/store/run/faults/store_faults.h"

namespace paxosstore::sim {

struct FaultTargets;
struct ShardTargets;
struct NodeTargets;
struct StorePlanner;

// The value of an event in a scenario file. Each comment gives the type in scenarios/faults.proto,
// and the members of Fault that the value sets.
enum class FaultArgument : uint8_t {
  kNode,             // uint32: node
  kNodes,            // Nodes: nodes
  kNothing,          // bool
  kNetwork,          // Network: links
  kLength,           // NodeLength: node, length
  kPartsPerMillion,  // NodeAmount: node, amount
  kMillis,           // NodeAmount: node, amount
  kCount,            // NodeCount: node, amount
  kNumber,           // uint32: amount
  kLink,             // Link: node, nodes, length, links
  kDiskSpeed,        // SlowDisk: node, length, least, amount
  kChange,           // Change: node, nodes, amount, detail
  kAction,           // Action: node, amount, detail
};

struct FaultKindRow {
  const char* field;  // The name in the message Event of scenarios/faults.proto.
  FaultKind kind;
  FaultArgument argument;
  const char* help;
  // Carries out a fault at both levels. The library's own kinds need no handler.
  void (*handler)(FaultTargets&, const Fault&) = nullptr;
  // These handlers replace `handler` at one level. The one for whole nodes must call
  // ClusterStatus::Disturb if clients may notice the fault.
  void (*shards)(ShardTargets&, const Fault&) = nullptr;
  void (*nodes)(NodeTargets&, const Fault&) = nullptr;
  std::optional<Level> only = std::nullopt;  // If set, the other level refuses this kind.
};

// A field that a family has in scenario files besides its rate.
struct FaultSetting {
  const char* field;
  // An int64_t holds parts per million, which a file gives as a chance.
  std::variant<Ratio FaultSpec::*, Duration FaultSpec::*, int64_t FaultSpec::*,
               uint32_t FaultSpec::*, uint64_t FaultSpec::*>
      member;
  const char* help;   // This text begins with the default, which a test compares with the code.
  uint64_t most = 0;  // The largest value of an integer.
};

// The lasting effect of a family, which decides what a scenario has to declare.
enum class FaultEffect : uint8_t {
  kTransient,
  kDamage,        // A node can detect the damage. The scenario needs `storage_damage`.
  kLyingDisk,     // No node can detect the damage. The scenario also needs `repair` or `may_fail`.
  kLostDisk,      // The scenario needs the same as for kLyingDisk. A swarm requires `repair`.
  kMemberChange,  // The scenario needs `initial_members` and `repair`.
};

// These weights are special. A swarm keeps a family with kNearlyAlways in seven of eight runs, and
// leaves a family with kNotByWeight to DrawWholeNodes.
inline constexpr int kNearlyAlways = -1, kNotByWeight = -2;

struct FaultFamilyRow {
  const char* field;  // The name in FaultSpec, and in the message Faults of scenarios/faults.proto.
  std::function<void(StorePlanner&)> plan;  // Appends the family's faults to the plan.
  // The chance that a swarm keeps the family in a run is about 8% times this weight, from 1 to 5.
  int weight;
  const char* help;
  FaultEffect effect = FaultEffect::kTransient;
  std::optional<Level> only = std::nullopt;  // If set, the other level refuses this family.
  std::vector<FaultSetting> settings = {};
  // The name of the family's random stream, if that is not `field` with spaces for underscores.
  const char* stream = nullptr;
};

std::span<const FaultKindRow> FaultKindRows();
// Returns the families in the order in which they are planned.
std::span<const FaultFamilyRow> FaultFamilyRows();

// These functions return the row of a kind or a family. REQUIRES: there is such a row.
const FaultKindRow& RowOfKind(FaultKind kind);
const FaultFamilyRow& RowOfFamily(std::string_view field);

// Returns the kinds that hit the cluster, which are all but faults::kCutClients.
std::vector<FaultKind> StoreFaultKinds();
inline bool NeedsWholeNodes(FaultKind kind) { return RowOfKind(kind).only == Level::kNodes; }

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_FAULTS_FAULT_TABLE_H_
