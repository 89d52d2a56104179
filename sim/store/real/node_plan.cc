#include "sim/store/real/node_plan.h"

#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

#include "absl/strings/str_replace.h"
#include "core/base/status_macros.h"
#include "core/paxos/group.h"
#include "sim/store/nodes/node_file.h"

namespace paxosstore::sim::real {
namespace {

using sim::kClientPort;
using sim::kPeerPort;

constexpr char kKey[] = "only for the nodes of a test on one machine\n";

absl::StatusOr<NodePlan> PlaceOf(const std::string& folder, size_t number,
                                 const std::string& host) {
  NodePlan plan;
  plan.folder = folder + "/node-" + std::to_string(number);
  plan.data = plan.folder + "/data";
  plan.log = plan.folder + "/node.log";
  plan.address = {host, kClientPort, Protocol::kResp};
  std::error_code error;
  std::filesystem::create_directories(plan.data, error);
  if (!error) return plan;
  return absl::UnavailableError(plan.data + ": cannot be created: " + error.message());
}

std::string ConfigOfNode(const sim::Scenario& scenario, const std::vector<std::string>& hosts,
                         size_t self, const std::string& data) {
  const sim::WorldOptions& world = scenario.world;
  sim::NodeFile file{"paxsim", NodeId(static_cast<uint32_t>(self)), {}};
  file.data_dir = data;
  for (NodeId node(1); node.value() <= hosts.size(); node = node.Next()) {
    file.nodes.push_back(
        {node, hosts[node.value() - 1], sim::HasZones(world) ? sim::ZonesOf(world).at(node) : ""});
  }
  // List the initial members zone by zone.
  const uint32_t zones = world.initial_members > kReplicasMax ? Placement::kZones : 1;
  for (uint32_t zone = 0; zone < zones; ++zone) {
    for (uint32_t i = zone; i < world.initial_members; i += zones)
      file.initial_members.emplace_back(i + 1);
  }
  return "# Node " + std::to_string(self) + " of the scenario " + scenario.name + "\n" +
         sim::ConfigText(file, world, RealNodeOptions(scenario));
}

absl::Status WritePrivately(const std::string& path, const std::string& text) {
  std::ofstream file(path);
  file << text;
  file.close();
  std::error_code error;
  std::filesystem::permissions(path, std::filesystem::perms{0600}, error);
  if (file.good() && !error) return absl::OkStatus();
  return absl::UnavailableError(path + ": cannot be written");
}

// Returns the command line of an etcd member, which keeps etcd's default tuning.
std::string EtcdCommand(const std::vector<std::string>& hosts) {
  const std::string peer_port = std::to_string(kPeerPort);
  std::string members;
  for (size_t i = 0; i < hosts.size(); ++i) {
    members += std::to_string(i + 1) + "=http://" + hosts[i] + ":" + peer_port + ",";
  }
  members.pop_back();
  return "etcd --name {node} --data-dir {folder}/store --log-level error"
         " --listen-client-urls http://{host}:{port} --advertise-client-urls http://{host}:{port}"
         " --listen-peer-urls http://{host}:" +
         peer_port + " --initial-advertise-peer-urls http://{host}:" + peer_port +
         " --initial-cluster " + members;
}

}  // namespace

sim::NodeOptions RealNodeOptions(const sim::Scenario& scenario) {
  sim::NodeOptions options = scenario.node;
  options.server.forward = true;
  options.server.tls = options.peer_tls = "off";
  // The clients are not on loopback. Older binaries do not know `protected_mode`, but all versions
  // accept a password.
  if (options.server.password.empty()) options.server.password = "paxsim";
  return options;
}

absl::StatusOr<std::vector<NodePlan>> PlanNodes(const sim::Scenario& scenario,
                                                const std::string& binary,
                                                const std::string& other_binary,
                                                const std::string& folder,
                                                const std::vector<std::string>& hosts) {
  std::vector<NodePlan> plans;
  for (size_t self = 1; self <= hosts.size(); ++self) {
    ASSIGN_OR_RETURN(NodePlan plan, PlaceOf(folder, self, hosts[self - 1]));
    const std::string path = plan.folder + "/node.textproto";
    // The store must create its data directory itself: an existing empty one may be a lost disk.
    RETURN_IF_ERROR(
        WritePrivately(path, ConfigOfNode(scenario, hosts, self, plan.data + "/store")));
    // The other binary may be a version without support for cluster secrets.
    RETURN_IF_ERROR(WritePrivately(plan.folder + "/cluster.secret",
                                   std::string(kKey) + (other_binary.empty() ? "" : "unproven\n")));
    plan.argv = {binary, "--config", path, "--any-size"};
    plan.address.password = RealNodeOptions(scenario).server.password;
    plan.other_binary = other_binary;
    plan.is_initial_member =
        scenario.world.initial_members == 0 || self <= scenario.world.initial_members;
    plan.receivers = sim::ReceiversWith(scenario.world, NodeId(static_cast<uint32_t>(self)));
    for (uint32_t m = 0; m < std::max(sim::CountMovables(scenario.world), 1u); ++m)
      plan.movables.push_back(sim::SlotsOfMovable(scenario.world, m));
    plans.push_back(std::move(plan));
  }
  return plans;
}

absl::StatusOr<std::vector<NodePlan>> PlanOtherSystem(const std::string& system,
                                                      const std::string& folder,
                                                      const std::vector<std::string>& hosts) {
  const bool etcd = system == kEtcd;
  const std::string command = etcd ? EtcdCommand(hosts) : system;
  std::vector<NodePlan> plans;
  for (size_t self = 1; self <= hosts.size(); ++self) {
    ASSIGN_OR_RETURN(NodePlan plan, PlaceOf(folder, self, hosts[self - 1]));
    if (etcd) plan.address.protocol = Protocol::kEtcd;
    const std::string filled =
        absl::StrReplaceAll(command, {{"{node}", std::to_string(self)},
                                      {"{host}", plan.address.host},
                                      {"{port}", std::to_string(plan.address.port)},
                                      {"{folder}", plan.data}});
    plan.argv = {"/bin/sh", "-c", "exec " + filled};
    plans.push_back(std::move(plan));
  }
  return plans;
}

}  // namespace paxosstore::sim::real
