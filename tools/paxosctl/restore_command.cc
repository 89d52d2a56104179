// paxosctl restore loads a backup into a running cluster, and paxosctl verify-backup only reads it.
#include <memory>
#include <optional>
#include <ranges>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"
#include "core/cluster/declared_objects.h"
#include "core/model/limits.h"
#include "core/model/object_dump.h"
#include "net/admin/backup_file.h"
#include "net/admin/restorer.h"
#include "tools/paxosctl/backup_flags.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

constexpr char kRestoreFooter[] = R"(
  paxosctl restore 10.0.0.9:7001 monday.backup
  gpg --decrypt monday.gpg | paxosctl restore 10.0.0.9:7001 -

A file is verified before anything is written. A pipe is verified block by block, so damage ends the restore halfway.
Each key of the backup replaces the key of that name; other keys stay. If a node fails, another one is asked.
If the command is interrupted, run it again. Keep clients away until it is done.
If the nodes have users, put an administrator's name into PAXOSCTL_USER and the password into REDISCLI_AUTH.

Exit codes: 0 done, 1 done, but the reported objects are missing from the backup, 2 failed.)";

constexpr char kVerifyBackupFooter[] = R"(
  paxosctl verify-backup monday.backup

Verifies all checksums, and decodes all commands. It prints the same checksum as `backup` did.

Exit codes: 0 intact, 1 damaged, cut off or with missing objects, 2 unreadable or not a backup.)";

struct BackupSummary {
  uint64_t objects = 0;
  std::vector<std::string> missing;  // the objects that the backup could not read
  uint64_t checksum = 0;
  bool has_long_argument = false;  // whether some argument is longer than a client's may be
  std::set<uint32_t> databases;    // the databases other than 0 that have keys
};

absl::Status AddToSummary(const BackupPart& part, BackupSummary& summary) {
  if (part.kind == BackupPart::Kind::kMissing) {
    summary.missing.push_back(part.object);
    return absl::OkStatus();
  }
  const auto commands = model::DecodeBatch(part.batch);
  if (!commands.has_value())
    return absl::DataLossError("object " + Printable(part.object) + ": malformed commands");
  for (const std::string& word : *commands | std::views::join)
    summary.has_long_argument |= word.size() > model::kValueBytesMax;
  if (const uint32_t database = DatabaseOfObject(part.object)) summary.databases.insert(database);
  if (part.kind == BackupPart::Kind::kFirst) ++summary.objects;
  return absl::OkStatus();
}

// Returns the size of the backup, or 0 if it is a pipe.
absl::StatusOr<uint64_t> SizeOfBackup(System& system, const std::string& path) {
  if (path == kStandardStream) return uint64_t{0};
  ASSIGN_OR_RETURN(const auto info, system.files().Stat(path));
  return info.size;
}

// Reads and verifies the whole backup. Unless `restorer` is null, also writes it to the cluster.
absl::StatusOr<BackupSummary> ReadBackup(System& system, const std::string& path,
                                         Restorer* restorer) {
  ASSIGN_OR_RETURN(BackupReader reader, BackupReader::Open(system, path));
  ASSIGN_OR_RETURN(const uint64_t size, SizeOfBackup(system, path));
  ProgressLine progress(system.console(), system.clock());
  BackupSummary summary;
  for (;;) {
    ASSIGN_OR_RETURN(std::optional<BackupPart> part, reader.Next());
    if (!part.has_value()) break;
    RETURN_IF_ERROR(AddToSummary(*part, summary));
    if (restorer != nullptr) {
      RETURN_IF_ERROR(restorer->CheckCluster(summary.databases, summary.has_long_argument));
      RETURN_IF_ERROR(restorer->Add(*std::move(part)));
    }
    if (!progress.IsDue()) continue;
    std::optional<double> done;
    if (size > 0) done = static_cast<double>(reader.bytes_read()) / static_cast<double>(size);
    progress.Show(
        absl::StrFormat("%s: %u objects, %s", restorer != nullptr ? "restoring" : "verifying",
                        summary.objects, Size(reader.bytes_read())),
        done);
  }
  if (restorer != nullptr) RETURN_IF_ERROR(restorer->Flush());
  summary.checksum = reader.checksum();
  return summary;
}

// Prints the summary, and returns the exit code. `verb` says what was done with the objects.
int ReportBackup(System& system, const std::string& path, const BackupSummary& summary,
                 const char* verb) {
  for (const std::string& object : summary.missing)
    PrintError(system, "paxosctl: %s: is missing from the backup\n", Printable(object));
  Print(system, "%s: %u objects %s, checksum %016x\n", path, summary.objects, verb,
        summary.checksum);
  return summary.missing.empty() ? kSound : kDamaged;
}

int VerifyBackup(System& system, const std::string& path) {
  const absl::StatusOr<BackupSummary> summary = ReadBackup(system, path, nullptr);
  if (summary.ok()) return ReportBackup(system, path, *summary, "verified");
  const int code = ExitCode(system, summary.status());
  return absl::IsDataLoss(summary.status()) ? kDamaged : code;
}

absl::StatusOr<int> Restore(System& system, const BackupFlags& flags) {
  ASSIGN_OR_RETURN(const uint64_t size, SizeOfBackup(system, flags.file));
  const bool is_file = size > 0;  // A pipe can be read only once.
  BackupSummary verified;
  if (is_file) {
    ASSIGN_OR_RETURN(verified, ReadBackup(system, flags.file, nullptr));
  }
  ASSIGN_OR_RETURN(const StoreClientOptions options, ClientOptionsFor(system, flags));
  Restorer restorer(system, options);
  RETURN_IF_ERROR(restorer.CheckCluster(verified.databases, verified.has_long_argument));
  const absl::StatusOr<BackupSummary> restored = ReadBackup(system, flags.file, &restorer);
  if (!restored.ok())
    return absl::AbortedError(std::string(restored.status().message()) +
                              "; the restore is incomplete");
  if (is_file && restored->checksum != verified.checksum)
    return absl::DataLossError(flags.file + ": has changed during the restore");
  return ReportBackup(system, flags.file, *restored, "restored");
}

}  // namespace

void AddRestore(System& system, const CliCommand& paxosctl) {
  const auto flags = std::make_shared<BackupFlags>();
  const CliCommand command = paxosctl.Add("restore", "Loads a backup into a running cluster");
  AddBackupFlags(command, flags.get());
  command.Footer(kRestoreFooter);
  command.Runs([&system, flags] { return ExitCode(system, Restore(system, *flags)); });
}

void AddVerifyBackup(System& system, const CliCommand& paxosctl) {
  const auto path = std::make_shared<std::string>();
  const CliCommand command = paxosctl.Add("verify-backup", "Checks a backup, without a cluster");
  command.Text("FILE", path.get(), "The backup, or - for the standard input").Required();
  command.Footer(kVerifyBackupFooter);
  command.Runs([&system, path] { return VerifyBackup(system, *path); });
}

}  // namespace paxosstore::admin
