// paxosctl restore: loads a backup into a running cluster.
#include <algorithm>
#include <atomic>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <ranges>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "absl/strings/match.h"
#include "absl/strings/str_format.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "core/cluster/declared_objects.h"
#include "core/model/limits.h"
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
is interrupted, run it again. Keep clients away until it is done.
If the nodes have users, put an administrator's name into PAXOSCTL_USER and the password into REDISCLI_AUTH.

Exit codes: 0 done, 1 done, but the reported objects are missing from the backup, 2 failed.)";

// This many objects are written concurrently, so that they share syncs.
constexpr auto kRestoreClients = THRESHOLD(kRestoreClients, size_t{16});
// The file is read in chunks. A chunk ends at this size, once it has an object for each client.
constexpr auto kChunkBytes = THRESHOLD(kRestoreChunkBytes, size_t{4} << 20);

struct BackupSummary {
  uint64_t objects = 0;
  uint64_t missing = 0;
  uint64_t checksum = 0;
  bool has_long_argument = false;  // whether some argument is longer than a client's may be
  std::set<uint32_t> databases;    // the databases other than 0 that have keys
};

absl::Status MalformedBatch(const BackupObject& object) {
  return absl::DataLossError("object " + Printable(object.name) + ": malformed commands");
}

absl::StatusOr<BackupSummary> VerifyBackup(System& system, const std::string& path) {
  ASSIGN_OR_RETURN(BackupReader reader, BackupReader::Open(system.files(), path));
  for (BackupSummary summary;;) {
    ASSIGN_OR_RETURN(const std::optional<BackupObject> object, reader.Next());
    summary.checksum = reader.checksum();
    if (!object.has_value()) return summary;
    for (const std::string& batch : object->batches) {
      const auto commands = model::DecodeBatch(batch);
      if (!commands.has_value()) return MalformedBatch(*object);
      for (const std::string& word : *commands | std::views::join)
        summary.has_long_argument |= word.size() > model::kValueBytesMax;
    }
    const uint32_t database = DatabaseOfObject(object->name);
    if (database != 0 && !object->batches.empty()) summary.databases.insert(database);
    ++(object->missing ? summary.missing : summary.objects);
    if (object->missing)
      PrintError(system, "paxosctl: %s: is missing from the backup\n", Printable(object->name));
  }
}

absl::Status WriteTogether(StoreClient& store, const std::vector<StoreClient::Words>& commands) {
  ASSIGN_OR_RETURN(const Reply reply, store.DoAll(commands));
  if (reply.kind == Reply::Kind::kError) return absl::AbortedError(reply.text);
  for (const Reply& of_command : reply.items) {
    if (of_command.kind == Reply::Kind::kError) return absl::AbortedError(of_command.text);
  }
  return absl::OkStatus();
}

// Divides a command that adds several elements into two. Returns any other command unchanged.
std::vector<StoreClient::Words> HalvesOf(StoreClient::Words words) {
  const bool has_pairs = words[0] == "HSET" || words[0] == "ZADD";
  if (!has_pairs && words[0] != "RPUSH" && words[0] != "SADD") return {std::move(words)};
  const ptrdiff_t width = has_pairs ? 2 : 1, elements = (std::ssize(words) - 2) / width;
  if (elements < 2) return {std::move(words)};
  const auto middle = words.begin() + 2 + elements / 2 * width;
  StoreClient::Words first(words.begin(), middle);
  words.erase(words.begin() + 2, middle);
  return {std::move(first), std::move(words)};
}

// Writes the commands together, or in smaller parts if the store refuses them as too large. Even
// short commands can write much: a sorted set's index repeats the names of neighbouring members.
absl::Status WriteInParts(StoreClient& store, std::vector<StoreClient::Words> commands) {
  const absl::Status written = WriteTogether(store, commands);
  // After another status than Aborted, an earlier attempt may have taken effect.
  if (!absl::IsAborted(written) || !absl::StartsWith(written.message(), "ERR not done"))
    return written;
  if (commands.size() == 1) commands = HalvesOf(std::move(commands[0]));
  if (commands.size() == 1) return written;
  const auto middle = commands.begin() + std::ssize(commands) / 2;
  RETURN_IF_ERROR(WriteInParts(store, {commands.begin(), middle}));
  return WriteInParts(store, {middle, commands.end()});
}

// A node that does not raise its limits would close the connection at a long argument.
absl::Status CheckLimitsAreRaised(System& system, const StoreClientOptions& options) {
  ASSIGN_OR_RETURN(const Reply reply, StoreClient(system, options).Do({"CLUSTER", "RESTORE"}));
  if (reply.kind != Reply::Kind::kError) return absl::OkStatus();
  return absl::FailedPreconditionError(
      "the backup has a value or a name above 10 MiB, so it needs nodes of version 1.1 or later, "
      "and a user with the role admin. Nothing was written. The node answered: " +
      reply.text);
}

// Writes the keys of a declared prefix to a cluster in which they are several objects.
absl::Status WriteByTag(StoreClient& store, const std::vector<StoreClient::Words>& commands) {
  std::map<std::string, std::vector<StoreClient::Words>> by_object;
  for (const StoreClient::Words& words : commands) {
    const auto parsed = model::ParseCommand(words);
    if (const auto* error = std::get_if<Reply>(&parsed)) return absl::DataLossError(error->text);
    by_object[std::string(ObjectOfKey(std::get<model::Command>(parsed).Key(0)))].push_back(words);
  }
  for (const auto& [object, its] : by_object) RETURN_IF_ERROR(WriteInParts(store, its));
  return absl::OkStatus();
}

