// paxosctl recover-keys: forces recovery of keys that a majority of a running cluster has lost.
#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "core/base/status_macros.h"
#include "net/admin/cluster_view.h"
#include "net/admin/node_info.h"
#include "net/node/config.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

constexpr char kRecoverKeysFooter[] = R"(
FILE is the configuration file of any node of the cluster. All nodes must be up.

Use this when most copies of some keys are lost. For example: a disk was replaced, and another node's copy of a key
was damaged before the first node had restored its own. Now two of three nodes have lost their votes on this
key, and all nodes refuse it, because the copy that is left may not be the newest. Only you can decide to continue
with it.

  paxosctl recover-keys node-1.textproto            all such keys
  paxosctl recover-keys node-1.textproto cart7      this key, and all keys that share its {tag}

The nodes keep everything that a node with an intact copy knows or had accepted. They restore other keys by
themselves; this command does not change those.

Exit codes: 0 no key is recovering any more, 1 some still are, 2 nothing done.)";

constexpr Duration kPause = Milliseconds(500);
constexpr int kRounds = 60;

struct KeysOrder {
  std::string file;
  std::vector<std::string> keys;
  bool yes = false;
};

// The recovering objects of the cluster: the highest count at any node, and some of their names.
struct Recovering {
  uint64_t objects = 0;
  bool incomplete = false;  // Some node does not know yet which keys exist.
  std::set<std::string> names;
};

absl::StatusOr<Recovering> AskForRecovering(System& system, const NodeConfig& config) {
  Recovering all;
  for (const NodeConfig::Node& node : config.nodes) {
    const absl::StatusOr<NodeInfo> info = NodeInfo::Ask(system, node.host, node.resp_port);
    if (!info.ok()) {
      return absl::UnavailableError("node " + ToString(node.id) + " must be up for this command: " +
                                    std::string(info.status().message()));
    }
    all.objects = std::max(all.objects, info->Number("objects_recovering"));
    all.incomplete = all.incomplete || info->Number("shards_incomplete") > 0;
    for (const auto name : absl::StrSplit(info->Text("recovering"), ' ', absl::SkipEmpty())) {
      all.names.insert(std::string(name));
    }
  }
  return all;
}

// Sends CLUSTER RECOVER to all nodes for each of `keys`, or for all keys if `keys` is empty.
// Returns whether some node is still recovering.
absl::StatusOr<bool> TellAll(System& system, const NodeConfig& config,
                             const std::vector<std::string>& keys) {
  std::vector<std::vector<std::string>> commands;
  for (const std::string& key : keys) commands.push_back({"CLUSTER", "RECOVER", key});
  if (keys.empty()) commands.push_back({"CLUSTER", "RECOVER"});
  bool any = false;
  for (const std::vector<std::string>& command : commands) {
    for (const NodeConfig::Node& node : config.nodes) {
      ASSIGN_OR_RETURN(const std::string recovering,
                       AskNode(system, node.host, node.resp_port, command));
      any = any || recovering != "0";
    }
  }
  return any;
}

absl::StatusOr<int> RecoverKeys(System& system, const KeysOrder& order) {
  ASSIGN_OR_RETURN(const NodeConfig loaded, LoadConfig(system, order.file, std::nullopt));
  const NodeConfig config = WithCurrentMembers(system, loaded);
  ASSIGN_OR_RETURN(const Recovering recovering, AskForRecovering(system, config));
  if (recovering.objects == 0 && !recovering.incomplete) {
    Print(system, "No key is recovering.\n");
    return kSound;
  }
  Print(system, "%u keys are recovering%s%s\n", recovering.objects,
        recovering.names.empty() ? "" : ": ", absl::StrJoin(recovering.names, " "));
  Print(system, "For keys that most nodes have lost, the last writes may be lost permanently.\n");
  if (!order.yes && !SomebodyAgrees(system)) return absl::CancelledError("nothing has been done");
  for (int round = 0; round < kRounds; ++round) {
    ASSIGN_OR_RETURN(const bool some_left, TellAll(system, config, order.keys));
    if (!some_left) {
      Print(system, "Done: none of them is recovering any more.\n");
      return kSound;
    }
    system.Sleep(kPause);
  }
  Print(system,
        "Some are still recovering. `paxosctl health` shows what the nodes are waiting for.\n");
  return kDamaged;
}

}  // namespace

void AddRecoverKeys(System& system, const CliCommand& paxosctl) {
  const auto order = std::make_shared<KeysOrder>();
  const CliCommand command =
      paxosctl.Add("recover-keys",
                   "Forces a running cluster to serve keys again that most of its nodes have lost");
  command.Text("FILE", &order->file, "The configuration file of any node of the cluster")
      .Required();
  command.Texts("KEY", &order->keys, "Only these keys; default: all keys that are recovering");
  command.Flag("--yes", &order->yes, "Do not ask for confirmation");
  command.Footer(kRecoverKeysFooter);
  command.Runs([&system, order] { return ExitCode(system, RecoverKeys(system, *order)); });
}

}  // namespace paxosstore::admin
