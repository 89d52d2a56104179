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
  paxosctl backup 10.0.0.1:7001 - | gpg --encrypt --recipient ops > monday.gpg
  paxosctl restore 10.0.0.9:7001 monday.backup

The backup holds every write that was acknowledged before it began. All keys of one {tag} are read atomically;
different objects are read at different times. If a node fails, another one is asked. The backup is compressed.
Each large object passes through a temporary file, beside FILE or, for a pipe, in TMPDIR (default: /var/tmp).
While a node runs version 1.0.0, an object above 192 MiB that keeps changing is reported and left out.
If the nodes have users, put an administrator's name into PAXOSCTL_USER and the password into REDISCLI_AUTH.

Exit codes: 0 done, 1 done, but the reported objects are missing, 2 failed, and no file was created.)";

// The maximum number of attempts to read a large object. An attempt fails if the node with the
// object's snapshot fails. In a cluster that is too old for snapshots, it fails if the object
// changes.
constexpr int kDumpTriesMax = 5;
// A snapshot counts as lost when this many requests for one of its pages have failed.
constexpr uint32_t kDumpPageAttemptsMax = 30;

// Returns an error unless `reply` is an array of at least two items.
absl::Status CheckIsPage(const Reply& reply) {
  if (reply.text.starts_with("NOPERM"))
    return absl::PermissionDeniedError(
        "NOPERM: a backup needs the role admin; name such a user in PAXOSCTL_USER");
  if (reply.items.size() < 2)
    return absl::FailedPreconditionError("unexpected reply from the node: " + ToString(reply));
  return absl::OkStatus();
}

// Copies all objects of a cluster to a backup.
class BackupJob {
 public:
  BackupJob(System& system, const StoreClientOptions& options, BackupWriter* file)
      : system_(system), file_(file), store_(system, options), dumps_(system, ForDumps(options)) {}

  absl::Status Run() {
    // A node of version 1.0.0 answers with an error, which counts as no move.
    const StoreClient::Words count_moves = {"CLUSTER", "MOVEKEYS", "COUNT"};
    ASSIGN_OR_RETURN(const Reply moves_before, store_.Do(count_moves));
    std::string cursor = "0";
    do {
      ASSIGN_OR_RETURN(Reply page, store_.Do({"CLUSTER", "BACKUP", cursor}));
      RETURN_IF_ERROR(CheckIsPage(page));
      cursor = page.items[0].text;
      std::vector<Reply>& found = page.items[1].items;
      for (size_t i = 0; i + 1 < found.size(); i += 2) {
        Position at{found[i].text};
        Reply& dump = found[i + 1];
        RETURN_IF_ERROR(HasMore(dump) ? CopyLargeObject(at) : AddPage(dump, at, *file_));
        DECISION(at.object, "backs up {} batches", at.batches);
        if (at.batches > 0) ++objects_;
      }
    } while (cursor != "0" && !PLANTED_BUG(kBackupReadsOnePage));
    DECISION(kWholeNode, "ends the backup with {} objects, at cursor {}", objects_, cursor);
    ASSIGN_OR_RETURN(const Reply moves_after, store_.Do(count_moves));
    if (moves_after.integer != moves_before.integer)
      return absl::AbortedError("`paxosctl move-keys` has moved keys meanwhile; repeat the backup");
    progress_.Clear();
    return absl::OkStatus();
  }
  uint64_t objects() const { return objects_; }
  bool lacks_objects() const { return lacks_objects_; }

 private:
  // The number and the checksum of the batches that have been read from an object.
  struct Position {
    std::string object;
    uint64_t batches = 0, checksum = 0;
  };

  static StoreClientOptions ForDumps(StoreClientOptions options) {
    options.attempts_max = kDumpPageAttemptsMax;
    return options;
  }
  static bool HasMore(const Reply& page) { return page.items.at(0).integer != 0; }

