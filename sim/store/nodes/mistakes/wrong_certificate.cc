// A node that knows the cluster's secret, but has no valid certificate for its id. In a cluster
// that requires TLS it must get no connection, in either direction.
#include <algorithm>
#include <string>
#include <vector>

#include "sim/store/nodes/mistakes/cases.h"
#include "sim/store/nodes/operator/node_requests.h"

namespace paxosstore::sim {
namespace {

struct WrongCertificate {
  std::string shown;  // what the victim shows to its peers; empty if it does not use TLS with them
  std::string cause;  // the reason that they must log
};

WrongCertificate DrawInvalidCertificate(Mistake& mistake) {
  SimCertificate certificate = mistake.desk().certificates().Of(mistake.victim());
  switch (mistake.Choose(4)) {
    case 0:
      certificate.expiry = {1};
      return {certificate.Text(), "its certificate has expired"};
    case 1:
      certificate.valid_from = certificate.expiry;
      return {certificate.Text(), "its certificate is not yet valid"};
    case 2:
      certificate.authority = "foreign-ca";
      return {certificate.Text(), "its certificate is not signed by a trusted CA"};
    default:
      return {"nothing", "it has sent no certificate"};
  }
}

void ExpectIsolated(Mistake& mistake, const WrongCertificate& wrong) {
  NodeCluster& cluster = mistake.cluster();
  const NodeId victim = mistake.victim();
  NodeOptions options = cluster.options();
  if (wrong.shown.empty()) options.peer_tls = "off";
  mistake.Reboot(victim, [&](MachineFiles& files) {
    files.config = WithTlsSettings(files.config, options);
    const std::string own = mistake.desk().certificates().Of(victim).Text();
    cluster.computer(victim).WriteTree(kConfigDirectory, {{kCertificateFile, own + wrong.shown}});
  });
  const auto names_cause = [&](NodeId other) {
    return mistake.HasLogged(other, "is not reachable: " + wrong.cause);
  };
  mistake.Expect([&] { return std::ranges::any_of(mistake.others(), names_cause); },
                 kMistakeRefusedName, "no member that dials it logs \"" + wrong.cause + "\"");
  if (mistake.Probe(victim) || mistake.HasLogged(victim, " is up at "))
    mistake.Fail(kMistakeRefusedName, "a member accepts its connection although " + wrong.cause);
  const std::string received =
      AskFields(mistake.desk(), victim, {"INFO"})["peer_messages_received"];
  if (!received.empty() && received != "0")
    mistake.Fail(kMistakeRefusedName, "a member sends messages to it although " + wrong.cause);
}

}  // namespace

bool UseWrongCertificate(Mistake& mistake) {
  NodeCluster& cluster = mistake.cluster();
  const NodeCertificates& certificates = mistake.desk().certificates();
  if (cluster.options().peer_tls != "required" || certificates.is_switching) return false;
  const NodeId victim = mistake.victim(), other = mistake.others().front();
  const std::string config = mistake.FilesOf(victim).config;
  ExpectIsolated(mistake,
                 {certificates.Of(other).Text(), "its certificate names node " + ToString(other)});
  ExpectIsolated(mistake, mistake.Choose(3) == 0 ? DrawInvalidCertificate(mistake)
                                                 : WrongCertificate{"", "it does not use TLS"});
  mistake.Reboot(victim, [&](MachineFiles& files) {
    files.config = config;
    cluster.computer(victim).WriteTree(kConfigDirectory, certificates.FilesOf(victim));
  });
  mistake.ExpectWhole();
  return true;
}

}  // namespace paxosstore::sim
