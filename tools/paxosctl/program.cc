#include "tools/paxosctl/program.h"

#include "net/client/tls_client_system.h"
#include "net/node/version.h"
#include "tools/paxosctl/commands.h"

namespace paxosstore::admin {
namespace {

constexpr char kAbout[] =
    "paxosctl is the tool for operators of a cluster. It shows the health of a cluster and what a\n"
    "node has on its disk, creates and restores backups, and builds a new cluster from the "
    "remaining\n"
    "data of an old one. It never changes existing files.";

constexpr char kTeach[] = R"(
PATH is the data_dir of a node, the directory of one of its shards (data_dir/shard-0), or a file in that directory.

  paxosctl health node-1.textproto                         is the cluster healthy? is it safe to stop a node now?
  paxosctl cluster --help                                  add, remove or replace a node
  paxosctl backup 10.0.0.1:7001 monday.backup              all keys of a running cluster, into a file
  paxosctl restore 10.0.0.1:7001 monday.backup             and back
  paxosctl import redis://10.0.0.5 10.0.0.1:7001           all keys of a running Redis or an RDB file, into the cluster
  paxosctl export /mnt/node-1 /mnt/node-2 > keys.resp      the keys of stopped nodes, for redis-cli --pipe
  paxosctl recover --help                                  when too many disks are lost
  paxosctl recover-keys node-1.textproto                   when too many copies of some keys are lost
  paxosctl log verify /var/lib/paxosstore                  is all data on the disk readable?
  paxosctl log dump /var/lib/paxosstore --object cart7     the writes of that key, one by one
  paxosctl engine stats /var/lib/paxosstore                what the storage engines hold, and how much space they take

Each command explains more with --help.

Exit codes: 0 no damage, 1 damage found, 2 bad usage or an unreadable file.)";

constexpr char kTeachCluster[] = R"(
To add a fourth node, the first line runs on a member, the next two on the new machine:

  paxosctl cluster token node.textproto --out token
  paxosctl cluster join 10.0.0.1:7001 --token token --node 4 --host 10.0.0.4 --data-dir /var/lib/paxosstore --out node.textproto
  paxosstored --config node.textproto
  paxosctl cluster add 10.0.0.1:7001 10.0.0.4:7001
  paxosctl cluster remove 10.0.0.1:7001 2       if node 4 replaces node 2

With zones, give `join` a --zone. Then new nodes take their share of the slots:

  paxosctl cluster add 10.0.0.1:7001 10.0.0.4:7001 10.0.0.5:7001 10.0.0.6:7001
  paxosctl cluster move-slots 10.0.0.1:7001 4 --slots 5061

No other node is restarted. For a machine that is dead, use `replace` instead of `join`,
and neither add nor remove.

Exit codes: 0 done, 1 not finished or a node does not answer (try again), 2 refused.)";

}  // namespace

int RunPaxosctl(System& system, const std::vector<std::string>& arguments) {
  return RunPaxosctlWith(/*serve_file=*/nullptr, system, arguments);
}

int RunPaxosctlWith(RdbFileServer serve_file, System& base,
                    const std::vector<std::string>& arguments) {
  net::TlsClientSystem system(&base);
  CommandLine line(kAbout, "paxosctl");
  line.Version("paxosctl " + FullVersion());
  bool tls = false;
  std::string ca_file = system.Environment("PAXOSCTL_CACERT").value_or("");
  line.Flag("--tls", &tls, "Connect to the nodes with TLS, and verify their certificates");
  line.Text("--cacert", &ca_file,
            "The CA certificates to trust instead of the system's; implies --tls.\nDefault: the "
            "variable PAXOSCTL_CACERT")
      .Named("FILE");
  line.ShareOptions();
  const CliCommand log = line.Add("log", "The log of a shard: dump, verify");
  const CliCommand engine = line.Add("engine", "The storage engines of a shard: stats");
  const CliCommand cluster = line.Add(
      "cluster", "Adds, removes and replaces nodes, and moves slots, while the cluster serves");
  cluster.Footer(kTeachCluster);
  AddClusterJoin(system, cluster);
  AddClusterChanges(system, cluster);
  AddLogDump(system, log);
  AddLogVerify(system, log);
  AddEngineStats(system, engine);
  AddHealth(system, line);
  AddBackup(system, line);
  AddVerifyBackup(system, line);
  AddRestore(system, line);
  AddImport(system, line, serve_file);
  AddExport(system, line);
  AddMoveKeys(system, line);
  AddRecover(system, line);
  AddRecoverKeys(system, line);
  line.Footer(kTeach);  // Set last, so that the commands do not inherit the footer.
  if (const std::optional<int> code = line.Parse(system.console(), arguments)) return *code;
  if (tls || !ca_file.empty()) {
    if (const absl::Status enabled = system.EnableTls(ca_file); !enabled.ok())
      return line.Refuse(system.console(), "--cacert", std::string(enabled.message()));
  }
  return line.RunParsed();
}

}  // namespace paxosstore::admin
