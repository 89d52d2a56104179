// Mistakes that give a node a wrong data directory, configuration file or secret. The node's own
// files are set aside meanwhile, so no data is lost.
#include <algorithm>
#include <utility>

#include "sim/store/nodes/mistakes/cases.h"
#include "sim/store/nodes/mistakes/machine_files.h"
#include "sim/store/nodes/node_replicas.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {
namespace {

using Role = NodeReplicas::Role;
using EditOfFiles = std::function<void(std::vector<MachineFiles>&)>;

// Starts `node` again and again, each time with another instance of `call` failing. A check that
// takes an error for a missing file would let the node start.
void StartWithErrors(Mistake& mistake, NodeId node, IoCall call) {
  constexpr uint32_t kCallsMax = 200;
  NodeCluster& cluster = mistake.cluster();
  Computer& computer = cluster.computer(node);
  IoErrors& errors = cluster.io_errors(node);
  for (uint32_t ordinal = 1; ordinal <= kCallsMax; ++ordinal) {
    const uint64_t failed = errors.failed();
    uint64_t start = 0;
    mistake.desk().Act([&] {
      cluster.KillProcess(node);
      errors.Arm(call, ordinal);
      cluster.Start(node);
      start = computer.starts();
    });
    const auto has_ended = [&] { return !computer.busy() || computer.starts() != start; };
    if (!mistake.desk().WaitUntil(has_ended, Milliseconds(1500))) break;
    if (errors.failed() == failed) break;
  }
  errors.Clear();
}

// Starts `nodes` with the files that `edit` makes. Each must refuse to start, say `cause`, and
// leave its data directory as it is.
void ExpectRefusedAtStart(Mistake& mistake, const std::vector<NodeId>& nodes,
                          const EditOfFiles& edit, const std::string& cause) {
  NodeCluster& cluster = mistake.cluster();
  for (const NodeId node : nodes) cluster.SetMisconfigured(node, true);
  std::vector<MachineFiles> wrong;
  const std::vector<MachineFiles> own = mistake.Reboot(nodes, [&](auto& files) {
    edit(files);
    wrong = files;
    for (const NodeId node : nodes) cluster.replicas().SetRole(node, Role::kStranger);
  });
  for (const NodeId node : nodes) {
    const std::string name = cluster.computer(node).name();
    const auto has_decided = [&] {
      if (mistake.HasLogged(node, " ready: ")) {
        mistake.Fail(kMistakeRefusedName, name + " serves instead of saying \"" + cause + "\"");
        return true;
      }
      if (cluster.computer(node).busy()) return false;
      if (mistake.HasLogged(node, cause)) return true;
      // A fault has ended the process before it could find the mistake.
      if (mistake.desk().healed()) StartNode(mistake.desk(), node);
      return false;
    };
    mistake.Expect(has_decided, kMistakeRefusedName,
                   name + " does not exit with the message \"" + cause + "\"");
    for (const IoCall call : {IoCall::kRead, IoCall::kOpen, IoCall::kStat, IoCall::kList})
      StartWithErrors(mistake, node, call);
    if (mistake.HasLogged(node, " ready: "))
      mistake.Fail(kMistakeRefusedName, name + " serves after an input/output error");
  }
  const std::vector<MachineFiles> left = mistake.Reboot(nodes, [&](auto& files) {
    files = own;
    for (const NodeId node : nodes) cluster.replicas().SetRole(node, Role::kMember);
  });
  for (size_t i = 0; i < nodes.size(); ++i) {
    if (const std::optional<std::string> path = FindChangedFile(wrong[i].data, left[i].data))
      mistake.Fail(kMistakeHarmlessName, "a node that refused to start has changed " + *path);
  }
  // The exit of a refused process is judged in a later event.
  mistake.desk().Sleep(Milliseconds(1));
  for (const NodeId node : nodes) cluster.SetMisconfigured(node, false);
  mistake.ExpectWhole();
}

// Starts the victim with the files that `edit` makes. The other nodes must refuse it, and its log
// must say `cause`.
void ExpectRefusedByPeers(Mistake& mistake, const std::function<void(MachineFiles&)>& edit,
                          const std::string& cause) {
  NodeReplicas& replicas = mistake.cluster().replicas();
  const MachineFiles own = mistake.Reboot(mistake.victim(), [&](MachineFiles& files) {
    edit(files);
    replicas.SetRole(mistake.victim(), Role::kStranger);
  });
  mistake.ExpectLog(mistake.victim(), cause);
  mistake.WriteCounter();
  if (mistake.Probe(mistake.victim()))
    mistake.Fail(kMistakeRefusedName, "it serves data although it has logged \"" + cause + "\"");
  if (RunHealth(mistake.desk()).code == 0)
    mistake.Fail(kMistakeRefusedName, "`paxosctl health` exits with 0 although it is refused");
  mistake.Reboot(mistake.victim(), [&](MachineFiles& files) {
    files = own;
    replicas.SetRole(mistake.victim(), Role::kMember);
  });
  mistake.ExpectWhole();
}

// Runs the cluster of `file` on further machines until it has written Mistake::key(), and returns
// the data directory of its node file.self. Returns nullopt if faults delay that cluster.
std::optional<FileTree> MakeForeignDirectory(Mistake& mistake, NodeFile file) {
  constexpr Duration kPoll = Milliseconds(100), kLifeMax = Seconds(4);
  NodeCluster& cluster = mistake.cluster();
  std::vector<NodeId> machines;
  NodeId source;
  for (NodeFile::Entry& entry : file.nodes) {
    machines.push_back(mistake.AddMachine("foreign" + ToString(entry.id)));
    entry.host = cluster.HostOf(machines.back());
    if (entry.id == file.self) source = machines.back();
  }
  mistake.Reboot(machines, [&](std::vector<MachineFiles>& files) {
    for (size_t i = 0; i < files.size(); ++i) {
      file.self = file.nodes[i].id;
      files[i] = {cluster.TextOf(file), "only for the nodes of a foreign cluster\n", {}};
    }
  });
  std::optional<FileTree> directory;
  bool has_written = false;
  for (size_t round = 0; kPoll * static_cast<int64_t>(round) < kLifeMax && !directory; ++round) {
    mistake.desk().Sleep(kPoll);
    if (!has_written) {
      const std::vector<model::Reply> replies =
          Ask(mistake.desk(), cluster.status().AddressOf(machines[round % machines.size()]),
              {{"SET", mistake.key(), "foreign"}}, kPoll * 3);
      has_written = !replies.empty() && replies[0].text == "OK";
    } else if (MachineFiles files = mistake.FilesOf(source);
               files.AllOwnersSay(cluster.world().shards, "\nfounding ")) {
      directory = std::move(files.data);
    }
  }
  for (const NodeId machine : machines) mistake.Retire(machine);
  return directory;
}

// Returns the file with which the victim has started, or nullopt if it has joined later.
std::optional<NodeFile> InitialFileOfVictim(Mistake& mistake) {
  NodeFile file = mistake.cluster().InitialFile(mistake.victim());
  if (file.nodes.size() < 3 || std::ranges::count(file.nodes, file.self, &NodeFile::Entry::id) == 0)
    return std::nullopt;
  return file;
}

}  // namespace

