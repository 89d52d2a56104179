// Moves a running cluster to a target layout, one membership change at a time. It keeps no
// persistent state: the remaining work follows from what the nodes report.
#ifndef PAXOSSTORE_NET_ADMIN_CLUSTER_MOVER_H_
#define PAXOSSTORE_NET_ADMIN_CLUSTER_MOVER_H_

#include <string>

#include "absl/status/status.h"
#include "core/cluster/layout.h"
#include "core/runtime/runtime.h"
#include "net/admin/cluster_view.h"

namespace paxosstore::admin {

// Returns the cluster's current layout: its nodes, their zones and the slots that they hold. A node
// without a zone counts as a zone of its own.
Layout LayoutOf(const Survey& survey);
std::string ZoneOf(const NodeConfig::Node& node);

// Describes what `node`, a member of `shard`, still has to do after the last membership change.
// Returns an empty string if nothing is left. REQUIRES: `node` has answered the survey.
std::string WorkLeft(const Survey& survey, size_t shard, NodeId node);

// Moves the cluster to `target` and prints the progress. Returns when all members that are up hold
// all their data. DeadlineExceeded if there is no progress within the `timeout`; Aborted
// if somebody else changes the members; FailedPrecondition if a node refuses permanently.
[[nodiscard]] absl::Status MoveTo(const Layout& target, Duration timeout, Survey* survey);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_CLUSTER_MOVER_H_
