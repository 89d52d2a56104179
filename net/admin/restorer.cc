#include "net/admin/restorer.h"

#include <algorithm>
#include <atomic>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <variant>

#include "absl/strings/escaping.h"
#include "absl/strings/match.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "core/cluster/declared_objects.h"
#include "core/model/object_dump.h"
#include "core/model/rebuild.h"

namespace paxosstore::admin {
namespace {

using model::Reply;
using BackupParts = std::span<const BackupPart>;

// This many connections write concurrently, so that their writes share syncs.
constexpr auto kRestoreClients = THRESHOLD(kRestoreClients, size_t{16});
// The queued parts are written when they reach this size, and there is one for each connection.
constexpr auto kRestoreChunkBytes = THRESHOLD(kRestoreChunkBytes, size_t{4} << 20);
// One CLUSTER RESTORE carries at most this many objects, and this many bytes.
constexpr auto kRestoredTogether = THRESHOLD(kRestoredTogether, size_t{1000});
constexpr auto kRestoredTogetherBytes = THRESHOLD(kRestoredTogetherBytes, size_t{1} << 20);

absl::Status WriteTogether(StoreClient& store, const std::vector<StoreClient::Words>& commands) {
  ASSIGN_OR_RETURN(const Reply reply, store.DoAll(commands));
  if (reply.kind == Reply::Kind::kError) return absl::AbortedError(reply.text);
  for (const Reply& of_command : reply.items) {
    if (of_command.kind == Reply::Kind::kError) return absl::AbortedError(of_command.text);
  }
  return absl::OkStatus();
}

// Writes the commands together, or in smaller parts if the store refuses them as too large. Even
// short commands can write much: a sorted set's index repeats the names of neighbouring members.
absl::Status WriteInParts(StoreClient& store, std::vector<StoreClient::Words> commands) {
  const absl::Status written = WriteTogether(store, commands);
  // After another status than Aborted, an earlier attempt may have taken effect.
  if (!absl::IsAborted(written) || !absl::StartsWith(written.message(), "ERR not done"))
    return written;
  if (commands.size() == 1) commands = model::HalvesOf(std::move(commands[0]));
  if (commands.size() == 1) return written;
  const auto middle = commands.begin() + std::ssize(commands) / 2;
  RETURN_IF_ERROR(WriteInParts(store, {commands.begin(), middle}));
  return WriteInParts(store, {middle, commands.end()});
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

absl::Status CannotRestore(const BackupPart& part, absl::string_view why) {
  return absl::AbortedError("object " + absl::Utf8SafeCHexEscape(part.object) + ": " +
                            std::string(why));
}

absl::StatusOr<std::vector<StoreClient::Words>> CommandsOfPart(const BackupPart& part) {
  auto commands = model::DecodeBatch(part.batch);
  if (!commands.has_value()) return CannotRestore(part, "malformed commands");
  if (PLANTED_BUG(kRestoreOmitsLastCommand) && commands->size() > 1) commands->pop_back();
  if (PLANTED_BUG(kRestoreOmitsDeliveries))
    std::erase_if(*commands, [](const auto& words) { return words[0] == "XCLAIM"; });
  DECISION(part.object, "restores the commands {} from a batch of {} bytes", *commands,
           part.batch.size());
  return *std::move(commands);
}

// Writes each part as a transaction of its own.
absl::Status RestoreInOrder(StoreClient& store, BackupParts parts) {
  for (const BackupPart& part : parts) {
    store.Select(DatabaseOfObject(part.object));
    ASSIGN_OR_RETURN(const auto commands, CommandsOfPart(part));
    absl::Status written = WriteInParts(store, commands);
    if (absl::StartsWith(written.message(), "CROSSSLOT")) written = WriteByTag(store, commands);
    if (!written.ok()) return CannotRestore(part, written.message());
  }
  return absl::OkStatus();
}

// Writes kFirst parts of one database with one command, and repeats those that may have failed. The
// repetition is a later request of the same client, so the first attempt cannot take effect after
// it.
absl::Status RestoreInBulk(StoreClient& store, BackupParts parts) {
  StoreClient::Words command = {"CLUSTER", "RESTORE"};
  for (const BackupPart& part : parts) {
    ASSIGN_OR_RETURN(const auto commands, CommandsOfPart(part));
    command.push_back(model::EncodeBatch(commands));
  }
  store.Select(DatabaseOfObject(parts[0].object));
  ASSIGN_OR_RETURN(const Reply failed, store.Do(command));
  // A node of version 1.0.0 answers with an error.
  if (failed.kind != Reply::Kind::kArray) return RestoreInOrder(store, parts);
  std::vector<BackupPart> again;
  for (const Reply& item : failed.items) {
    const auto index = static_cast<size_t>(item.integer);
    if (index >= parts.size()) return absl::InternalError("unexpected reply: " + ToString(failed));
    again.push_back(parts[index]);
  }
  if (again.size() / 2 < 2) return RestoreInOrder(store, again);
  // The node may be overloaded, or the parts may be too much for one write to a declared object.
  RETURN_IF_ERROR(RestoreInBulk(store, BackupParts(again).first(again.size() / 2)));
  return RestoreInBulk(store, BackupParts(again).subspan(again.size() / 2));
}

// Returns how many of the first `parts` can be passed to RestoreInBulk.
size_t CountForBulk(BackupParts parts) {
  size_t count = 0;
  for (size_t bytes = 0; count < parts.size(); ++count) {
    const BackupPart& part = parts[count];
    // The previous part has to stay with its continuation.
    if (part.kind == BackupPart::Kind::kLater) return count == 0 ? 0 : count - 1;
    bytes += part.batch.size();
    if (count >= kRestoredTogether || bytes > kRestoredTogetherBytes ||
        DatabaseOfObject(part.object) != DatabaseOfObject(parts[0].object))
      break;
  }
  return count;
}

// The arguments for calls of RestoreInBulk and RestoreInOrder. The calls may run in any order.
struct RestoreJobs {
  std::vector<BackupParts> in_bulk, in_order;
};

RestoreJobs DivideIntoJobs(BackupParts parts, bool may_use_bulk) {
  RestoreJobs jobs;
  while (!parts.empty()) {
    const size_t in_bulk = may_use_bulk ? CountForBulk(parts) : 0;
    size_t count = std::max<size_t>(in_bulk, 1);
    while (count < parts.size() && parts[count].kind == BackupPart::Kind::kLater) ++count;
    std::vector<BackupParts>& list = in_bulk > 1 ? jobs.in_bulk : jobs.in_order;
    list.push_back(parts.first(count));
    parts = parts.subspan(count);
  }
  return jobs;
}

}  // namespace

Restorer::Restorer(System& system, StoreClientOptions options) : system_(&system) {
  options.restores = !PLANTED_BUG(kRestoreHasClientLimits);
  while (clients_.size() < kRestoreClients) clients_.emplace_back(system, options);
}

absl::Status Restorer::AskForLimits() {
  if (limits_reply_.has_value()) return absl::OkStatus();
  ASSIGN_OR_RETURN(limits_reply_, clients_.back().Do({"CLUSTER", "RESTORE"}));
  return absl::OkStatus();
}

absl::Status Restorer::CheckCluster(const std::set<uint32_t>& databases, bool has_long_argument) {
  RETURN_IF_ERROR(AskForLimits());
  // A node that does not raise its limits would close the connection at a long argument.
  if (has_long_argument && limits_reply_->kind == Reply::Kind::kError) {
    return absl::FailedPreconditionError(
        "a value or a name above 10 MiB needs nodes of version 1.1 or later, and a user with the "
        "role admin. The node answered: " +
        limits_reply_->text);
  }
  for (const uint32_t database : databases) {
    if (checked_databases_.contains(database)) continue;
    clients_.back().Select(database);
    RETURN_IF_ERROR(WriteTogether(clients_.back(), {StoreClient::Words{"EXISTS", "any"}}));
    checked_databases_.insert(database);
  }
  return absl::OkStatus();
}

absl::Status Restorer::Add(BackupPart part) {
  if (part.kind == BackupPart::Kind::kMissing) return absl::OkStatus();
  queued_bytes_ += part.object.size() + part.batch.size();
  queued_.push_back(std::move(part));
  const bool is_full = queued_bytes_ >= kRestoreChunkBytes && queued_.size() >= clients_.size();
  return is_full ? Flush() : absl::OkStatus();
}

// The first client sends all bulk commands, because several at once cost the nodes more and can
// overload them. Each other client has a thread. After an error, no further job begins.
absl::Status Restorer::Flush() {
  RETURN_IF_ERROR(AskForLimits());
  const std::vector<BackupPart> parts = std::exchange(queued_, {});
  queued_bytes_ = 0;
  const RestoreJobs jobs =
      DivideIntoJobs(parts, /*may_use_bulk=*/limits_reply_->kind != Reply::Kind::kError);
  std::atomic<size_t> next = 0;
  std::atomic<bool> failed = false;
  absl::Status first_error;  // Only the thread that sets `failed` writes this.
  const auto note = [&](const absl::Status& written) {
    if (!written.ok() && !failed.exchange(true)) first_error = written;
  };
  const auto write_in_order = [&](size_t client) {
    for (size_t i = next++; i < jobs.in_order.size() && !failed; i = next++)
      note(RestoreInOrder(clients_[client], jobs.in_order[i]));
  };
  std::vector<std::unique_ptr<Thread>> threads;
  for (size_t client = 1; client < std::min(clients_.size(), jobs.in_order.size()); ++client)
    threads.push_back(system_->StartThread([&, client] { write_in_order(client); }));
  for (size_t i = 0; i < jobs.in_bulk.size() && !failed; ++i)
    note(RestoreInBulk(clients_[0], jobs.in_bulk[i]));
  write_in_order(0);
  threads.clear();  // waits for the clients
  return first_error;
}

}  // namespace paxosstore::admin