bool SwapDisks(Mistake& mistake) {
  const NodeId other = mistake.others()[mistake.Choose(mistake.others().size())];
  if (!mistake.FilesOf(other).AllOwnersSay(1, "shard")) return false;
  ExpectRefusedAtStart(
      mistake, {mistake.victim(), other},
      [](auto& files) { std::swap(files[0].data, files[1].data); },
      "the data directory belongs to node ");
  return true;
}

// The directories are those of two shards of one node, or of one shard on two nodes.
bool SwapShardDirectories(Mistake& mistake) {
  const uint32_t shards = mistake.cluster().world().shards;
  const bool on_one_node = mistake.Choose(2) == 0 && shards > 1;
  const uint32_t first = mistake.Choose(shards);
  const uint32_t second = on_one_node ? (first + 1) % shards : first;
  std::vector<NodeId> nodes = {mistake.victim()};
  if (!on_one_node) nodes.push_back(mistake.others()[mistake.Choose(mistake.others().size())]);
  if (!mistake.FilesOf(nodes.back()).AllOwnersSay(shards, "shard")) return false;
  const auto swap = [&](std::vector<MachineFiles>& files) {
    const FileTree one = files.front().TakeShard(first);
    files.front().PutShard(first, files.back().TakeShard(second));
    files.back().PutShard(second, one);
  };
  ExpectRefusedAtStart(mistake, nodes, swap, "the directory belongs to shard ");
  return true;
}

