#include "sim/store/nodes/operator/data_folders.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/nodes/node_replicas.h"
#include "sim/store/nodes/operator/key_batch.h"
#include "sim/store/nodes/operator/key_space.h"
#include "sim/store/nodes/operator/machine_setup.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/procedure_steps.h"
#include "sim/store/nodes/operator/slot_holders.h"

namespace paxosstore::sim {
namespace {

// Returns the settled members, beginning at a random one.
std::vector<NodeId> RotatedMembers(OperatorDesk& desk) {
  const std::set<NodeId>& settled = desk.cluster().status().settled_members();
  std::vector<NodeId> members(settled.begin(), settled.end());
  std::ranges::rotate(members, std::ranges::find(members, DrawMember(desk)));
  return members;
}

// Returns as few of `members` as are certain to be a majority of the replicas of each key.
std::vector<NodeId> MajorityAmong(const NodeCluster& cluster, std::vector<NodeId> members) {
  members.resize(HasZones(cluster.world()) ? members.size() - 1 : members.size() / 2 + 1);
  return members;
}

bool IsDamaged(NodeCluster& cluster, NodeId node) {
  return cluster.computer(node).disk_model().damaged();
}

// A damaged directory may not count towards a majority, so this adds an intact member to `sources`
// for each damaged one. Returns true if there was one.
bool MakeUpForDamage(NodeCluster& cluster, std::vector<NodeId>& sources) {
  const size_t damaged =
      std::ranges::count_if(sources, [&](NodeId node) { return IsDamaged(cluster, node); });
  const size_t needed = sources.size() + damaged;
  for (const NodeId node : cluster.status().settled_members()) {
    if (sources.size() < needed && std::ranges::count(sources, node) == 0 &&
        !IsDamaged(cluster, node))
      sources.push_back(node);
  }
  return damaged > 0;
}

// Appends the data directories of `nodes` to the command line `words`. The command gets copies from
// one instant, which are what a kill of the nodes would leave.
OperatorDesk::Invocation WithFolders(NodeCluster& cluster, std::vector<std::string> words,
                                     const std::vector<NodeId>& nodes) {
  OperatorDesk::Invocation invocation{std::move(words)};
  for (const NodeId node : nodes) {
    const std::string folder = "data-" + ToString(node);
    invocation.arguments.push_back(WorkPath(folder));
    for (auto& [path, contents] : cluster.computer(node).ReadTree(kDataDirectory))
      invocation.files[folder + "/" + path] = std::move(contents);
  }
  return invocation;
}

// Returns true if the directories must be intact, except for injected damage: no write or sync has
// failed, and no node has started since the cluster had `starts` starts. All members but `stopped`
// must serve.
bool AreFoldersIntact(NodeCluster& cluster, uint64_t starts, NodeId stopped = {}) {
  const DiskCounters counters = cluster.disk_counters();
  return cluster.starts() == starts && counters.failed_syncs == 0 && counters.failed_calls == 0 &&
         counters.refused_writes == 0 &&
         std::ranges::all_of(cluster.status().settled_members(),
                             [&](NodeId node) { return node == stopped || cluster.serving(node); });
}

// A node that the operator has stopped, and its command (DisableNode).
using StoppedNode = std::optional<std::pair<NodeId, Computer::Command>>;

StoppedNode StopIfServing(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  if (!cluster.serving(node)) return std::nullopt;
  cluster.status().Disturb();
  Computer::Command command = DisableNode(cluster, node);
  StopNode(desk, node);
  return std::pair(node, std::move(command));
}

// Half of the time, stops one of `sources`, so that its directory misses the next writes.
StoppedNode MaybeStopOneOf(OperatorDesk& desk, const std::vector<NodeId>& sources) {
  RandomStream random = desk.Draw("operator's stale directory");
  if (sources.size() < 2 || random.Below(2) == 0) return std::nullopt;
  return StopIfServing(desk, sources[random.Below(sources.size())]);
}

// Judges `export` of the intact directories of a majority, which were copied after `keys` were
// written. `is_healthy` tells that the cluster was healthy before that.
void JudgeExport(NodeCluster& cluster, const OperatorDesk::Outcome& outcome, const KeyBatch& keys,
                 bool is_healthy) {
  // The exit code 1 is possible while a node copies the elements of an object.
  if (MustSucceed(cluster, is_healthy) && outcome.code != 0 && outcome.code != 1)
    cluster.judge().Fail(kCommandsSucceedName, "`export` ends with " + Describe(outcome));
  const std::optional<std::string> missing = keys.FindMissingFrom(outcome.output);
  if (outcome.code == 0 && missing.has_value())
    cluster.judge().Fail(kCopiesAreCompleteName, "`export` lacks the acknowledged key " + *missing);
}

// Returns the files below `folder`, which ends with a slash.
FileTree FilesBelow(const FileTree& files, const std::string& folder) {
  FileTree below;
  for (const auto& [path, contents] : files) {
    if (path.starts_with(folder) && path != folder) below[path.substr(folder.size())] = contents;
  }
  return below;
}

// Returns the new data directory of `node`, from the files of a `complete` and of an `interrupted`
// run of `recover`. A node accepts any directory that has an IDENTITY. So if the interrupted run
// has left such a directory, that one is used, and it must have all files.
FileTree RecoveredFolder(NodeCluster& cluster, NodeId node, const FileTree& complete,
                         const FileTree& interrupted) {
  const std::string folder = "new/node-" + ToString(node) + "/";
  if (!interrupted.contains(folder + "IDENTITY")) return FilesBelow(complete, folder);
  for (const auto& [path, contents] : FilesBelow(complete, folder)) {
    const bool is_temporary = path.ends_with("-new");
    // The number of an engine's file depends on the timing of its merges.
    const bool is_of_log = path.find("/log-") != std::string::npos;
    const std::string stem =
        folder + (is_of_log ? path : path.substr(0, path.find_last_not_of("0123456789") + 1));
    const auto found = interrupted.lower_bound(stem);
    if (is_temporary || (found != interrupted.end() && found->first.starts_with(stem))) continue;
    cluster.judge().Fail(kCopiesAreCompleteName, "an interrupted `recover` has left " + folder +
                                                     " with an IDENTITY, but without " + path);
  }
  return FilesBelow(interrupted, folder);
}

// REQUIRES: the node's process has ended.
void DeleteShards(NodeCluster& cluster, NodeId node) {
  cluster.replicas().BeforeReplacing(node, {});
  for (uint32_t shard = 0; shard < cluster.world().shards; ++shard)
    cluster.computer(node).RemoveTree(kDataDirectory + ("/shard-" + std::to_string(shard)));
}

// Deletes the shards of `emptied`, and kills `second` as soon as `emptied` votes again. Of three
// members, two then vote for all slots, but not for any objects that are still recovering.
void InterruptRecovery(OperatorDesk& desk, NodeId emptied, NodeId second) {
  NodeCluster& cluster = desk.cluster();
  desk.Act([&] { cluster.KillProcess(emptied); });
  DeleteShards(cluster, emptied);
  StartNode(desk, emptied);
  const auto knows_losses = [&](ShardId shard) {
    const ObservedReplica& replica = cluster.replicas().replica(emptied, shard);
    return replica.shard() != nullptr && replica.generations().knows_all;
  };
  desk.WaitUntil([&] { return std::ranges::all_of(cluster.replicas().shards(), knows_losses); },
                 Seconds(5));
  desk.Act([&] { cluster.KillProcess(second); });
  // INFO names the objects once anti-entropy has passed them.
  desk.Sleep(Seconds(1));
  Insist(desk, "see that the unrestored objects are not served", [&] {
    const std::vector<std::string> names =
        absl::StrSplit(AskFields(desk, emptied, {"INFO"})["recovering"], ' ');
    // Internal objects and escaped names are skipped.
    const auto lost = std::ranges::find_if(names, [](const auto& name) {
      return !name.empty() && name.find_first_of("{\\") == name.npos;
    });
    if (lost == names.end()) return absl::OkStatus();
    const OperatorDesk::Outcome health = RunHealth(desk);
    if (health.code != 2 || health.output.find("not served") == std::string::npos)
      return absl::UnknownError("`health` ends with " + Describe(health));
    const std::vector<model::Reply> dump =
        Ask(desk, cluster.status().AddressOf(emptied), {{"CLUSTER", "DUMP", *lost, "0"}},
            cluster.world().shard->request_timeout * 2);
    return dump.empty() || dump[0].kind == model::Reply::Kind::kError
               ? absl::OkStatus()
               : absl::UnknownError("CLUSTER DUMP returns " + *lost);
  });
}

}  // namespace

bool IsFileOfEngine(const FileTree::value_type& file) {
  constexpr const char* kPrefixes[] = {"/lsm-", "/bitcask-", "/md-"};
  return std::ranges::any_of(
      kPrefixes, [&](const char* prefix) { return file.first.find(prefix) != std::string::npos; });
}

void InspectFolder(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  if (!cluster.status().IsSettledMember(node)) return;
  const uint64_t starts = cluster.starts();
  const bool is_healthy = RunHealth(desk).code == 0;
  const bool is_intact =
      is_healthy && AreFoldersIntact(cluster, starts) && !IsDamaged(cluster, node);
  const OperatorDesk::Invocation folder = WithFolders(cluster, {}, {node});
  RandomStream random = desk.Draw("operator's inspection");
  std::vector<std::vector<std::string>> commands = {
      {"log", "verify"}, {"engine", "stats"}, {"log", "dump", "--limit", "300"}};
  if (random.Below(2) == 1 && !cluster.world().objects.empty())
    commands.back().insert(commands.back().end(), {"--object", cluster.world().objects.front()});
  for (std::vector<std::string>& words : commands) {
    words.push_back(folder.arguments.front());
    if (random.Below(3) == 0 && folder.files.contains("data-" + ToString(node) + "/shard-0/memory"))
      words.back() += "/shard-0";
    if (random.Below(2) == 1) words.push_back("--json");
    const OperatorDesk::Outcome outcome = RunWithIoErrors(desk, {words, folder.files});
    const std::string name = "`" + words[0] + " " + words[1] + "`";
    if (MustSucceed(cluster, is_intact) && outcome.code != 0)
      cluster.judge().Fail(kCommandsSucceedName, name + " ends with " + Describe(outcome));
    for (const auto& [path, contents] : folder.files) {
      if (!outcome.files.contains(path) || outcome.files.at(path) != contents)
        cluster.judge().Fail(kCommandsDoWhatTheySayName, name + " has changed " + path);
    }
  }
}

void ExportFolders(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  const uint64_t starts = cluster.starts();
  const bool is_healthy = RunHealth(desk).code == 0;
  std::vector<NodeId> sources = MajorityAmong(cluster, RotatedMembers(desk));
  const PlannedOperation planned(cluster);
  auto stopped = is_healthy ? MaybeStopOneOf(desk, sources) : std::nullopt;
  const KeyBatch keys = KeyBatch::Write(desk);
  const bool is_intact = AreFoldersIntact(cluster, starts, stopped ? stopped->first : NodeId());
  MakeUpForDamage(cluster, sources);
  const OperatorDesk::Outcome outcome =
      RunWithIoErrors(desk, WithFolders(cluster, {"export"}, sources));
  if (stopped.has_value()) EnableNode(desk, stopped->first, std::move(stopped->second));
  Tally& exports = cluster.tally(kCopiesAreCompleteName + std::string(": exports"));
  if (exports.JudgedUnless(!is_intact, "a directory may be incomplete"))
    JudgeExport(cluster, outcome, keys, is_healthy);
}

void ExportUnfinishedFolder(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  cluster.tally(kCopiesAreCompleteName + std::string(": exports")).Judged();
  if (desk.Run(WithFolders(cluster, {"export", "--allow-minority"}, {node})).code != 0) return;
  cluster.judge().Fail(kCopiesAreCompleteName, "`export` exits with 0, but node " + ToString(node) +
                                                   " had not finished its state transfer");
}

void RecoverLostKeys(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  const std::vector<NodeId> members = RotatedMembers(desk);
  const std::optional<SlotHolders> holders = AskSlotHolders(desk);
  if (members.size() != 3 || !holders.has_value() || holders->changed()) return;
  const NodeId survivor = members.front();
  const KeyBatch keys = KeyBatch::Write(desk);
  // A read makes the survivor fetch the keys that it lacks.
  keys.Verify(desk, kCommandsDoWhatTheySayName, "before the loss of two disks", survivor);
  const PlannedOperation planned(cluster);
  cluster.status().Disturb();
  if (desk.Draw("operator's order of losses").Below(3) != 0)
    InterruptRecovery(desk, members[1], members[2]);
  StopNode(desk, survivor);
  desk.Act([&] {
    for (const NodeId node : members) cluster.KillProcess(node);
  });
  for (const NodeId node : members) {
    if (node != survivor) DeleteShards(cluster, node);
  }
  for (const NodeId node : members) StartNode(desk, node);
  Insist(desk, "see the loss of two disks in `health`", [&] {
    const OperatorDesk::Outcome health = RunHealth(desk);
    const bool is_seen = health.code == 2 && health.output.find("not served") != std::string::npos;
    return is_seen || !keys.complete() ? absl::OkStatus() : absl::UnknownError(Describe(health));
  });
  if (keys.complete()) {
    Insist(desk, "recover one lost key", [&] {
      return StatusOf(desk.Run({{"recover-keys", WorkPath(kConfigFile), keys.NameOf(0), "--yes"},
                                ToolFilesOf(cluster, survivor).files}));
    });
  }
  const bool is_done = Insist(desk, "recover the lost keys", [&] {
    const OperatorDesk::Outcome outcome = desk.Run(
        {{"recover-keys", WorkPath(kConfigFile), "--yes"}, ToolFilesOf(cluster, survivor).files});
    if (keys.complete() && outcome.output.find(" " + keys.NameOf(0) + " ") != std::string::npos)
      cluster.judge().Fail(kCommandsDoWhatTheySayName, "`recover-keys` has not recovered its key");
    if (outcome.code == 1 && RunHealth(desk).code == 0)
      cluster.judge().Fail(kCommandsSucceedName, "`recover-keys` gives up in a healthy cluster");
    return StatusOf(outcome);
  });
  if (is_done) keys.Verify(desk, kCommandsDoWhatTheySayName, "after `recover-keys`");
}

void RecoverNewCluster(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  RandomStream random = desk.Draw("operator's recovery");
  std::vector<NodeId> members = RotatedMembers(desk);
  std::vector<NodeId> sources = MajorityAmong(cluster, members);
  const bool has_majority = HasZones(cluster.world()) || random.Below(3) != 2;
  if (!has_majority) sources.resize(1);
  const PlannedOperation planned(cluster);
  if (has_majority) JoinUnusedNode(desk);
  // A single source misses these writes, and may then copy their elements without their entries.
  auto away =
      has_majority || members.size() < 3 ? std::nullopt : StopIfServing(desk, sources.front());
  KeySpace::AddUnusualKeys(desk);
  if (away.has_value()) {
    EnableNode(desk, away->first, std::move(away->second));
    if (!InsistOnHealth(desk)) return;
  }
  const KeySpace all_keys = KeySpace::Read(desk, "before `recover`");
  MaybeStopOneOf(desk, sources);
  const KeyBatch keys = KeyBatch::Write(desk, 28);
  // The directories of nodes without slots add nothing, and must do no harm.
  for (const NodeId node : AnsweringNodes(cluster)) {
    if (!cluster.status().IsSettledMember(node)) sources.push_back(node);
  }
  cluster.status().Disturb();
  desk.Act([&] {
    for (const NodeId node : cluster.nodes()) {
      DisableNode(cluster, node);
      cluster.Crash(node);
    }
  });

  const bool may_be_incomplete = !has_majority || MakeUpForDamage(cluster, sources);
  if (has_majority)
    JudgeExport(cluster, RunWithIoErrors(desk, WithFolders(cluster, {"export"}, sources)), keys,
                /*is_healthy=*/true);

  members.resize(members.size() >= 5 ? 5 : members.size() >= 3 ? 3 : 1);
  std::ranges::sort(members);
  NodeFile file;
  file.cluster = "recovered";
  std::vector<std::string> ids;
  for (const NodeId node : members) {
    file.nodes.push_back({node, cluster.HostOf(node), ""});
    ids.push_back(ToString(node));
  }
  OperatorDesk::Invocation recover =
      WithFolders(cluster,
                  {"recover", "--nodes", absl::StrJoin(ids, ","), "--cluster", file.cluster, "--to",
                   WorkPath("new"), "--yes"},
                  sources);
  // A single source may also have lost the files of its engines.
  if (!has_majority && random.Below(4) != 0) std::erase_if(recover.files, IsFileOfEngine);
  const OperatorDesk::Outcome outcome = RunWithIoErrors(desk, recover);
  // The exit code 1 says that a directory is damaged or lacks the newest elements of an object.
  if (outcome.code != 0 && !(outcome.code == 1 && may_be_incomplete))
    return cluster.judge().Fail(kCommandsSucceedName, "`recover` ends with " + Describe(outcome));
  const FileTree interrupted = RunWithFault(desk, recover, outcome).files;

  for (const NodeId node : cluster.nodes())
    cluster.status().SetSettled(node, std::ranges::count(members, node) > 0);
  for (const NodeId node : members) {
    Computer& computer = cluster.computer(node);
    file.self = node;
    cluster.replicas().SetRole(node, NodeReplicas::Role::kStranger);
    computer.RemoveTree(kDataDirectory);
    computer.WriteTree(kDataDirectory, RecoveredFolder(cluster, node, outcome.files, interrupted));
    computer.WriteTree(kConfigDirectory, {{kConfigFile, cluster.TextOf(file)}});
    cluster.InstallNode(node);
    StartNode(desk, node);
  }
  if (!InsistOnHealth(desk)) return;
  // A minority may lack writes, but each key has to be consistent in itself.
  if (!has_majority) return static_cast<void>(KeySpace::Read(desk, "after `recover`"));
  keys.Verify(desk, kCopiesAreCompleteName, "after `recover` from a majority");
  all_keys.Verify(desk, "after `recover` from a majority", keys.prefix());
}

}  // namespace paxosstore::sim
