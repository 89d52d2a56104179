// Edits the text of a node's configuration file, as an operator does with an editor. The text must
// have one top-level field on each line, like the files that NodeCluster and paxosctl write.
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_CONFIG_EDITS_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_CONFIG_EDITS_H_

#include <string>

#include "core/base/ids.h"

namespace paxosstore::sim {

// Returns `text` with the line "name: value" in place of the one that sets the field `name`, if
// any.
std::string WithConfigField(const std::string& text, const std::string& name,
                            const std::string& value);

// Returns the host of `node` in `text`, or an empty string if `text` does not list the node.
std::string HostInConfig(const std::string& text, NodeId node);
// Returns `text` with `host` as the host of `node`, or unchanged if it does not list the node.
std::string WithConfigHost(std::string text, NodeId node, const std::string& host);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_CONFIG_EDITS_H_
