#include "net/node/shard_owner.h"

#include <filesystem>
#include <regex>

#include "absl/strings/str_format.h"
#include "core/base/crc32c.h"
#include "net/node/data_identity.h"
#include "net/node/small_file.h"

namespace paxosstore {
namespace {

constexpr const char* kOwnerFile = "OWNER";

std::string TextOf(const ShardOwner::Record& owner) {
  const std::string text = absl::StrFormat(
      "%s\n%s %016x%s\n", owner.whose, owner.bootstrap.is_settled ? "founding" : "proposal",
      owner.bootstrap.number, owner.replaces_lost ? ", in place of a lost folder" : "");
  return absl::StrFormat("%schecksum %08x\n", text, Crc32c(text));
}

std::optional<ShardOwner::Record> ReadRecord(const std::string& folder) {
  constexpr size_t kBytesMax = 8192;
  static const std::regex& form = *new std::regex(
      "([^]*)\n(founding|proposal) ([0-9a-f]{16})(, in place of a lost folder)?\nchecksum .*\n");
  const std::string text = ReadSmallFile(folder + "/" + kOwnerFile).value_or("");
  std::smatch part;
  if (text.size() > kBytesMax || !std::regex_match(text, part, form)) return std::nullopt;
  const ShardOwner::Record owner{
      part[1], {std::stoull(part[3], nullptr, 16), part[2] == "founding"}, part[4].matched};
  return TextOf(owner) == text ? std::optional(owner) : std::nullopt;
}

// Returns whether the directory is empty or missing. "lost+found" does not count, because a newly
// mounted file system has it.
bool IsEmpty(const std::string& folder) {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    if (entry.path().filename() != "lost+found") return false;
  }
  return !error || error == std::errc::no_such_file_or_directory;
}

}  // namespace

std::optional<uint64_t> ReadBootstrapId(const std::string& folder) {
  const std::optional<ShardOwner::Record> record = ReadRecord(folder);
  if (!record.has_value() || !record->bootstrap.is_settled) return std::nullopt;
  return record->bootstrap.number;
}

absl::Status ShardOwner::Inspect(bool had_directory) {
  record_.replaces_lost = had_directory && IsEmpty(folder_);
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
  const std::optional<Record> found = ReadRecord(folder_);
  record_ = found.value_or(Record{ours, {proposal | 1}, record_.replaces_lost});
  if (record_.whose != ours) {
    return absl::FailedPreconditionError(folder_ + ": the directory belongs to " + record_.whose +
                                         "; expected: " + ours + ". Nothing has been changed");
  }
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
  const absl::Status written = WriteSmallFile(folder_, kOwnerFile, TextOf(record_));
  if (!written.ok()) warn_(std::string(written.message()) + "; the next start tries again");
}

}  // namespace paxosstore
