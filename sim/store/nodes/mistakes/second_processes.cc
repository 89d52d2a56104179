// Mistakes by which a process runs that the cluster has replaced or removed, or that duplicates a
// member.
#include <algorithm>

#include "sim/store/nodes/mistakes/cases.h"
#include "sim/store/nodes/mistakes/machine_files.h"
#include "sim/store/nodes/node_replicas.h"
#include "sim/store/nodes/operator/cluster_changes.h"
#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {
namespace {

constexpr char kStopOneOfThem[] = "stop one of them";

// A machine outside the cluster, with the files from which it would run the victim.
struct SecondMachine {
  NodeId id;
  MachineFiles files;
};

void Boot(Mistake& mistake, const SecondMachine& machine) {
  mistake.cluster().replicas().SetRole(machine.id, NodeReplicas::Role::kTwin);
  mistake.Reboot(machine.id, [&](MachineFiles& files) { files = machine.files; });
}

// Starts the victim on an empty disk at a new address, and waits until it has recovered. Returns
// the old machine, which keeps its files and its address. Clients know the victim by its machine,
// so it is the old machine that is added to the simulation.
SecondMachine ReplaceVictim(Mistake& mistake) {
  NodeCluster& cluster = mistake.cluster();
  const NodeId victim = mistake.victim();
  const NodeId old = mistake.AddMachine("old" + ToString(victim));
  SecondMachine machine{
      old, mistake.Reboot(victim, [&](MachineFiles& files) {
        const std::string new_address = mistake.ExchangeAddresses(old);
        files = {WithConfigHost(files.config, victim, new_address), files.secret, {}};
        cluster.Start(old);  // It refuses connections, which spares the others their timeouts.
      })};
  mistake.ExpectWhole();
  return machine;
}

// Stops the second machine. If the victim has a name, the name gets the victim's current address.
void RetireSecond(Mistake& mistake, const SecondMachine& machine) {
  NodeCluster& cluster = mistake.cluster();
  mistake.Retire(machine.id);
  if (!cluster.options().host_names) return;
  cluster.addresses().SetName(cluster.HostOf(mistake.victim()),
                              {cluster.addresses().AddressOf(mistake.victim())});
}

// Boots `machine` beside the victim. A node that restarts takes whichever of the two comes first,
// so either of them may be the one that is refused.
void ExpectBothNamed(Mistake& mistake, const SecondMachine& machine) {
  const NodeId victim = mistake.victim();
  Boot(mistake, machine);
  mistake.Probe(machine.id);
  const auto one_is_refused = [&] {
    return mistake.HasLogged(machine.id, kStopOneOfThem) ||
           mistake.HasLogged(victim, kStopOneOfThem);
  };
  mistake.Expect(one_is_refused, kMistakeRefusedName, "neither of its two processes is refused");
  const std::string address =
      HostInConfig(machine.files.config, victim) + ":" + std::to_string(kPeerPort);
  const auto health_names_it = [&] {
    const OperatorDesk::Outcome health = RunHealth(mistake.desk());
    const size_t at = health.output.find("Two processes claim to be node " + ToString(victim));
    if (at != std::string::npos && health.output.find(address, at) != std::string::npos)
      return health.code != 0;
    mistake.desk().Sleep(Milliseconds(200));
    return false;
  };
  mistake.Expect(health_names_it, kMistakeRefusedName,
                 "`paxosctl health` does not warn of its second process at " + address);
  mistake.WriteCounter();
  mistake.Probe(machine.id);
  mistake.Probe(victim);
  RetireSecond(mistake, machine);
  mistake.ExpectWhole();
}

}  // namespace

bool BootReplacedMachine(Mistake& mistake) {
  if (!mistake.TryAwaitFounded() || !mistake.cluster().ClaimDataLoss()) return false;
  ExpectBothNamed(mistake, ReplaceVictim(mistake));
  return true;
}

// The old machine and the node with the empty disk must not form a majority. This happens after the
// faults: if a third node restarted and took the old machine, that would displace the new one, and
// two nodes would be without their data.
bool BootReplacedMachineAndWipeAnother(Mistake& mistake) {
  NodeCluster& cluster = mistake.cluster();
  const std::vector<NodeId>& others = mistake.others();
  // Older versions do not tell a node with an empty disk of the replacement.
  const auto is_old = [&](NodeId node) { return PlaysOldVersion(cluster, node); };
  if (is_old(mistake.victim()) || std::ranges::any_of(others, is_old)) return false;
  if (!mistake.TryAwaitFounded() || !cluster.ClaimDataLoss()) return false;
  const uint32_t index = mistake.Choose(others.size());
  const NodeId wiped = others[index], witness = others[(index + 1) % others.size()];
  const SecondMachine old = ReplaceVictim(mistake);
  mistake.AwaitEndOfFaults();

  mistake.Kill(wiped);
  Boot(mistake, old);
  mistake.ExpectLog(old.id, kStopOneOfThem);
  // The new machine redials less and less often, so the old one is likely to connect first.
  mistake.desk().Sleep(Milliseconds(700));
  mistake.Reboot(wiped, [](MachineFiles& files) { files.data.clear(); });
  mistake.desk().WaitUntil([&] { return mistake.HasLogged(old.id, "the data directory is stale"); },
                           Seconds(2));
  mistake.WriteCounter(/*first=*/mistake.victim());
  mistake.Kill(witness);
  mistake.Probe(wiped);
  mistake.Probe(old.id);

  RetireSecond(mistake, old);
  StartNode(mistake.desk(), witness);
  mistake.ExpectWhole();
  return true;
}

// The machine boots with the directory that it had before the removal, as if it had been dead, or
// with the one that it has left behind.
bool BootRemovedMachine(Mistake& mistake) {
  NodeCluster& cluster = mistake.cluster();
  const NodeId victim = mistake.victim();
  const FileTree before = mistake.FilesOf(victim).data;
  RemoveClusterNode(mistake.desk(), victim);
  if (cluster.status().IsSettledMember(victim)) return false;
  mistake.ExpectWhole();
  const bool was_dead = mistake.Choose(3) != 0;
  mistake.Reboot(victim, [&](MachineFiles& files) {
    if (was_dead) files.data = before;
  });
  mistake.Probe(victim);
  mistake.ExpectLog(victim, "was removed from the cluster");
  // NodeCluster judges the exit code.
  mistake.Expect([&] { return !cluster.computer(victim).busy(); }, kMistakeRefusedName,
                 "it does not exit");
  mistake.ExpectWhole();
  return true;
}

// A clone with an empty disk is safe at any time, like a replacement. A clone with a copy of the
// data is safe only while the others stay connected to the original, so it boots after the faults.
bool BootClone(Mistake& mistake) {
  const NodeId victim = mistake.victim();
  const bool has_data = mistake.Choose(2) == 0;
  if (!mistake.TryAwaitFounded() || (!has_data && !mistake.cluster().ClaimDataLoss())) return false;
  if (has_data) mistake.AwaitEndOfFaults();
  SecondMachine clone{mistake.AddMachine("clone" + ToString(victim)), mistake.FilesOf(victim)};
  clone.files.config =
      WithConfigHost(clone.files.config, victim, mistake.cluster().HostOf(clone.id));
  if (!has_data) clone.files.data.clear();
  ExpectBothNamed(mistake, clone);
  return true;
}

}  // namespace paxosstore::sim
