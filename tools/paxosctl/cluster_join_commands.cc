// paxosctl cluster token, join and replace: create the files that a new machine needs.
#include <google/protobuf/text_format.h>

#include <memory>
#include <optional>
#include <set>
#include <string>

#include "absl/strings/str_format.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/runtime/files.h"
#include "net/admin/cluster_view.h"
#include "net/admin/join_token.h"
#include "net/node/config.pb.h"
#include "net/node/secret_file.h"
#include "net/node/settings/text_file.h"
#include "net/tls/node_tls.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

constexpr char kUnprovenLine[] = "unproven\n";

struct NewMachine {
  bool replaces = false;
  std::string address, token_file, host, zone, data_dir, out;
  std::optional<std::string> certificate_file, key_file;
  uint32_t id = 0;
  std::optional<uint16_t> peer_port, resp_port, metrics_port;
};

absl::StatusOr<int> WriteToken(System& system, const std::string& file,
                               std::optional<uint32_t> node, const std::string& out) {
  ASSIGN_OR_RETURN(const NodeConfig config, LoadConfig(system, file, node));
  ASSIGN_OR_RETURN(const net::ClusterSecret secret, LoadSecret(system, config));
  ASSIGN_OR_RETURN(const std::string text, ReadWholeFile(system.files(), file));
  config::Config message;
  google::protobuf::TextFormat::ParseFromString(text, &message);
  message.set_self(config.self.value());
  JoinToken token{settings::WriteLines(message), secret.accepts_unproven ? kUnprovenLine : ""};
  for (const std::string& key : secret.keys) token.secret += key + "\n";
  RETURN_IF_ERROR(WriteNewPrivateFile(system, out, ToLine(token) + "\n"));
  Print(system, "%s: created. Copy it to the new machine, for paxosctl cluster join or replace.\n",
        out);
  return kSound;
}

absl::Status CheckPlace(System& system, const NewMachine& machine, const NodeConfig& model,
                        const Survey& survey) {
  const NodeId id(machine.id);
  const auto refuse = [id](const std::string& why) {
    return absl::FailedPreconditionError("--node: node " + ToString(id) + " " + why);
  };
  if (const std::string name = survey.first().cluster(); name != model.cluster) {
    return absl::FailedPreconditionError(
        absl::StrFormat("%s: belongs to cluster '%s', but the token is for '%s'", machine.address,
                        name, model.cluster));
  }
  const std::set<NodeId> members = survey.Members();
  if (survey.Former().contains(id) && !members.contains(id))
    return refuse("was removed, and an id is never used again");
  if (members.contains(id)) {
    const NodeConfig::Node& node = survey[id].node;
    if (!machine.replaces)
      return refuse("is already a member: choose another id, or use paxosctl cluster replace");
    const absl::StatusOr<NodeInfo> info = NodeInfo::Ask(system, node.host, node.resp_port);
    const bool lives = info.ok() && info->Number("node_id") == machine.id;
    return lives ? refuse("still answers at " + AddressOf(node) + ": stop it permanently first")
                 : absl::OkStatus();
  }
  if (const NodeConfig::Node idle = survey.first().Where(id);
      !idle.host.empty() && ClusterView::At(system, idle).ok()) {
    return refuse("holds no slots, but still answers at " + AddressOf(idle) +
                  ": stop it permanently first");
  }
  if (machine.replaces) return refuse("is not a member: use paxosctl cluster join for a new node");
  if (machine.zone.empty() && !survey[*members.begin()].node.zone.empty())
    return absl::InvalidArgumentError(
        "--zone: is required; `paxosctl cluster status` shows the existing zones");
  return members.size() == 1 ? refuse("cannot join a single-node cluster") : absl::OkStatus();
}

