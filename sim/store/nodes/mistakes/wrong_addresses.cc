// Mistakes that leave a wrong address in configuration files. They must be harmless, because nodes
// tell each other their addresses.
#include <algorithm>

#include "sim/store/nodes/mistakes/cases.h"
#include "sim/store/nodes/mistakes/machine_files.h"
#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {

bool UseStaleAddress(Mistake& mistake) {
  const NodeId other = mistake.others()[mistake.Choose(mistake.others().size())];
  const std::string unused = mistake.Choose(2) == 0 ? "10.255.255.1" : "no-such-machine";
  const MachineFiles own = mistake.Reboot(mistake.victim(), [&](MachineFiles& files) {
    files.config = WithConfigHost(files.config, other, unused);
  });
  mistake.ExpectWhole();
  mistake.Probe(mistake.victim());
  mistake.cluster()
      .computer(mistake.victim())
      .WriteTree(kConfigDirectory, {{kConfigFile, own.config}});
  return true;
}

// The victim's machine exchanges its address with a machine that runs a node of another cluster.
// That node has no quorum, because the store promises nothing to clients that it would serve.
bool ReuseAddress(Mistake& mistake) {
  NodeCluster& cluster = mistake.cluster();
  const NodeId victim = mistake.victim();
  const MachineFiles own = mistake.FilesOf(victim);
  const std::string host = HostInConfig(own.config, victim);
  const auto dials_host = [&](NodeId other) {
    return HostInConfig(mistake.FilesOf(other).config, victim) == host;
  };
  if (std::ranges::none_of(mistake.others(), dials_host)) return false;

  const NodeId stranger = mistake.AddMachine("stranger");
  std::string new_address;
  const NodeFile foreign{"foreign",
                         victim,
                         {{victim, cluster.addresses().AddressOf(victim), ""},
                          {NodeId(998), "10.255.255.1", ""},
                          {NodeId(999), "10.255.255.2", ""}}};
  // The victim cannot listen at the address in its file any more.
  cluster.SetMisconfigured(victim, true);
  mistake.Reboot(std::vector{stranger, victim}, [&](std::vector<MachineFiles>& files) {
    new_address = mistake.ExchangeAddresses(stranger);
    files[0] = {cluster.TextOf(foreign), own.secret, {}};
  });
  const auto names_cause = [&](NodeId other) {
    return mistake.HasLogged(other, "it belongs to another cluster");
  };
  mistake.Expect([&] { return std::ranges::any_of(mistake.others(), names_cause); },
                 kMistakeRefusedName, "no member logs that another cluster has the address");
  if (mistake.Probe(stranger))
    mistake.Fail(kMistakeRefusedName, "the node of another cluster at its address serves data");
  if (RunHealth(mistake.desk()).code == 0)
    mistake.Fail(kMistakeRefusedName, "`paxosctl health` takes a node of another cluster for it");

  mistake.Reboot(victim, [&](MachineFiles& files) {
    files.config = WithConfigHost(files.config, victim, new_address);
  });
  mistake.ExpectWhole();
  cluster.SetMisconfigured(victim, false);

  // Other procedures expect the victim at the address that it had.
  mistake.Retire(stranger);
  mistake.Reboot(victim, [&](MachineFiles& files) {
    mistake.ExchangeAddresses(stranger);
    files.config = own.config;
  });
  mistake.ExpectWhole();
  return true;
}

}  // namespace paxosstore::sim
