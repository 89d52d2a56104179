#include "sim/store/nodes/operator/procedures.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/nodes/operator/application.h"
#include "sim/store/nodes/operator/backups.h"
#include "sim/store/nodes/operator/cluster_changes.h"
#include "sim/store/nodes/operator/damaged_exports.h"
#include "sim/store/nodes/operator/data_folders.h"
#include "sim/store/nodes/operator/full_disk.h"
#include "sim/store/nodes/operator/machine_setup.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/passwords.h"
#include "sim/store/nodes/operator/procedure_steps.h"
#include "sim/store/nodes/operator/readiness_probes.h"
#include "sim/store/nodes/operator/reports.h"
#include "sim/store/nodes/operator/restarts.h"
#include "sim/store/nodes/operator/tls_changes.h"
#include "sim/store/run/faults/store_faults.h"

namespace paxosstore::sim {
namespace {

using ChangeKind = ChangeRequest::Kind;

// The list begins with the procedures for TLS.
constexpr size_t kTlsProcedures = 2;
constexpr std::string_view kProcedureNames[] = {
    "enable-tls",      "rotate-ca",     "health",       "stop-any-node", "rolling-restart",
    "rolling-upgrade", "change-secret", "add",          "remove",        "replace",
    "move-slots",      "rebalance",     "backup",       "inspect",       "export",
    "metrics",         "recover",       "recover-keys", "stop-majority", "full-disk",
    "first-password",  "application"};

// These procedures would disturb the clients, or need a cluster without faults. So they wait for
// the end of the run, and then run in this order.
struct FinalProcedure {
  std::string_view name;
  void (*run)(OperatorDesk&);
};
constexpr FinalProcedure kFinalProcedures[] = {{"full-disk", FillAndFreeDisk},
                                               {"first-password", IntroducePassword},
                                               {"recover-keys", RecoverLostKeys},
                                               {"recover", RecoverNewCluster}};

// Half of the runs with procedures get one of these before kFinalProcedures.
constexpr FinalProcedure kFinalChecks[] = {{"application", RunApplication},
                                           {"damaged-exports", ExportDamagedFolders},
                                           {"reports", AuditReports}};

// Only the newest backups are restored, since each restore takes virtual time.
constexpr size_t kBackupsKept = 2;

void ReadMetrics(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  const Instant start = cluster.now();
  const NodeId node = DrawMember(desk);
  const std::string page =
      HttpGet(desk, {cluster.status().AddressOf(node).address, kMetricsPort}, "/metrics");
  const bool is_good =
      page.starts_with("HTTP/1.1 200") && page.find("paxosstore_quorum_reachable") != page.npos;
  if (MustSucceed(cluster, cluster.status().QuietSince(start)) && !is_good) {
    cluster.judge().Fail(kCommandsSucceedName, "the metrics port of node " + ToString(node) +
                                                   " answers '" + page.substr(0, page.find('\r')) +
                                                   "'");
  }
  RequireReadyIfQuiet(desk, node);
}

// Returns the first node from `node` on, in a circle, that is or is not a settled member, as
// `is_member` says. Returns `node` if there is none.
NodeId NextNodeFrom(NodeCluster& cluster, NodeId node, bool is_member) {
  const std::vector<NodeId>& nodes = cluster.nodes();
  for (size_t i = 0; i < nodes.size(); ++i) {
    const NodeId next = nodes[(node.value() - 1 + i) % nodes.size()];
    if (cluster.status().IsSettledMember(next) == is_member) return next;
  }
  return node;
}

// Returns one of the equal parts of the slots, or a single slot.
SlotSet SlotsChosenBy(const WorldOptions& world, uint32_t number) {
  return number % 4 == 0 ? *SlotSet::Parse(std::to_string(number / 4 % kSlots))
                         : SlotsOfMovable(world, number / 4);
}

// Runs the exclusive procedure `name`. `node` and `number` select among its variants.
void RunExclusive(OperatorDesk& desk, const std::string& name, NodeId node, uint32_t number) {
  NodeCluster& cluster = desk.cluster();
  const NodeId member = NextNodeFrom(cluster, node, true);
  if (name == "health") return CheckHealth(desk);
  if (name == "stop-any-node") return StopAnyNode(desk, member, Seconds(2));
  if (name == "stop-majority") return StopMajority(desk);
  if (name == "rolling-restart") return static_cast<void>(RestartAll(desk));
  if (name == "enable-tls") return EnablePeerTls(desk);
  if (name == "rotate-ca") return RotateAuthority(desk);
  if (name == "rolling-upgrade") return UpgradeAll(desk, member);
  if (name == "change-secret") return ChangeSecret(desk);
  if (name == "add")
    return ChangeCluster(desk, {ChangeKind::kAdd, {NextNodeFrom(cluster, node, false)}});
  if (name == "remove") return ChangeCluster(desk, {ChangeKind::kRemove, {member}});
  if (name == "replace") return ReplaceNodeMachine(desk, member);
  if (name == "move-slots") {
    return ChangeCluster(desk, {ChangeKind::kMoveSlots, ReceiversWith(cluster.world(), node),
                                SlotsChosenBy(cluster.world(), number)});
  }
  if (name == "rebalance") return RebalanceCluster(desk);
  if (name == "inspect") return InspectFolder(desk, member);
  if (name == "application") return RunApplication(desk);
  if (name == "export") return ExportFolders(desk);
  cluster.judge().Fail(kProceduresEndName, "there is no procedure '" + name + "'");
}

// Returns the request of a fault of the kind kAddMember, kRemoveMember or kMoveSlots.
ChangeRequest ChangeRequestOf(const NodeCluster& cluster, const Fault& fault) {
  if (fault.kind == faults::kAddMember) return {ChangeKind::kAdd, {fault.node}};
  if (fault.kind == faults::kRemoveMember) return {ChangeKind::kRemove, {fault.node}};
  const WorldOptions& world = cluster.world();
  std::set<NodeId> receivers = ReceiversWith(world, fault.node);
  const bool has_region = receivers.size() > 1;
  for (const NodeId node : cluster.nodes()) {
    if (!has_region && (fault.nodes >> (node.value() - 1) & 1) != 0) receivers.insert(node);
  }
  return {ChangeKind::kMoveSlots, receivers,
          fault.amount == kAllSlots ? SlotSet::All()
                                    : SlotsOfMovable(world, static_cast<uint32_t>(fault.amount))};
}

// Takes up to two faults from `rivals`, and runs their changes at once.
void RunRivals(OperatorDesk& desk, std::deque<Fault>& rivals) {
  desk.Sleep(Microseconds(1));  // The second fault of a pair is applied in the same instant.
  if (rivals.empty()) return;
  const ChangeRequest first = ChangeRequestOf(desk.cluster(), rivals.front());
  rivals.pop_front();
  if (rivals.empty()) return ChangeCluster(desk, first);
  const Fault second = rivals.front();
  rivals.pop_front();
  ChangeClusterTwiceAtOnce(desk, first, ChangeRequestOf(desk.cluster(), second), second.lasts);
}

// Runs `procedure`, and counts it as `name`. One that does not apply returns at once, and is not
// counted.
void RunCounted(OperatorDesk& desk, std::string_view name, absl::FunctionRef<void()> procedure) {
  const Instant start = desk.cluster().now();
  procedure();
  if (desk.cluster().now() > start)
    desk.cluster().status().CountCompleted("procedure: " + std::string(name));
}

}  // namespace

struct Procedures::FinalWork {
  std::vector<TakenBackup> backups;
  uint32_t unfinished = 0;  // the number of procedures in progress that are not exclusive
  bool has_begun = false;   // whether any procedure was requested
  std::set<std::string, std::less<>> requested;  // the names of the requested kFinalProcedures
};

std::span<const std::string_view> ProcedureNames() { return kProcedureNames; }

std::span<const std::string_view> GeneralProcedureNames() {
  return ProcedureNames().subspan(kTlsProcedures);
}

Procedures::Procedures(OperatorDesk* desk) : desk_(desk), final_(std::make_shared<FinalWork>()) {
  NodeCluster& cluster = desk->cluster();
  const uint32_t format = cluster.world().old_data_format;
  if (format != 0 && cluster.computer(NodeId(1)).starts() == 0)
    cluster.InstallNode(NodeId(1), {kPlayDataFormat, std::to_string(format)});
}

void Procedures::Begin(const Fault& fault) {
  final_->has_begun = true;
  if (fault.kind == faults::kProcedure) return BeginNamed(fault);
  const bool is_change =
      fault.kind != faults::kStopProcess && fault.kind != faults::kReplaceMachine;
  const bool competes = is_change && fault.lasts.ns > 0;
  if (competes) rivals_->push_back(fault);
  desk_->Begin(Describe(fault), /*exclusive=*/true,
               [&desk = *desk_, rivals = rivals_, fault, competes] {
                 RunCounted(desk, fault.kind.name(), [&] {
                   if (fault.kind == faults::kStopProcess) return RestartNode(desk, fault.node);
                   if (fault.kind == faults::kReplaceMachine)
                     return ReplaceNodeMachine(desk, fault.node);
                   if (competes) return RunRivals(desk, *rivals);
                   ChangeCluster(desk, ChangeRequestOf(desk.cluster(), fault));
                 });
               });
}

void Procedures::BeginNamed(const Fault& fault) {
  const std::string& name = fault.detail;
  if (std::ranges::count(kFinalProcedures, name, &FinalProcedure::name) > 0) {
    final_->requested.insert(name);
  } else if (name == "backup" || name == "metrics") {
    ++final_->unfinished;
    desk_->Begin(name, /*exclusive=*/false, [&desk = *desk_, work = final_, name] {
      if (name == "metrics") {
        ReadMetrics(desk);
      } else if (std::optional<TakenBackup> backup = TakeBackup(desk)) {
        if (work->backups.size() == kBackupsKept) work->backups.erase(work->backups.begin());
        work->backups.push_back(*std::move(backup));
      }
      desk.cluster().status().CountCompleted("procedure: " + name);
      --work->unfinished;
    });
  } else {
    desk_->Begin(name, /*exclusive=*/true, [&desk = *desk_, fault] {
      const NodeId node = fault.node == NodeId() ? NodeId(1) : fault.node;
      RunCounted(desk, fault.detail, [&] {
        RunExclusive(desk, fault.detail, node, static_cast<uint32_t>(fault.amount));
      });
    });
  }
}

void Procedures::RunFinal() {
  desk_->Begin("the final procedures", /*exclusive=*/true, [&desk = *desk_, work = final_] {
    desk.WaitUntil([&] { return work->unfinished == 0; }, paxsim::kForever);
    // Some runs also back up all that their clients and procedures have left. That backup is
    // restored first, because older ones bring deleted keys back.
    if (!work->backups.empty() ||
        (work->has_begun && desk.Draw("operator's last backup").Below(5) == 4)) {
      if (std::optional<TakenBackup> backup = TakeBackup(desk, /*is_quiet=*/true))
        work->backups.insert(work->backups.begin(), *std::move(backup));
    }
    for (const TakenBackup& backup : work->backups)
      RunCounted(desk, "restore", [&] { RestoreBackup(desk, backup); });
    const uint64_t check = desk.Draw("operator's final check").Below(2 * std::size(kFinalChecks));
    if (work->has_begun && check < std::size(kFinalChecks) && InsistOnHealth(desk))
      RunCounted(desk, kFinalChecks[check].name, [&] { kFinalChecks[check].run(desk); });
    for (const FinalProcedure& procedure : kFinalProcedures) {
      if (work->requested.contains(procedure.name) && InsistOnHealth(desk))
        RunCounted(desk, procedure.name, [&] { procedure.run(desk); });
    }
  });
}

}  // namespace paxosstore::sim
