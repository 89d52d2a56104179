// paxosctl backup: reads all objects of a running cluster through quorums, and writes them to a
// file.
#include <memory>
#include <string>
#include <utility>

#include "absl/strings/str_format.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/model/object_dump.h"
#include "net/admin/backup_file.h"
#include "tools/paxosctl/backup_flags.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

using model::Reply;

constexpr char kBackupFooter[] = R"(
  paxosctl backup 10.0.0.1:7001 monday.backup
  paxosctl restore 10.0.0.9:7001 monday.backup

The backup holds every write that was acknowledged before it began. All keys of one {tag} are read atomically;
different objects are read at different times. An object above 192 MiB that keeps changing is reported and left out.
If a node fails, another one is asked.
If the nodes have users, put an administrator's name into PAXOSCTL_USER and the password into REDISCLI_AUTH.

Exit codes: 0 done, 1 done, but the reported objects are missing, 2 failed, and no file was created.)";

// The maximum number of attempts to read a large object. An attempt fails if the object changes
// between two of its reads.
constexpr int kDumpTriesMax = 5;

// Sends `command` and returns the reply, which must be an array of at least two items.
absl::StatusOr<Reply> AskForArray(StoreClient& store, const StoreClient::Words& command) {
  ASSIGN_OR_RETURN(Reply reply, store.Do(command));
  if (reply.text.starts_with("NOPERM"))
    return absl::PermissionDeniedError(
        "NOPERM: a backup needs the role admin; name such a user in PAXOSCTL_USER");
  if (reply.items.size() < 2)
    return absl::FailedPreconditionError("unexpected reply from the node: " + ToString(reply));
  return reply;
}

// Moves the batches from a reply of model::DumpObject to `object`. Returns whether more follow.
bool TakeBatches(Reply& dump, BackupObject& object) {
  for (size_t i = 2; i < dump.items.size(); ++i)
    object.batches.push_back(std::move(dump.items[i].text));
  return dump.items.at(0).integer != 0;
}

absl::StatusOr<BackupObject> ReadLargeObject(StoreClient& store, const std::string& name) {
  BackupObject object{name, {}};
  for (int tries = 0; tries < kDumpTriesMax;) {
    uint64_t checksum = 0;
    for (const std::string& batch : object.batches)
      checksum = model::ExtendChecksum(checksum, batch);
    ASSIGN_OR_RETURN(Reply dump, AskForArray(store, {"CLUSTER", "DUMP", name,
                                                     std::to_string(object.batches.size())}));
    if (static_cast<uint64_t>(dump.items[1].integer) != checksum) {
      object.batches.clear();
      ++tries;
    } else if (!TakeBatches(dump, object)) {
      return object;
    }
  }
  object.missing = true;
  return object;
}

absl::StatusOr<int> Backup(System& system, const BackupFlags& flags) {
  ASSIGN_OR_RETURN(const StoreClientOptions options, ClientOptionsFor(system, flags));
  ASSIGN_OR_RETURN(const std::unique_ptr<BackupWriter> file,
                   BackupWriter::Create(system, flags.file));
  StoreClient store(system, options);
  int code = kSound;
  uint64_t objects = 0;
  std::string cursor = "0";
  do {
    ASSIGN_OR_RETURN(Reply page, AskForArray(store, {"CLUSTER", "BACKUP", cursor}));
    cursor = page.items[0].text;
    std::vector<Reply>& found = page.items[1].items;
    for (size_t i = 0; i + 1 < found.size(); i += 2) {
      BackupObject object{found[i].text, {}};
      if (TakeBatches(found[i + 1], object)) {
        ASSIGN_OR_RETURN(object, ReadLargeObject(store, found[i].text));
      }
      if (object.missing) {
        code = kDamaged;
        PrintError(
            system,
            "paxosctl: %s: is missing: it is too large for a single read, and kept changing\n",
            Printable(object.name));
      }
      DECISION(object.name, "backs up {} batches (missing: {})", object.batches.size(),
               object.missing);
      if (object.missing || !object.batches.empty()) RETURN_IF_ERROR(file->Add(object));
      if (!object.batches.empty()) ++objects;
    }
  } while (cursor != "0" && !PLANTED_BUG(kBackupReadsOnePage));
  DECISION(kWholeNode, "ends the backup with {} objects, at cursor {}", objects, cursor);
  ASSIGN_OR_RETURN(const uint64_t checksum, file->Finish());
  Print(system, "%s: %u objects, checksum %016x\n", flags.file, objects, checksum);
  return code;
}

}  // namespace

void AddBackup(System& system, const CliCommand& paxosctl) {
  const auto flags = std::make_shared<BackupFlags>();
  const CliCommand command =
      paxosctl.Add("backup", "Writes all keys of a running cluster to a file");
  AddBackupFlags(command, flags.get());
  command.Footer(kBackupFooter);
  command.Runs([&system, flags] { return ExitCode(system, Backup(system, *flags)); });
}

}  // namespace paxosstore::admin
