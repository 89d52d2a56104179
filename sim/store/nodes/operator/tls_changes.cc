#include "sim/store/nodes/operator/tls_changes.h"

#include <string>
#include <utility>
#include <vector>

#include "sim/store/nodes/operator/procedure_steps.h"
#include "sim/store/nodes/operator/restarts.h"

namespace paxosstore::sim {
namespace {

// Sends SIGHUP until the node logs `words`, or until its process has ended.
void ReloadNode(OperatorDesk& desk, NodeId node, const std::string& words) {
  Computer& computer = desk.cluster().computer(node);
  const std::vector<std::string>& log = desk.cluster().LogOf(node);
  const uint64_t start = computer.starts();
  size_t line = log.size();
  const auto is_done = [&] {
    while (line < log.size() && log[line].find(words) == std::string::npos) ++line;
    return line < log.size() || !computer.busy() || computer.starts() != start;
  };
  Insist(desk, "reload the certificates of node " + ToString(node), [&] {
    desk.Act([&] { computer.Send(Signal::kHangup); });
    return desk.WaitUntil(is_done, Milliseconds(200))
               ? absl::OkStatus()
               : absl::UnknownError("it does not log \"" + words + "\"");
  });
}

void InstallCertificates(OperatorDesk& desk, NodeId node) {
  desk.cluster().computer(node).WriteTree(kConfigDirectory, desk.certificates().FilesOf(node));
}

void ReloadDamagedFile(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  const char* const files[] = {kCertificateFile, kKeyFile, kCaFile};
  // If a fault restarts the node meanwhile, it rightly refuses to start.
  cluster.SetMisconfigured(node, true);
  cluster.computer(node).WriteTree(kConfigDirectory,
                                   {{files[desk.Draw("operator's damage").Below(3)], "damaged"}});
  ReloadNode(desk, node, "keeping the previous certificates: tls.");
  InstallCertificates(desk, node);
  desk.Sleep(Milliseconds(1));  // The exit of a process is judged in a later event.
  cluster.SetMisconfigured(node, false);
  StartNode(desk, node);
}

}  // namespace

void EnablePeerTls(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  bool& is_switching = desk.certificates().is_switching;
  if (cluster.status().settled_members().size() < 3) return;
  while (!is_switching && cluster.options().peer_tls != "required") {
    cluster.SetPeerTls(cluster.options().peer_tls == "off" ? "optional" : "required");
    for (const NodeId node : cluster.nodes()) {
      InstallCertificates(desk, node);
      const std::string text = cluster.computer(node).ReadTree(kConfigDirectory)[kConfigFile];
      if (text.empty()) continue;
      cluster.computer(node).WriteTree(kConfigDirectory,
                                       {{kConfigFile, WithTlsSettings(text, cluster.options())}});
    }
    is_switching = !RestartAll(desk);
  }
}

void RotateAuthority(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  NodeCertificates& certificates = desk.certificates();
  if (cluster.options().peer_tls == "off" || certificates.is_switching ||
      certificates.issuer != kFirstCa)
    return;
  const NodeCertificates rounds[] = {
      {kFirstCa, kBothCas}, {kSecondCa, kBothCas}, {kSecondCa, kSecondCa}};
  for (const NodeCertificates& round : rounds) {
    certificates = round;
    for (const NodeId node : cluster.nodes()) {
      InstallCertificates(desk, node);
      ReloadNode(desk, node, "reloaded the certificates");
    }
  }
  ReloadDamagedFile(desk, DrawMember(desk));
  RestartNode(desk, DrawMember(desk));
  InsistOnHealth(desk);
}

}  // namespace paxosstore::sim
