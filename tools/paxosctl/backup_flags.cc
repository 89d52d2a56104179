#include "tools/paxosctl/backup_flags.h"

#include "core/base/status_macros.h"
#include "net/admin/cluster_view.h"

namespace paxosstore::admin {

void AddBackupFlags(const CliCommand& command, BackupFlags* flags) {
  command.Text("ADDRESS", &flags->address, "The client address of any node, as host:port")
      .Required();
  command.Text("FILE", &flags->file, "The backup, or - for a pipe").Required();
  command.Number("--timeout", &flags->timeout_s,
                 "Seconds to wait for a reply before trying another node", 1, 86'400);
}

absl::StatusOr<StoreClientOptions> ClientOptionsFor(System& system, const BackupFlags& flags) {
  ASSIGN_OR_RETURN(const ClusterView view, ClusterView::At(system, flags.address));
  StoreClientOptions options;
  ASSIGN_OR_RETURN(const NodeConfig::Node first, ParseAddress(flags.address));
  options.nodes.push_back({first.host, first.resp_port});
  for (const NodeId id : view.Known()) {
    const NodeConfig::Node node = view.Where(id);
    if (id != view.self()) options.nodes.push_back({node.host, node.resp_port});
  }
  options.user = NodeUser(system);
  options.password = NodePassword(system).value_or("");
  options.timeout = Seconds(flags.timeout_s);
  options.attempts_max = 100;
  options.pause = Milliseconds(100);
  return options;
}

}  // namespace paxosstore::admin
