#include "sim/store/nodes/operator/backups.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/threshold.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {
namespace {

constexpr char kBackupFile[] = "keys.backup";
constexpr uint32_t kFirstFormatWithBackups = 13;

// These are the first and the last key of one object. Every write gives them the same value.
constexpr char kFirstTwin[] = "op:{op:twins}a", kLastTwin[] = "op:{op:twins}z";

// Makes the object of the twin keys longer than a lowered page of a dump. Returns a thread that
// changes both keys for a while.
std::unique_ptr<Thread> KeepChangingTwins(OperatorDesk& desk) {
  const Endpoint node = desk.cluster().status().AddressOf(DrawMember(desk));
  std::vector<CommandWords> filling;
  for (int key = 0; key < 24; ++key)
    filling.push_back({"SET", kFirstTwin + std::to_string(key), std::string(120, 'v')});
  Ask(desk, node, filling);
  return desk.system().StartThread([&desk, node] {
    for (int writes = 0; writes < 40; ++writes) {
      const std::string value = std::to_string(writes);
      if (Ask(desk, node, {{"MSET", kFirstTwin, value, kLastTwin, value}}).empty()) return;
      desk.Sleep(Milliseconds(2));
    }
  });
}

void VerifyTwins(OperatorDesk& desk) {
  Insist(desk, "read a restored object", [&] {
    const std::vector<model::Reply> replies =
        Ask(desk, desk.cluster().status().AddressOf(DrawMember(desk)),
            {{"MGET", kFirstTwin, kLastTwin}});
    if (replies.empty() || replies[0].items.size() != 2)
      return absl::UnavailableError("MGET fails");
    desk.cluster().tally(kCopiesAreCompleteName).Judged();
    if (replies[0].items[0] != replies[0].items[1]) {
      desk.cluster().judge().Fail(
          kCopiesAreCompleteName,
          "a backup mixes two versions of an object: " + ToString(replies[0]));
    }
    return absl::OkStatus();
  });
}

// Requires `verify-backup` to accept `contents`, and to reject a damaged copy.
void CheckVerification(OperatorDesk& desk, const std::string& contents) {
  for (const bool is_damaged : {false, true}) {
    OperatorDesk::Invocation invocation{{"verify-backup", "-"}};
    invocation.input = is_damaged ? WithDamage(desk, contents) : contents;
    const OperatorDesk::Outcome outcome = desk.Run(invocation);
    desk.cluster().tally(kCommandsDoWhatTheySayName).Judged();
    if ((outcome.code == 0) == is_damaged) {
      desk.cluster().judge().Fail(kCommandsDoWhatTheySayName,
                                  "`verify-backup` misjudges a backup: " + Describe(outcome));
    }
  }
}

}  // namespace

