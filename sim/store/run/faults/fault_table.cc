// CONTRIBUTING.md shows how to add a fault to these tables.
#include "sim/store/run/faults/fault_table.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "sim/store/run/faults/fault_targets.h"
#include "sim/store/run/faults/store_planner.h"
#include "sim/store/shards/disk_verbs.h"

namespace paxosstore::sim {
namespace {

// --- The handlers of kinds ---

void BeginProcedure(NodeTargets& targets, const Fault& fault) { targets.procedures.Begin(fault); }

void BeginMistake(NodeTargets& targets, const Fault& fault) { targets.mistakes.Begin(fault); }

void OrderMove(ShardTargets& targets, const Fault& fault) {
  targets.changes.Move(fault.amount, fault.node, targets.injector.NodesOf(fault), fault.lasts);
}

void OrderStep(ShardTargets& targets, const Fault& fault) {
  targets.changes.AskFor(StepOf(fault), fault.amount, fault.node, fault.lasts);
}

void RotDetectably(ShardTargets& targets, const Fault& fault) {
  const auto bits = static_cast<uint32_t>(fault.amount);
  if (targets.world.options().store.repair) RotBesideLog(targets.world, fault.node, bits);
  RotDisk(targets.world, fault.node, bits);
}

// Returns false if the fault has to be skipped, because the cluster could not repair it.
bool MayDamage(NodeTargets& targets, const Fault& fault) {
  NodeCluster& cluster = targets.desk.cluster();
  const bool is_claimed = cluster.damage().Claim(fault.node);
  targets.damage_by_node[fault.node] |= is_claimed;
  if (!is_claimed) {
    cluster.Remark(fault.node, "is spared, because the cluster cannot do without its data now");
    return false;
  }
  cluster.status().DisturbByFault();
  return true;
}

template <void (NodeDamage::*kApply)(const Fault&)>
void Damage(NodeTargets& targets, const Fault& fault) {
  if (MayDamage(targets, fault)) (targets.desk.cluster().damage().*kApply)(fault);
}

// A node discards what it cannot read, so bad reads count as damage.
void SetBadReads(NodeTargets& targets, const Fault& fault) {
  const auto set = fault.kind == faults::kMisreads ? SetMisreads : SetReadErrors;
  if (fault.amount == 0 || MayDamage(targets, fault))
    set(targets.simulation, fault.node, fault.amount);
}

void ArmStrayWrites(NodeTargets& targets, const Fault& fault) {
  const auto arm = fault.kind == faults::kLostWrite ? LoseNextWrites : MisdirectNextWrites;
  if (MayDamage(targets, fault)) arm(targets.simulation, fault.node, fault.amount);
}

constexpr FaultKind kIoError("input/output error");

void ArmIoError(FaultTargets& targets, const Fault& fault) {
  // Failed reads count as damage, and have a family of their own.
  constexpr IoCall kCalls[] = {
      IoCall::kOpen,   IoCall::kWrite,   IoCall::kStat,  IoCall::kTruncate,      IoCall::kRename,
      IoCall::kRemove, IoCall::kList,    IoCall::kSync,  IoCall::kSyncDirectory, IoCall::kListen,
      IoCall::kAccept, IoCall::kConnect, IoCall::kLookUp};
  RandomStream random(SubSeed(fault.amount, "call", 0), nullptr);
  const IoCall call = kCalls[random.Below(std::size(kCalls))];
  const uint64_t ordinal = 1 + random.Below(uint64_t{1} << random.Below(6));
  targets.simulation.Remark(fault.node, "will fail at " + std::string(ToString(call)) + " number " +
                                            std::to_string(ordinal) + " from now");
  targets.simulation.io_errors(fault.node).Arm(call, ordinal);
}

void SlowProcessorDown(FaultTargets& targets, const Fault& fault) {
  targets.simulation.SetSlowness(fault.node, static_cast<uint32_t>(fault.amount));
}

// --- The kinds, in the order in which reports list them ---

namespace kind_table {
using namespace faults;
using enum FaultArgument;

constexpr FaultKindRow kRows[] = {
    {"crash", kCrash, kNode, "The node loses power."},
    {"crash_after_send", kCrashAfterSend, kNode, "The node loses power after its next message."},
    {"crash_after_sync", kCrashAfterSync, kNode, "The node loses power after its next sync."},
    {"kill_process", kKillProcess, kNode, "The process dies; the page cache survives."},
    {.field = "stop_process",
     .kind = kStopProcess,
     .argument = kNode,
     .help = "The node drains and exits, as after SIGTERM.",
     .shards = [](ShardTargets& t, const Fault& f) { t.stops.Stop(f.node); },
     .nodes = BeginProcedure},
    {.field = "start",
     .kind = kRestart,
     .argument = kNode,
     .help = "The node starts, as soon as its process has exited.",
     .shards = [](ShardTargets& t, const Fault& f) { t.stops.Start(f.node); }},
    {"pause", kPause, kNode, "The node's process stops running."},
    {"resume", kResume, kNode, "The paused process continues."},
    {"partition", kPartition, kNodes, "These nodes and the others lose contact."},
    {"block_one_way", kBlockOneWay, kNodes, "These nodes cannot send to the others."},
    {"isolate", kIsolate, kNode, "The node is cut off from all other nodes."},
    {"unblock", kUnblock, kNothing, "All blocked links are opened."},
    {"links", kLinks, kNetwork, "All links get these settings."},
    {"clock_drift", kDrift, kPartsPerMillion, "The node's clock drifts."},
    {"clock_jump", kJumpWall, kMillis, "The node's wall clock jumps."},
    {"stall_disk", kStallDisk, kLength, "No sync completes for this long."},
    {"slow_disk", kSlowDisk, kDiskSpeed,
     "A sync writes at this rate, and then takes `least` plus up to `length`. With only `node`, "
     "the disk returns to normal."},
    {"sync_error", kSyncError, kNode, "The node's next sync fails."},
    {"io_error", kIoError, kCount,
     "One later call for a file or a socket fails. `count` is the seed that selects it.",
     ArmIoError},
    {"crash_before_sync", kCrashBeforeSync, kNode,
     "The node loses power when it has requested its next sync."},
    {"crash_during_start", kCrashDuringStart, kLength,
     "The node loses power this long into its next start."},
    {"crash_zone", kCrashZone, kNodes, "These nodes lose power together."},
    {"ring", kRing, kNumber, "Each node reaches only its neighbours in the ring of this number."},
    {"cut_link", kCutLink, kLink, "The link is blocked in both directions."},
    {"restore_link", kRestoreLink, kLink, "The link is opened again."},
    {"slow_link", kSlowLink, kLink, "The link's latency grows by `length`."},
    {"bandwidth", kBandwidth, kCount,
     "The node's links carry this many bytes a second; 0 removes the limit."},
    {"corrupt_frames", kCorruptFrames, kNumber, "This many of 1,000 frames arrive damaged."},
    {"reset_connections", kResetConnections, kNode, "The node's connections are reset."},
    {"block_link", kBlockLink, kLink, "The link is blocked in this direction."},
    {"bad_link", kBadLink, kLink, "This direction gets the settings in `network`."},
    {.field = "read_errors",
     .kind = kReadErrors,
     .argument = kCount,
     .help = "This percentage of the node's reads fails.",
     .nodes = SetBadReads},
    {.field = "misreads",
     .kind = kMisreads,
     .argument = kCount,
     .help = "This percentage of reads returns the bytes of another place.",
     .nodes = SetBadReads},
    {"full_disk", kFullDisk, kNode, "No file of the node can be created or grow."},
    {"free_disk", kFreeDisk, kNode, "The full disk has free space again."},
    {.field = "bit_rot",
     .kind = kBitRot,
     .argument = kCount,
     .help = "This many bits flip in one commit group, and with `repair` also in another file.",
     .shards = RotDetectably,
     .nodes = Damage<&NodeDamage::Rot>},
    {.field = "lost_write",
     .kind = kLostWrite,
     .argument = kCount,
     .help = "This many writes are lost, if later writes reveal that.",
     .nodes = ArmStrayWrites},
    {.field = "misdirected_write",
     .kind = kMisdirectedWrite,
     .argument = kCount,
     .help = "This many writes land in a wrong place.",
     .nodes = ArmStrayWrites},
    {.field = "lost_tail",
     .kind = kLostTail,
     .argument = kCount,
     .help = "This many writes are lost, even at the end of the log.",
     .only = Level::kShards},
    {.field = "lying_sync",
     .kind = kLyingSync,
     .argument = kCount,
     .help = "This many syncs report success and do nothing.",
     .only = Level::kShards},
    {"snapshot_disk", kSnapshotDisk, kNode, "A copy of the node's disk is saved."},
    {.field = "roll_back_disk",
     .kind = kRollBackDisk,
     .argument = kNode,
     .help = "The node stops, and its disk reverts to the copy.",
     .nodes = Damage<&NodeDamage::RollBack>},
    {.field = "wipe_disk",
     .kind = kWipeDisk,
     .argument = kNode,
     .help = "The node stops, and its disk is emptied.",
     .nodes = BeginMistake},
    {.field = "lose_file",
     .kind = kLoseFile,
     .argument = kCount,
     .help = "The node stops, and the file that `count` selects is deleted.",
     .nodes = Damage<&NodeDamage::LoseFile>},
    {.field = "old_file",
     .kind = kOldFile,
     .argument = kCount,
     .help = "The node stops, and the file that `count` selects reverts to the copy.",
     .nodes = Damage<&NodeDamage::LoseFile>},
    {.field = "replace_machine",
     .kind = kReplaceMachine,
     .argument = kNode,
     .help = "A machine with an empty disk replaces the node.",
     .shards = [](ShardTargets& t, const Fault& f) { ReplaceMachine(t.world, f.node); },
     .nodes = BeginProcedure},
    {.field = "return_old_machine",
     .kind = kReturnOldMachine,
     .argument = kNode,
     .help = "The node stops, and the replaced machine takes its place again.",
     .shards = [](ShardTargets& t, const Fault& f) { ReturnOldMachine(t.world, f.node); },
     .only = Level::kShards},
    {.field = "exchange_build",
     .kind = kExchangeBuild,
     .argument = kNode,
     .help = "The node restarts from its other build (`paxsim run --guest`).",
     .shards = [](ShardTargets& t, const Fault& f) { t.world.ExchangeBuild(f.node); },
     .only = Level::kShards},
    {.field = "add_member",
     .kind = kAddMember,
     .argument = kNode,
     .help = "An operator adds the node to the cluster.",
     .shards = [](ShardTargets& t, const Fault& f) { t.changes.Add(f.node, f.lasts); },
     .nodes = BeginProcedure},
    {.field = "remove_member",
     .kind = kRemoveMember,
     .argument = kNode,
     .help = "An operator removes the node from the cluster.",
     .shards = [](ShardTargets& t, const Fault& f) { t.changes.Remove(f.node, f.lasts); },
     .nodes = BeginProcedure},
    {.field = "move_slots",
     .kind = kMoveSlots,
     .argument = kChange,
     .help = "The slots of part `count`, or else all slots, move to the node and to the nodes in "
             "`with`.",
     .shards = OrderMove,
     .nodes = BeginProcedure},
    {.field = "ask_change",
     .kind = kAskChange,
     .argument = kChange,
     .help = "An operator requests one `step` (add, release or remove), legal or not.",
     .shards = OrderStep,
     .only = Level::kShards},
    {.field = "procedure",
     .kind = kProcedure,
     .argument = kAction,
     .help = "The operator follows this procedure.",
     .nodes = BeginProcedure,
     .only = Level::kNodes},
    {.field = "mistake",
     .kind = kMistake,
     .argument = kAction,
     .help = "The operator makes this mistake, and corrects it later.",
     .nodes = BeginMistake,
     .only = Level::kNodes},
    {"slow_processor", kSlowProcessor, kCount,
     "The node's work takes `count` times as long as on a core of 2 GHz; with 0 it takes no time.",
     SlowProcessorDown},
    {"cut_clients", kCutClients, kCount,
     "The first `count` clients cannot reach the node. With whole nodes only new requests are "
     "lost."},
};
}  // namespace kind_table

// --- The plans of families. Each function appends the events of one fault. ---

void PlanNamedAction(FamilyPlanner& family, const Spell& spell, FaultKind kind,
                     std::span<const std::string_view> names) {
  constexpr uint64_t kVariants = 1'000'000;
  Fault fault{.at = spell.begin, .kind = kind, .node = family.DrawNode()};
  fault.amount = static_cast<int64_t>(family.random.Below(kVariants));
  fault.detail = names[family.random.Below(names.size())];
  family.plan.push_back(std::move(fault));
}

void PlanIoError(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawNode();
  family.plan.push_back({.at = spell.begin,
                         .kind = kIoError,
                         .node = node,
                         .amount = static_cast<int64_t>(family.random.Below(1'000'000))});
  // A node makes many of its calls only while it starts.
  if (family.random.Below(3) != 0) return;
  family.plan.push_back(
      {.at = spell.begin, .kind = faults::kKillProcess, .node = node, .lasts = Milliseconds(1)});
}

void PlanSlowProcessor(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawNode();
  const int64_t factor = int64_t{1} << family.random.Below(7);
  family.plan.push_back(
      {.at = spell.begin, .kind = faults::kSlowProcessor, .node = node, .amount = factor});
  family.plan.push_back({.at = spell.end, .kind = faults::kSlowProcessor, .node = node});
}

void PlanDoubleLoss(FamilyPlanner& family, const Spell& spell) {
  constexpr Milestone kRecoverySteps[] = {milestones::kAsksToRejoin, milestones::kAsksForList,
                                          milestones::kAsksForElements, milestones::kStoresChosen,
                                          milestones::kStoresAccept};
  const auto draw_loss = [&](const FaultRate& among) {
    const Fault loss{
        .at = spell.end,
        .kind = family.random.Below(3) == 0 ? faults::kRollBackDisk : faults::kWipeDisk,
        .node = DrawDamaged(among, family.frame, family.random),
        .lasts = Milliseconds(1 << family.random.Below(8))};
    if (loss.kind == faults::kRollBackDisk)
      family.plan.push_back({.at = spell.begin, .kind = faults::kSnapshotDisk, .node = loss.node});
    return loss;
  };
  const Fault first = draw_loss(family.rate);
  const uint32_t victims = family.rate.nodes != 0 ? family.rate.nodes : family.frame.damage_nodes;
  FaultRate others = family.rate;
  others.nodes = victims & ~(1u << (first.node.value() - 1));
  if (others.nodes == 0) others.nodes = victims;
  Fault second = draw_loss(others);
  if (family.random.Below(4) != 0) {
    second.when = {.milestone = kRecoverySteps[family.random.Below(std::size(kRecoverySteps))],
                   .node = first.node,
                   .times = 1u << family.random.Below(4)};
  }
  family.plan.insert(family.plan.end(), {first, second});
}

void PlanReplacement(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawDamaged();
  for (const auto& [when, kind] : {std::pair(spell.begin, faults::kReplaceMachine),
                                   std::pair(spell.end, faults::kReturnOldMachine)}) {
    family.plan.push_back({.at = when, .kind = kind, .node = node});
    family.plan.push_back({.at = when + Milliseconds(1), .kind = faults::kRestart, .node = node});
  }
}

// --- The families. One that damages disks must precede aimed_faults, which looks for damage. ---

std::vector<FaultFamilyRow> MakeFamilyRows() {
  using enum FaultEffect;
  return {
      {.field = "crashes",
       .plan = Crashes().plan,
       .weight = 5,
       .help =
           "A node loses power, at any moment or right after a message or a sync, and restarts.",
       .settings = {{"all_nodes", &FaultSpec::crash_all_nodes, "10% hit all nodes at once"},
                    {"during_start", &FaultSpec::crash_during_start, "25% recur during recovery"},
                    {"keeps_cache", &FaultSpec::crash_keeps_cache, "20% end only the process"},
                    {"before_sync", &FaultSpec::crash_before_sync,
                     "25% of the rest precede a sync"}}},
      {.field = "pauses",
       .plan = Pauses().plan,
       .weight = 2,
       .help = "A node stops running and does not know it."},
      {.field = "partitions",
       .plan = Partitions().plan,
       .weight = 4,
       .help = "The network splits in two, in one direction or both, or one node is isolated."},
      {.field = "bad_links",
       .plan = BadLinks().plan,
       .weight = 3,
       .help = "All links lose, repeat, delay and reorder messages.",
       .settings = {{"loss_max", &FaultSpec::loss_max, "20%"},
                    {"duplicate_max", &FaultSpec::duplicate_max, "20%"},
                    {"reorder_max", &FaultSpec::reorder_max, "50%"},
                    {"latency_max", &FaultSpec::latency_max, "50ms"}}},
      {.field = "clocks",
       .plan = ClockErrors().plan,
       .weight = 2,
       .help = "A node's clock gets a new drift and jumps. All clocks do so at the start.",
       .settings = {{"drift_max", &FaultSpec::drift_max_ppm, "10% (at most 50%)", 500'000},
                    {"jump_max", &FaultSpec::jump_max, "1h"}}},
      {.field = "disk_stalls",
       .plan = DiskStalls().plan,
       .weight = 2,
       .help = "No sync of a node completes."},
      {.field = "slow_disks",
       .plan = SlowDisks().plan,
       .weight = 2,
       .help = "A node's syncs take longer. Some disks write only 1 to 16 MiB a second.",
       .settings = {{"sync_max", &FaultSpec::slow_sync_max, "100ms"}}},
      {.field = "sync_errors",
       .plan = SyncErrors().plan,
       .weight = 2,
       .help = "One sync fails and loses part of its data, and the process restarts."},
      {.field = "io_errors",
       .plan = EachSpell(PlanIoError),
       .weight = 2,
       .help = "One call fails, such as an open, a rename or an accept; often during a start."},
      {.field = "zone_outages",
       .plan = ZoneOutages().plan,
       .weight = 1,
       .help = "A zone loses power; without zones, a minority does."},
      {.field = "rings",
       .plan = Rings().plan,
       .weight = 1,
       .help = "Each node reaches only two neighbours. Of three nodes, two lose contact."},
      {.field = "flapping",
       .plan = Flapping().plan,
       .weight = 1,
       .help = "One link goes up and down.",
       .settings = {{"flap_max", &FaultSpec::flap_max, "60ms up or down"}}},
      {.field = "slow_links",
       .plan = SlowLinks().plan,
       .weight = 2,
       .help = "One link has a higher latency.",
       .settings = {{"latency_max", &FaultSpec::slow_link_max, "400ms"}}},
      {.field = "bandwidth",
       .plan = LowBandwidth().plan,
       .weight = 1,
       .help = "A node's links carry few bytes a second. A queue of more than 500ms drops frames.",
       .settings = {{"bytes_per_second_min", &FaultSpec::bandwidth_min,
                     "20000, up to 32 times that", 1'000'000'000}}},
      {.field = "corruption",
       .plan = Corruption().plan,
       .weight = 1,
       .help = "Frames arrive damaged, so the receiver resets the connection.",
       .settings = {{"frames_max", &FaultSpec::corrupt_max, "5%"}}},
      {.field = "connection_resets",
       .plan = ConnectionResets().plan,
       .weight = 2,
       .help = "The frames in transit from and to a node are lost."},
      {.field = "read_errors",
       .plan = ReadErrors().plan,
       .weight = 1,
       .help = "Some reads of a node fail.",
       .settings = {{"percent_max", &FaultSpec::read_error_percent_max, "40", 100}}},
      {.field = "misreads",
       .plan = Misreads().plan,
       .weight = 1,
       .help = "Some reads of a node return the bytes of another place.",
       .settings = {{"percent_max", &FaultSpec::misread_percent_max, "10", 100}}},
      {.field = "full_disks",
       .plan = FullDisks().plan,
       .weight = 2,
       .help = "No file of one node can be created or grow."},
      {.field = "bit_rot",
       .plan = BitRot().plan,
       .weight = 2,
       .help = "Up to three bits flip in a commit group that later groups attest.",
       .effect = kDamage},
      {.field = "lost_writes",
       .plan = LostWrites().plan,
       .weight = 1,
       .help = "A disk drops a confirmed write. If no later write attests it, it happens late.",
       .effect = kDamage},
      {.field = "misdirected_writes",
       .plan = MisdirectedWrites().plan,
       .weight = 1,
       .help = "A write lands on attested data, and its own place stays unchanged.",
       .effect = kDamage},
      {.field = "lost_tails",
       .plan = LostTails().plan,
       .weight = 1,
       .help = "A disk drops a confirmed write, even the last one of the log.",
       .effect = kLyingDisk,
       .only = Level::kShards},
      {.field = "lying_syncs",
       .plan = LyingSyncs().plan,
       .weight = 1,
       .help = "Syncs report success and do nothing, so the next power cut loses their data.",
       .effect = kLyingDisk,
       .only = Level::kShards},
      {.field = "rollbacks",
       .plan = Rollbacks().plan,
       .weight = 2,
       .help = "A node restarts with its disk as it was at the start of the fault.",
       .effect = kLostDisk},
      {.field = "wipes",
       .plan = Wipes().plan,
       .weight = 3,
       .help = "A node restarts with an empty disk.",
       .effect = kLostDisk},
      {.field = "lost_files",
       .plan = LostFiles().plan,
       .weight = 2,
       .help = "A node restarts without one file, or with that file as it was at the start of the "
               "fault.",
       .effect = kDamage},
      {.field = "member_changes",
       .plan = PlanMemberChanges,
       .weight = kNearlyAlways,
       .help = "An operator adds or removes a node. With zones it mostly moves slots.",
       .effect = kMemberChange},
      {.field = "competing_changes",
       .plan = PlanCompetingChanges,
       .weight = 3,
       .help = "Two operators begin changes at once, and give up at the end of the length.",
       .effect = kMemberChange},
      {.field = "arbitrary_changes",
       .plan = PlanArbitraryChanges,
       .weight = 3,
       .help = "An operator requests single steps of changes. The store must refuse illegal ones.",
       .effect = kMemberChange,
       .only = Level::kShards},
      {.field = "double_losses",
       .plan = EachSpell(PlanDoubleLoss),
       .weight = 2,
       .help = "A second disk is wiped or rolled back while the first node recovers. If only one "
               "node may be damaged, it loses its disk twice.",
       .effect = kLostDisk},
      {.field = "replacements",
       .plan = EachSpell(PlanReplacement),
       .weight = 1,
       .help = "An empty machine replaces a node. At the level of shards, the old one returns at "
               "the end of the length.",
       .effect = kLostDisk},
      {.field = "one_way_links",
       .plan = OneWayLinks().plan,
       .weight = 3,
       .help = "One direction of a link is blocked, loses up to 90% of its messages, or is slow.",
       .stream = "one-way links"},
      {.field = "aimed_faults",
       .plan = PlanAimedFaults,
       .weight = 5,
       .help = "A crash, a pause, a lost link or a disk fault waits for a random milestone."},
      {.field = "crash_loops",
       .plan = CrashLoops(CommonMilestones()).plan,
       .weight = 2,
       .help = "A node crashes at the same point after each of two to five starts."},
      {.field = "slow_threads",
       .plan = SlowThreads().plan,
       .weight = 1,
       .help = "A node pauses for up to 32ms after each disk read, or after each message."},
      {.field = "slow_processors",
       .plan = EachSpell(PlanSlowProcessor),
       .weight = 2,
       .help = "A node's work takes time: 1 to 64 times as long as on a core of 2 GHz."},
      {.field = "planned_stops",
       .plan = EachSpell(PlanStartAndEnd, faults::kStopProcess, faults::kRestart),
       .weight = 3,
       .help = "A node drains and exits, as after SIGTERM, and starts again."},
      {.field = "procedures",
       .plan = EachSpell(PlanNamedAction, faults::kProcedure, GeneralProcedureNames()),
       .weight = kNotByWeight,
       .help = "The operator follows a random procedure of OPERATIONS.md.",
       .only = Level::kNodes},
      {.field = "mistakes",
       .plan = EachSpell(PlanNamedAction, faults::kMistake, GeneralMistakeNames()),
       .weight = kNotByWeight,
       .help = "The operator makes a random mistake, and corrects it later.",
       .only = Level::kNodes},
  };
}

}  // namespace

std::span<const FaultKindRow> FaultKindRows() { return kind_table::kRows; }

std::span<const FaultFamilyRow> FaultFamilyRows() {
  static const auto& rows = *new auto(MakeFamilyRows());
  return rows;
}

const FaultKindRow& RowOfKind(FaultKind kind) {
  const auto row = std::ranges::find(FaultKindRows(), kind, &FaultKindRow::kind);
  CHECK_MSG(row != FaultKindRows().end(), "add a row for the fault " + std::string(kind.name()));
  return *row;
}

const FaultFamilyRow& RowOfFamily(std::string_view field) {
  const auto row = std::ranges::find(FaultFamilyRows(), field, &FaultFamilyRow::field);
  CHECK_MSG(row != FaultFamilyRows().end(), "there is no fault family " + std::string(field));
  return *row;
}

std::vector<FaultKind> StoreFaultKinds() {
  std::vector<FaultKind> kinds;
  for (const FaultKindRow& row : FaultKindRows()) {
    if (row.kind != faults::kCutClients) kinds.push_back(row.kind);
  }
  return kinds;
}

FaultRate& FaultSpec::operator[](std::string_view family) {
  return rates_[RowOfFamily(family).field];
}

const FaultRate& FaultSpec::operator[](std::string_view family) const {
  static constexpr FaultRate kOff{};
  const auto found = rates_.find(RowOfFamily(family).field);
  return found == rates_.end() ? kOff : found->second;
}

}  // namespace paxosstore::sim
