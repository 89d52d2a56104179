// What RESP clients and their oracles are told about the cluster that they test. The simulator and
// `paxsim real` each implement it.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_CLUSTER_FACTS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_CLUSTER_FACTS_H_

#include <optional>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "core/runtime/runtime.h"
#include "core/runtime/system.h"

namespace paxosstore::sim {

// A user who may only read, and one who may use only the keys that begin with kTenantPrefix. Both
// have the password of the user "default".
inline constexpr char kReaderUser[] = "reader", kTenantUser[] = "tenant";
inline constexpr char kTenantPrefix[] = "resp:tenant:";

// These prefixes cover the generated keys of the history, the job queue, the clients' counters, and
// the keys of the user kTenantUser.
inline constexpr const char* kDeclaredPrefixes[] = {"k",         "p",           "t",
                                                    "resp:jobs", "resp:count:", kTenantPrefix};

// The settings of the nodes' RESP servers that clients and oracles have to know.
struct ServerSettings {
  // The password of the user "default", or empty if clients need not authenticate.
  std::string password;
  // If true, nodes with a password also have the users kReaderUser and kTenantUser.
  bool has_limited_users = false;
  // True if the lifetime of tombstones is so short that nodes remove them during a run.
  bool removes_tombstones = false;
  bool is_upgraded = false;  // True if no node runs or plays an older version.
  bool forward = true;       // If false, a node answers MOVED for keys that it does not hold.
  bool fan_out = true;       // If false, a node refuses commands on several objects with CROSSSLOT.
  // The node's settings `resp { output_max pipeline_max in_flight_max clients_max idle_timeout
  // drain_max }`. Zero means that the configuration file leaves the default.
  uint64_t output_max = 0;
  uint32_t pipeline_max = 0;
  uint32_t in_flight_max = 0;
  uint32_t clients_max = 0;
  Duration idle_timeout, drain_max;
  std::string tls = "off";  // the setting `tls { clients }`
  // If true, each of kDeclaredPrefixes is one object (docs/SINGLE_OBJECTS.md).
  bool single_objects = false;
};

class ClusterFacts {
 public:
  virtual ~ClusterFacts() = default;
  // Returns the time since the start of the run, which is the same for all clients.
  virtual Instant Now() const = 0;
  // Returns the ids 1 to N of all nodes that the run may have, including those that are down.
  virtual const std::vector<NodeId>& Nodes() const = 0;
  // Returns the current address at which `node` serves clients.
  virtual Endpoint AddressOf(NodeId node) const = 0;
  virtual const ServerSettings& settings() const = 0;
  // Returns true if `node` is a member of the cluster that no operator is adding or removing.
  virtual bool IsSettledMember(NodeId node) const = 0;
  // Returns true if no fault has been in effect from `since` until now, and the cluster had
  // recovered from earlier ones. Planned operations (a stop by SIGTERM of one node at a time, a
  // change of members, a move of slots, a backup) are no faults.
  virtual bool FaultFreeSince(Instant since) const = 0;
  // Like FaultFreeSince, but there has also been no planned stop and no change of members or slots.
  virtual bool QuietSince(Instant since) const = 0;
  // Returns the largest difference so far between the wall clock of any node and the true time,
  // which is WallAt(Now()), or nullopt if it is not known.
  virtual std::optional<Duration> ClockErrorMax() const = 0;
  virtual WallTime WallAt(Instant time) const = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_CLUSTER_FACTS_H_