absl::Status CheckDatabasesExist(System& system, const StoreClientOptions& options,
                                 const std::set<uint32_t>& databases) {
  for (const uint32_t database : databases) {
    StoreClient store(system, options);
    store.Select(database);
    RETURN_IF_ERROR(WriteTogether(store, {StoreClient::Words{"EXISTS", "any"}}));
  }
  return absl::OkStatus();
}

// Writes `object` to the cluster. Each batch is one transaction with a request id, so the client
// can safely repeat it after a lost answer.
absl::Status RestoreObject(StoreClient& store, const BackupObject& object) {
  const auto failed = [&](const std::string& why) {
    return absl::AbortedError("object " + Printable(object.name) + ": " + why +
                              "; the restore is incomplete");
  };
  store.Select(DatabaseOfObject(object.name));
  for (const std::string& batch : object.batches) {
    auto commands = model::DecodeBatch(batch);
    if (!commands.has_value()) return MalformedBatch(object);
    if (PLANTED_BUG(kRestoreOmitsLastCommand) && commands->size() > 1) commands->pop_back();
    if (PLANTED_BUG(kRestoreOmitsDeliveries))
      std::erase_if(*commands, [](const auto& words) { return words[0] == "XCLAIM"; });
    DECISION(object.name, "restores the commands {} from a batch of {} bytes", *commands,
             batch.size());
    absl::Status written = WriteInParts(store, *commands);
    if (absl::StartsWith(written.message(), "CROSSSLOT")) written = WriteByTag(store, *commands);
    if (!written.ok()) return failed(std::string(written.message()));
  }
  return absl::OkStatus();
}

// Returns the next objects of the file, or none at its end.
absl::StatusOr<std::vector<BackupObject>> ReadChunk(BackupReader& reader) {
  std::vector<BackupObject> chunk;
  for (size_t bytes = 0; bytes < kChunkBytes || chunk.size() < kRestoreClients;) {
    ASSIGN_OR_RETURN(std::optional<BackupObject> object, reader.Next());
    if (!object.has_value()) break;
    bytes += object->name.size();
    for (const std::string& batch : object->batches) bytes += batch.size();
    chunk.push_back(*std::move(object));
  }
  return chunk;
}

// Restores the objects with one thread for each client, and returns the first error. After an
// error, the other clients stop when they have finished their current objects.
absl::Status RestoreChunk(System& system, const std::vector<BackupObject>& chunk,
                          std::deque<StoreClient>& clients) {
  std::atomic<size_t> next = 0;
  std::atomic<bool> failed = false;
  absl::Status first_error;  // Only the thread that sets `failed` writes this.
  std::vector<std::unique_ptr<Thread>> threads;
  for (size_t client = 0; client < std::min(clients.size(), chunk.size()); ++client) {
    threads.push_back(system.StartThread([&, client] {
      for (size_t i = next++; i < chunk.size() && !failed; i = next++) {
        const absl::Status restored = RestoreObject(clients[client], chunk[i]);
        if (!restored.ok() && !failed.exchange(true)) first_error = restored;
      }
    }));
  }
  threads.clear();  // waits for the clients
  return first_error;
}

absl::Status RestoreAll(System& system, BackupReader& reader, const StoreClientOptions& options) {
  std::deque<StoreClient> clients;
  while (clients.size() < kRestoreClients) clients.emplace_back(system, options);
  for (;;) {
    ASSIGN_OR_RETURN(const std::vector<BackupObject> chunk, ReadChunk(reader));
    if (chunk.empty()) return absl::OkStatus();
    RETURN_IF_ERROR(RestoreChunk(system, chunk, clients));
  }
}

absl::StatusOr<int> Restore(System& system, const BackupFlags& flags) {
  ASSIGN_OR_RETURN(const BackupSummary summary, VerifyBackup(system, flags.file));
  ASSIGN_OR_RETURN(StoreClientOptions options, ClientOptionsFor(system, flags));
  options.restores = !PLANTED_BUG(kRestoreHasClientLimits);
  if (summary.has_long_argument) RETURN_IF_ERROR(CheckLimitsAreRaised(system, options));
  ASSIGN_OR_RETURN(BackupReader reader, BackupReader::Open(system.files(), flags.file));
  RETURN_IF_ERROR(CheckDatabasesExist(system, options, summary.databases));
  RETURN_IF_ERROR(RestoreAll(system, reader, options));
  if (reader.checksum() != summary.checksum)
    return absl::DataLossError(flags.file + ": has changed during the restore");
  Print(system, "%s: %u objects restored, checksum %016x\n", flags.file, summary.objects,
        summary.checksum);
  return summary.missing > 0 ? kDamaged : kSound;
}

}  // namespace

void AddRestore(System& system, const CliCommand& paxosctl) {
  const auto flags = std::make_shared<BackupFlags>();
  const CliCommand command = paxosctl.Add("restore", "Loads a backup into a running cluster");
  AddBackupFlags(command, flags.get());
  command.Footer(kRestoreFooter);
  command.Runs([&system, flags] { return ExitCode(system, Restore(system, *flags)); });
}

}  // namespace paxosstore::admin