std::optional<TakenBackup> TakeBackup(OperatorDesk& desk, bool is_quiet) {
  NodeCluster& cluster = desk.cluster();
  const auto is_old = [&](NodeId node) { return PlaysOldVersion(cluster, node); };
  if (cluster.world().old_data_format < kFirstFormatWithBackups &&
      std::ranges::any_of(cluster.nodes(), is_old))
    return std::nullopt;
  const Instant start = cluster.now();
  RandomStream random = desk.Draw("operator's backup");
  // A page of a backup has 256 objects of one shard.
  // With tiny queues or pages, writing and listing more keys than that would take minutes.
  const ShardOptions& shard = *cluster.world().shard;
  const bool has_room = std::min(shard.queue_total_max, shard.queue_per_object_max) >= 256 &&
                        !IS_LOWERED(kListingLooks) && !IS_LOWERED(kListedBytes) &&
                        !IS_LOWERED(kBackupPageObjects);
  const uint32_t count =
      random.Below(3) == 2 && has_room ? 300 * std::min(cluster.world().shards, 2u) : 28;
  TakenBackup backup{{}, KeyBatch::Write(desk, count)};
  if (is_quiet) {
    KeySpace::AddUnusualKeys(desk);
    backup.all_keys = KeySpace::Read(desk, "before `backup`");
  }
  bool wants_fault = random.Below(3) == 2;
  const bool uses_pipe = random.Below(4) == 3;
  const std::unique_ptr<Thread> writer =
      !is_quiet && IS_LOWERED(kDumpBytes) ? KeepChangingTwins(desk) : nullptr;
  bool lacks_object = false;
  const bool is_taken = Insist(desk, "take a backup", [&] {
    OperatorDesk::Invocation invocation{{"backup", DrawMemberAddress(desk),
                                         uses_pipe ? "-" : WorkPath(kBackupFile), "--timeout",
                                         "30"}};
    const bool has_fault = std::exchange(wants_fault, false);
    if (has_fault) invocation.fault_after = DrawFaultTime(desk);
    OperatorDesk::Outcome outcome =
        has_fault ? desk.Run(invocation) : RunWithIoErrors(desk, invocation);
    if (uses_pipe && outcome.code.value_or(2) != 2) outcome.files[kBackupFile] = outcome.output;
    const bool has_file = outcome.files.contains(kBackupFile);
    // Old versions have no snapshots, so an object that keeps changing may be reported as missing.
    lacks_object = cluster.judge()
                       .tally(kCopiesAreCompleteName)
                       .ExemptIf(has_file && outcome.code == 1 && !is_quiet &&
                                     IS_LOWERED(kDumpBytes) && cluster.world().old_data_format != 0,
                                 "a large object keeps changing during an upgrade");
    if (lacks_object) return absl::OkStatus();
    if (outcome.code.has_value() && has_file != (outcome.code == 0)) {
      cluster.judge().Fail(kCommandsDoWhatTheySayName, std::string("`backup` leaves ") +
                                                           (has_file ? "a" : "no") +
                                                           " file after " + Describe(outcome));
    }
    if (MustSucceed(cluster, !has_fault && backup.keys.complete() &&
                                 NothingHinders(cluster, start) &&
                                 cluster.status().QuietSince(start)) &&
        outcome.code != 0)
      cluster.judge().Fail(kCommandsSucceedName, "`backup` ends with " + Describe(outcome));
    // The file appears only when it is complete, so that of a killed command counts too.
    backup.contents = outcome.files[kBackupFile];
    return has_file ? absl::OkStatus() : StatusOf(outcome);
  });
  if (!is_taken || lacks_object) return std::nullopt;
  return backup;
}

void RestoreBackup(OperatorDesk& desk, const TakenBackup& backup) {
  NodeCluster& cluster = desk.cluster();
  const Instant start = cluster.now();
  if (backup.all_keys.has_value()) backup.all_keys->Destroy(desk);
  backup.keys.Destroy(desk);
  const auto restore = [&] {
    return OperatorDesk::Invocation{{"restore", DrawMemberAddress(desk), WorkPath(kBackupFile)},
                                    {{kBackupFile, backup.contents}}};
  };
  OperatorDesk::Invocation invalid = restore();
  for (int files = 0; files < 3; ++files) {
    invalid.files[kBackupFile] = WithDamage(desk, backup.contents);
    RequireRefusal(desk, invalid, "a damaged file");
  }
  invalid.arguments[0] = "backup";
  RequireRefusal(desk, invalid, "the name of an existing file");
  CheckVerification(desk, backup.contents);
  const auto succeeds_despite_fault = [&] {
    RandomStream random = desk.Draw("operator's restore");
    if (random.Below(2) == 0) return false;
    OperatorDesk::Invocation invocation = restore();
    if (random.Below(3) == 0) {
      invocation.io_error = {IoCall::kRead, 1 + random.Below(uint64_t{4} << random.Below(6))};
    } else {
      invocation.fault_after = DrawFaultTime(desk);
    }
    return desk.Run(invocation).code == 0;
  };
  const bool has_ended =
      succeeds_despite_fault() || Insist(desk, "restore a backup", [&] {
        OperatorDesk::Invocation invocation = restore();
        if (desk.Draw("operator's pipe").Below(4) == 3) {
          invocation.arguments.back() = "-";
          invocation.input = backup.contents;
        }
        const OperatorDesk::Outcome outcome = desk.Run(invocation);
        if (MustSucceed(cluster, NothingHinders(cluster, start)) && outcome.code != 0)
          cluster.judge().Fail(kCommandsSucceedName, "`restore` ends with " + Describe(outcome));
        return StatusOf(outcome);
      });
  if (!has_ended) return;
  const std::string occasion = "after `backup` and `restore`";
  backup.keys.Verify(desk, kCopiesAreCompleteName, occasion);
  if (IS_LOWERED(kDumpBytes)) VerifyTwins(desk);
  if (backup.all_keys.has_value()) backup.all_keys->Verify(desk, occasion);
}

}  // namespace paxosstore::sim
