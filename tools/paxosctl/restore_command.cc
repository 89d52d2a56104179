// paxosctl restore: loads a backup into a running cluster.
#include <cstdio>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"
#include "core/model/object_dump.h"
#include "net/admin/backup_file.h"
#include "tools/paxosctl/backup_flags.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

using model::Reply;

constexpr char kRestoreFooter[] = R"(
  paxosctl restore 10.0.0.9:7001 monday.backup

The checksum of the whole file is verified before anything is written. Each key of the backup replaces the key of
that name; other keys stay. If a node fails, another one is asked, and no write takes effect twice. If the command
is interrupted, run it again. Keep clients away until it is done. A password is taken from REDISCLI_AUTH.

Exit codes: 0 done, 1 done, but the reported objects are missing from the backup, 2 failed.)";

// This many objects are written concurrently, so that they share syncs.
constexpr int kRestoreClients = 16;

struct BackupSummary {
  uint64_t objects = 0;
  uint64_t missing = 0;
  uint64_t checksum = 0;
};

absl::Status MalformedBatch(const BackupObject& object) {
  return absl::DataLossError("object " + Printable(object.name) + ": malformed commands");
}

absl::StatusOr<BackupSummary> VerifyBackup(const std::string& path) {
  ASSIGN_OR_RETURN(BackupReader reader, BackupReader::Open(path));
  for (BackupSummary summary;;) {
    ASSIGN_OR_RETURN(const std::optional<BackupObject> object, reader.Next());
    summary.checksum = reader.checksum();
    if (!object.has_value()) return summary;
    for (const std::string& batch : object->batches) {
      if (!model::DecodeBatch(batch).has_value()) return MalformedBatch(*object);
    }
    ++(object->missing ? summary.missing : summary.objects);
    if (object->missing)
      absl::FPrintF(stderr, "paxosctl: %s: is missing from the backup\n", Printable(object->name));
  }
}

// Writes `object` to the cluster. Each batch is one transaction with a request id, so the client
// can safely repeat it after a lost answer.
absl::Status RestoreObject(StoreClient& store, const BackupObject& object) {
  const auto failed = [&](const std::string& why) {
    return absl::AbortedError("object " + Printable(object.name) + ": " + why +
                              "; the restore is incomplete");
  };
  for (const std::string& batch : object.batches) {
    const auto commands = model::DecodeBatch(batch);
    if (!commands.has_value()) return MalformedBatch(object);
    const absl::StatusOr<Reply> reply = store.DoAll(*commands);
    if (!reply.ok()) return failed(std::string(reply.status().message()));
    if (reply->kind == Reply::Kind::kError) return failed(reply->text);
    for (const Reply& of_command : reply->items) {
      if (of_command.kind == Reply::Kind::kError) return failed(of_command.text);
    }
  }
  return absl::OkStatus();
}

// Restores all objects with concurrent clients, and returns the first error. After an error, the
// other clients stop when they have finished their current objects.
absl::Status RestoreAll(BackupReader& reader, const StoreClientOptions& options) {
  std::mutex mutex;  // guards `reader` and `status`
  absl::Status status;
  const auto work = [&] {
    StoreClient store(options);
    for (std::unique_lock lock(mutex); status.ok();) {
      const absl::StatusOr<std::optional<BackupObject>> object = reader.Next();
      status.Update(object.status());
      if (!object.ok() || !object->has_value()) return;
      lock.unlock();
      const absl::Status restored = RestoreObject(store, **object);
      lock.lock();
      status.Update(restored);
    }
  };
  std::vector<std::thread> clients;
  for (int i = 0; i < kRestoreClients; ++i) clients.emplace_back(work);
  for (std::thread& client : clients) client.join();
  return status;
}

absl::StatusOr<int> Restore(const BackupFlags& flags) {
  ASSIGN_OR_RETURN(const BackupSummary summary, VerifyBackup(flags.file));
  ASSIGN_OR_RETURN(const StoreClientOptions options, ClientOptionsFor(flags));
  ASSIGN_OR_RETURN(BackupReader reader, BackupReader::Open(flags.file));
  RETURN_IF_ERROR(RestoreAll(reader, options));
  if (reader.checksum() != summary.checksum)
    return absl::DataLossError(flags.file + ": has changed during the restore");
  absl::PrintF("%s: %u objects restored, checksum %016x\n", flags.file, summary.objects,
               summary.checksum);
  return summary.missing > 0 ? kDamaged : kSound;
}

}  // namespace

void AddRestore(const CliCommand& paxosctl) {
  const auto flags = std::make_shared<BackupFlags>();
  const CliCommand command = paxosctl.Add("restore", "Loads a backup into a running cluster");
  AddBackupFlags(command, flags.get());
  command.Footer(kRestoreFooter);
  command.Runs([flags] { return ExitCode(Restore(*flags)); });
}

}  // namespace paxosstore::admin
