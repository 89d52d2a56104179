// Takes a running cluster to a layout, by one change of members after the other. It keeps nothing:
// what is left to do follows from what the nodes tell.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_CLUSTER_MOVER_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_CLUSTER_MOVER_H_

#include <chrono>
#include <string>

#include "absl/status/status.h"
#include "core/replica/membership/layout.h"
#include "tools/paxosctl/cluster_view.h"

namespace paxosstore::paxosctl {

// The cluster as it is. A node that names no zone is one of its own.
Layout LayoutOf(const Survey& survey);
std::string ZoneOf(const NodeConfig::Node& node);
// False if it is known to run a program that holds only whole shards.
bool MayHoldParts(const Survey::Asked& node);

// What this member of the shard still has to do after the last change; empty: nothing. REQUIRES: it
// answers.
std::string WorkLeft(const Survey& survey, size_t shard, NodeId node);

// Shows its progress. Ends when all members that are up hold everything. DeadlineExceeded if
// nothing gets on for `patience`; Aborted if somebody else changes members; FailedPrecondition if a
// node refuses for good.
[[nodiscard]] absl::Status MoveTo(const Layout& target, std::chrono::seconds patience,
                                  Survey* survey);

}  // namespace paxosstore::paxosctl

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_CLUSTER_MOVER_H_