bool UseForeignDirectory(Mistake& mistake) {
  std::optional<NodeFile> file = InitialFileOfVictim(mistake);
  if (!file.has_value()) return false;
  const bool has_same_name = mistake.Choose(3) != 0;
  if (!has_same_name) file->cluster = "foreign";
  // A node without a bootstrap id would adopt that of the foreign directory.
  if (has_same_name && !mistake.TryAwaitFounded()) return false;
  const std::optional<FileTree> foreign = MakeForeignDirectory(mistake, *file);
  if (!foreign.has_value()) return false;
  if (has_same_name) {
    ExpectRefusedByPeers(
        mistake, [&](MachineFiles& files) { files.data = *foreign; },
        "another cluster with the same name");
  } else {
    ExpectRefusedAtStart(
        mistake, {mistake.victim()}, [&](auto& files) { files[0].data = *foreign; },
        "belongs to node " + ToString(mistake.victim()) + " of cluster 'foreign'");
  }
  return true;
}

bool UseWrongConfiguration(Mistake& mistake) {
  enum Variant : uint32_t { kName, kShards, kMembers, kNodeId, kSyntax, kUnknownSetting, kCount };
  const uint32_t variant = mistake.Choose(kCount);
  std::string text = mistake.FilesOf(mistake.victim()).config;
  std::string cause = "; the configuration says node ";
  if (variant == kName) {
    text = WithConfigField(text, "cluster", "\"mistyped\"");
  } else if (variant == kShards) {
    text = WithConfigField(text, "shards", std::to_string(mistake.cluster().world().shards + 1));
  } else if (variant == kMembers) {
    std::optional<NodeFile> file = InitialFileOfVictim(mistake);
    if (!file.has_value()) return false;
    file->nodes[file->nodes[0].id == file->self ? 1 : 0].id = NodeId(999);
    text =
        WithConfigHost(mistake.cluster().TextOf(*file), file->self, HostInConfig(text, file->self));
    cause = "To change members, use paxosctl cluster";
  } else if (variant == kNodeId) {
    const NodeId other = mistake.others()[mistake.Choose(mistake.others().size())];
    if (HostInConfig(text, other).empty()) cause = "there is no node ";
    text = WithConfigField(text, "self", ToString(other));
    cause += ToString(other);
  } else {
    cause = variant == kSyntax
                ? kConfigPath + (":" + std::to_string(std::ranges::count(text, '\n') + 1) + ":")
                : "no field named \"colour\"";
    text += variant == kSyntax ? "nodes { id 4 }\n" : "colour: 4\n";
  }
  // With an empty data directory, only the other nodes can tell that the file is wrong.
  if (variant <= kMembers && mistake.Choose(2) == 0) {
    const auto edit = [&](MachineFiles& files) { files = {text, files.secret, {}}; };
    ExpectRefusedByPeers(mistake, edit, "it belongs to another cluster");
    return true;
  }
  ExpectRefusedAtStart(
      mistake, {mistake.victim()}, [&](auto& files) { files[0].config = text; }, cause);
  return true;
}

bool UseWrongSecret(Mistake& mistake) {
  enum Variant : uint32_t { kMissing, kTruncated, kDifferent, kCount = kDifferent + 2 };
  const uint32_t variant = mistake.Choose(kCount);
  if (variant == kMissing) {
    ExpectRefusedAtStart(
        mistake, {mistake.victim()}, [](auto& files) { files[0].secret.reset(); },
        std::string(kSecretFile) + ": is missing");
  } else if (variant == kTruncated) {
    ExpectRefusedAtStart(
        mistake, {mistake.victim()}, [](auto& files) { files[0].secret = "short\n"; },
        "a key has at least");
  } else {
    if (!mistake.cluster().options().has_secret) return false;
    ExpectRefusedByPeers(
        mistake,
        [](MachineFiles& files) { files.secret = "a key that no other node has ever had\n"; },
        "it has a different secret");
  }
  return true;
}

}  // namespace paxosstore::sim
