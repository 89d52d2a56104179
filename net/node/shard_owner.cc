#include "net/node/shard_owner.h"

#include <algorithm>
#include <charconv>
#include <string_view>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/base/crc32c.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/runtime/files.h"
#include "net/node/data_identity.h"

namespace paxosstore {
namespace {

constexpr const char* kOwnerFile = "OWNER";

std::string TextOf(const ShardOwner::Record& owner) {
  const std::string text = absl::StrFormat(
      "%s\n%s %016x%s\n", owner.whose, owner.bootstrap.is_settled ? "founding" : "proposal",
      owner.bootstrap.number, owner.replaces_lost ? ", in place of a lost folder" : "");
  return absl::StrFormat("%schecksum %08x\n", text, Crc32c(text));
}

// The parser is lenient, because its result counts only if TextOf gives the same text again.
std::optional<ShardOwner::Record> ParseRecord(const std::string& text) {
  const std::string_view body = std::string_view(text).substr(0, text.rfind("\nchecksum "));
  const size_t end_of_whose = body.rfind('\n');
  if (end_of_whose == body.npos) return std::nullopt;
  const std::string_view line = body.substr(end_of_whose + 1);
  const std::string_view number = line.substr(line.find(' ') + 1);
  ShardOwner::Record owner{std::string(body.substr(0, end_of_whose)),
                           {0, line.starts_with("founding")},
                           line.find(',') != line.npos};
  std::from_chars(number.data(), number.data() + number.size(), owner.bootstrap.number, 16);
  return TextOf(owner) == text ? std::optional(owner) : std::nullopt;
}

// Returns nullopt if the file is missing or damaged. The file counts as damaged only if several
// reads show that, because a disk may fail a single read or return wrong bytes for it. Errors other
// than those of the medium, such as a lack of permission, say nothing about the file.
absl::StatusOr<std::optional<ShardOwner::Record>> ReadRecord(FileSystem& files,
                                                             const std::string& folder) {
  constexpr int kReadsOfOwner = 3;
  for (int read = 0; read < kReadsOfOwner; ++read) {
    const absl::StatusOr<std::string> text = ReadWholeFile(files, folder + "/" + kOwnerFile);
    DECISION_IF(!text.ok(), kWholeNode, "cannot read the owner of {}: {}", folder, text.status());
    if (text.ok()) {
      if (std::optional<ShardOwner::Record> record = ParseRecord(*text)) return record;
    } else if (absl::IsNotFound(text.status()) || PLANTED_BUG(kUnreadOwnerTakenForMissing)) {
      break;
    } else if (!absl::IsDataLoss(text.status())) {
      return text.status();
    }
  }
  return std::nullopt;
}

// Returns whether the directory is empty or missing. "lost+found" does not count, because a newly
// mounted file system has it.
bool IsEmpty(FileSystem& files, const std::string& folder) {
  const absl::StatusOr<std::vector<std::string>> names = files.List(folder);
  if (!names.ok()) return absl::IsNotFound(names.status());
  return std::ranges::all_of(*names, [](const auto& name) { return name == "lost+found"; });
}

}  // namespace

absl::StatusOr<std::optional<uint64_t>> ReadBootstrapId(System& system, const std::string& folder) {
  ASSIGN_OR_RETURN(const std::optional<ShardOwner::Record> record,
                   ReadRecord(system.files(), folder));
  if (!record.has_value() || !record->bootstrap.is_settled) return std::nullopt;
  return record->bootstrap.number;
}

absl::Status ShardOwner::Inspect(bool had_directory) {
  record_.replaces_lost = had_directory && IsEmpty(system_->files(), folder_);
  if (record_.replaces_lost && config_->CountInitialMembers() == 1) {
    return absl::FailedPreconditionError(folder_ +
                                         " is missing or empty, and no other node has its keys: "
                                         "restore it. To continue without them, remove " +
                                         config_->data_dir + "/" + kStartedFile);
  }
  return absl::OkStatus();
}

absl::Status ShardOwner::Claim(ShardId shard, uint64_t proposal) {
  const std::string ours = "shard " + ToString(shard) + " of " + Whose(*config_);
  ASSIGN_OR_RETURN(const std::optional<Record> found, ReadRecord(system_->files(), folder_));
  record_ = found.value_or(Record{ours, {proposal | 1}, record_.replaces_lost});
  const bool is_checked =
      !PLANTED_BUG(kShardOwnerNotChecked) && !PLANTED_BUG(kForeignDirectoryAccepted);
  if (is_checked && record_.whose != ours) {
    return absl::FailedPreconditionError(folder_ + ": the directory belongs to " + record_.whose +
                                         "; expected: " + ours + ". Nothing has been changed");
  }
  DECISION(kWholeNode, "accepts the directory of {} as {} (had an owner file: {})", record_.whose,
           ours, found.has_value());
  if (!found.has_value()) Write();
  if (record_.replaces_lost && !record_.bootstrap.is_settled) {
    warn_(folder_ +
          " was missing or empty; the node is waiting to restore its data from the other nodes. If "
          "it is lost on all nodes, run paxosctl recover-keys to continue without it");
  }
  bootstrap_.emplace(config_->self, record_.bootstrap, [this](BootstrapId settled) {
    record_.bootstrap = settled;
    Write();
  });
  return absl::OkStatus();
}

// A failed write is only a warning, because a node must be able to start on a full disk.
void ShardOwner::Write() {
  const absl::Status written =
      ReplaceFile(system_->files(), folder_ + "/" + kOwnerFile, TextOf(record_));
  if (!written.ok()) warn_(std::string(written.message()) + "; the next start tries again");
}

}  // namespace paxosstore