// Returns the configuration file for `machine`. It is a copy of `model`, whose source is `text`,
// without the settings that are specific to the model's machine.
std::string ConfigOf(const NewMachine& machine, const NodeConfig& model, const std::string& text,
                     const Survey& survey) {
  config::Config message;
  google::protobuf::TextFormat::ParseFromString(text, &message);
  message.set_self(machine.id);
  message.set_data_dir(machine.data_dir);
  message.set_joins(true);
  message.clear_initial_members();
  for (const NodeId node : model.InitialMembersByZone()) message.add_initial_members(node.value());
  const auto is_any = [](const std::string& host) { return host == "0.0.0.0" || host == "::"; };
  if (message.has_resp() && !is_any(model.resp_listen)) message.mutable_resp()->clear_listen();
  if (message.has_peers() && !is_any(model.peer_listen)) message.mutable_peers()->clear_listen();
  if (message.has_peers()) message.mutable_peers()->clear_secret_file();
  if (machine.certificate_file)
    message.mutable_tls()->set_certificate_file(*machine.certificate_file);
  if (machine.key_file) message.mutable_tls()->set_key_file(*machine.key_file);
  std::vector<NodeConfig::Node> nodes;
  for (const NodeId node : survey.Members()) {
    if (node != NodeId(machine.id) && !survey[node].node.host.empty())
      nodes.push_back(survey[node].node);
  }
  const NodeConfig::Node& like = model.Self();
  nodes.push_back({NodeId(machine.id), machine.host, machine.peer_port.value_or(like.peer_port),
                   machine.resp_port.value_or(like.resp_port),
                   machine.replaces ? survey[NodeId(machine.id)].node.zone : machine.zone,
                   machine.metrics_port.value_or(like.metrics_port)});
  message.clear_nodes();
  for (const NodeConfig::Node& node : nodes) {
    config::Node& line = *message.add_nodes();
    line.set_id(node.id.value());
    line.set_host(node.host);
    line.set_peer_port(node.peer_port);
    line.set_resp_port(node.resp_port);
    if (node.metrics_port != 0) line.set_metrics_port(node.metrics_port);
    if (!node.zone.empty()) line.set_zone(node.zone);
  }
  return settings::WriteLines(message);
}

// Writes the secret file. It may already exist, because nodes on one machine may share it.
absl::Status WriteSecret(System& system, const NodeConfig& config, const std::string& secret) {
  const std::string path = config.file.substr(0, config.file.rfind('/') + 1) + kSecretFileName;
  if (secret.empty()) return LoadSecret(system, config).status();
  if (!system.files().Stat(path).ok()) return WriteNewPrivateFile(system, path, secret);
  ASSIGN_OR_RETURN(const net::ClusterSecret there, LoadSecret(system, config));
  if (there.keys.empty() && secret == kUnprovenLine && !PLANTED_BUG(kJoinRefusesOwnSecret))
    return absl::OkStatus();
  for (const std::string& key : there.keys) {
    if (secret.find(key) != std::string::npos) return absl::OkStatus();
  }
  return absl::AlreadyExistsError(path +
                                  ": contains a different secret than the token; move it away");
}