  // Moves the batches from a reply of model::DumpObject to `to`, and advances `at`.
  absl::Status AddPage(Reply& page, Position& at, BackupWriter& to) {
    for (size_t i = 2; i < page.items.size(); ++i) {
      std::string& batch = page.items[i].text;
      bytes_ += batch.size();
      at.checksum = model::ExtendChecksum(at.checksum, batch);
      const auto kind = at.batches++ == 0 ? BackupPart::Kind::kFirst : BackupPart::Kind::kLater;
      RETURN_IF_ERROR(to.Add({kind, at.object, std::move(batch)}));
    }
    if (progress_.IsDue())
      progress_.Show(absl::StrFormat("backing up: %u objects, %s", objects_, Size(bytes_)));
    return absl::OkStatus();
  }

  absl::StatusOr<Reply> ReadPage(const Position& at) {
    const std::string first = std::to_string(at.batches);
    ASSIGN_OR_RETURN(Reply page, dumps_.Do({"CLUSTER", "DUMP", at.object, first, id_,
                                            std::to_string(static_cast<int64_t>(at.checksum))}));
    // A node of version 1.0.0 does not take the last two arguments.
    if (page.text.starts_with("ERR wrong number of arguments")) {
      ASSIGN_OR_RETURN(page, dumps_.Do({"CLUSTER", "DUMP", at.object, first}));
    }
    RETURN_IF_ERROR(CheckIsPage(page));
    return page;
  }

  // The pages are collected in a temporary file, because those of a failed attempt must not reach
  // the backup.
  absl::Status CopyLargeObject(Position& at) {
    std::unique_ptr<BackupWriter> pages;
    for (int tries = 0; tries < kDumpTriesMax;) {
      absl::StatusOr<Reply> page = ReadPage(at);
      if (!page.ok() || static_cast<uint64_t>(page->items[1].integer) != at.checksum) {
        DECISION(at.object, "discards {} batches of the dump: {}", at.batches, page.status());
        if (++tries == kDumpTriesMax && !page.ok()) return page.status();
        at.batches = at.checksum = 0;
        pages = nullptr;
        continue;
      }
      if (pages == nullptr) {
        if (!HasMore(*page)) return AddPage(*page, at, *file_);
        ASSIGN_OR_RETURN(pages, file_->NewTemporary());
      }
      RETURN_IF_ERROR(AddPage(*page, at, *pages));
      if (!HasMore(*page)) return file_->AddAll(std::move(pages));
    }
    lacks_objects_ = true;
    progress_.Clear();
    PrintError(
        system_,
        "paxosctl: %s: is missing: it kept changing, and some node is too old for snapshots\n",
        Printable(at.object));
    return file_->Add({BackupPart::Kind::kMissing, at.object, ""});
  }

  System& system_;
  BackupWriter* const file_;
  StoreClient store_;
  StoreClient dumps_;  // the client that reads large objects
  // The id under which the nodes keep snapshots for this backup.
  const std::string id_ = std::to_string(system_.NewRandom()->Next(Draw::kClient) >> 1);
  ProgressLine progress_{system_.console(), system_.clock()};
  uint64_t objects_ = 0, bytes_ = 0;
  bool lacks_objects_ = false;
};

absl::StatusOr<int> Backup(System& system, const BackupFlags& flags) {
  ASSIGN_OR_RETURN(const StoreClientOptions options, ClientOptionsFor(system, flags));
  ASSIGN_OR_RETURN(const std::unique_ptr<BackupWriter> file,
                   BackupWriter::Create(system, flags.file));
  BackupJob job(system, options, file.get());
  RETURN_IF_ERROR(job.Run());
  ASSIGN_OR_RETURN(const uint64_t checksum, file->Finish());
  const std::string summary =
      absl::StrFormat("%u objects, checksum %016x", job.objects(), checksum);
  if (flags.file == kStandardStream) {
    PrintError(system, "%s\n", summary);
  } else {
    Print(system, "%s: %s\n", flags.file, summary);
  }
  return job.lacks_objects() ? kDamaged : kSound;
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