absl::StatusOr<int> WriteFiles(System& system, const NewMachine& machine) {
  // The error about a missing file would print the token.
  if (machine.token_file.starts_with(kTokenBegins))
    return absl::InvalidArgumentError("--token: give the path of the file, not the token itself");
  ASSIGN_OR_RETURN(const std::string line, ReadWholeFile(system.files(), machine.token_file));
  const absl::StatusOr<JoinToken> token = ParseJoinToken(line);
  if (!token.ok()) {
    return absl::InvalidArgumentError(machine.token_file + ": " +
                                      std::string(token.status().message()));
  }
  ASSIGN_OR_RETURN(const NodeConfig model,
                   ParseConfig(system, token->config, machine.token_file, std::nullopt));
  ASSIGN_OR_RETURN(const Survey survey, Survey::From(system, machine.address));
  RETURN_IF_ERROR(CheckPlace(system, machine, model, survey));
  const std::string text = ConfigOf(machine, model, token->config, survey);
  ASSIGN_OR_RETURN(const NodeConfig config, ParseConfig(system, text, machine.out, std::nullopt));
  if (const auto tls = net::NodeTls::Load(&system, config.tls, config.self); !tls.ok()) {
    return absl::FailedPreconditionError(
        absl::StrFormat("%s\nThe cluster uses TLS. First install a certificate for node %u, its "
                        "key and the CA's certificate on this machine (docs/TLS.md).",
                        tls.status().message(), machine.id));
  }
  RETURN_IF_ERROR(WriteSecret(system, config, token->secret));
  RETURN_IF_ERROR(WriteNewPrivateFile(system, machine.out, text));
  Print(system, "%s: made. Next:\n  paxosstored --config %s\n", machine.out,
        ShellQuoted(machine.out));
  if (machine.replaces) {
    Print(system, "  paxosctl health %s    # until the cluster is healthy\n",
          ShellQuoted(machine.out));
  } else {
    Print(system, "  paxosctl cluster add %s %s\n", machine.address, AddressOf(config.Self()));
  }
  if (system.client_tls() != nullptr) Print(system, "Give paxosctl the same TLS options as now.\n");
  return kSound;
}

void AddNewMachine(System& system, const CliCommand& command, bool replaces) {
  const auto machine = std::make_shared<NewMachine>();
  machine->replaces = replaces;
  command.Text("ADDRESS", &machine->address, "The client address of any member, as host:port")
      .Required();
  command.Text("--token", &machine->token_file, "The file with the join token")
      .Named("FILE")
      .Required();
  command
      .Number("--node", &machine->id,
              replaces ? "The id of the dead node" : "An id that has never been used", 1)
      .Required();
  command.Text("--host", &machine->host, "The address or name by which others reach this machine")
      .Required();
  if (!replaces)
    command.Text("--zone", &machine->zone,
                 "Its zone, if the nodes have zones: an existing one or a new one");
  command.Text("--data-dir", &machine->data_dir, "Its data directory").Required();
  command
      .Text("--out", &machine->out,
            "The configuration file to create; the secret is written beside it")
      .Named("FILE")
      .Required();
  const std::string usual = "; default: as on the node that created the token";
  command.Number("--peer-port", &machine->peer_port, "The port for the other nodes" + usual, 1);
  command.Number("--resp-port", &machine->resp_port, "For clients" + usual, 1);
  command.Number("--metrics-port", &machine->metrics_port, "For Prometheus, 0: none" + usual);
  command
      .Text("--certificate-file", &machine->certificate_file,
            "Its setting tls.certificate_file" + usual)
      .Named("FILE");
  command.Text("--key-file", &machine->key_file, "Its setting tls.key_file" + usual).Named("FILE");
  command.Runs([&system, machine] { return ExitCode(system, WriteFiles(system, *machine)); });
}

}  // namespace

void AddClusterJoin(System& system, const CliCommand& cluster) {
  const auto file = std::make_shared<std::string>(), out = std::make_shared<std::string>();
  const auto node = std::make_shared<std::optional<uint32_t>>();
  const CliCommand token = cluster.Add(
      "token", "Creates a join token. It contains the cluster's secret: treat it as a password");
  token.Text("FILE", file.get(), "The configuration file of a member").Required();
  token.Number("--node", node.get(), "Its id, if the file has no `self`");
  token.Text("--out", out.get(), "The file to create; only its owner can read it")
      .Named("FILE")
      .Required();
  token.Runs([&system, file, node, out] {
    return ExitCode(system, WriteToken(system, *file, *node, *out));
  });
  AddNewMachine(system,
                cluster.Add("join", "Writes the files of a new node, which can then be added"),
                false);
  AddNewMachine(system,
                cluster.Add("replace", "Writes the files of a machine that replaces a dead node"),
                true);
}

}  // namespace paxosstore::admin
