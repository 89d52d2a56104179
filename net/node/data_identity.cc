#include "net/node/data_identity.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_split.h"
#include "absl/strings/strip.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/runtime/files.h"
#include "storage/log/file_format.h"

namespace paxosstore {
namespace {

// The content of the identity file. A file that names no format is of format 3.
struct Identity {
  std::string whose;
  uint32_t format = 3;
};

constexpr std::string_view kFormatWords = ", format ";
// An identity has this clause if and only if it has zones. Any other use of it marks a cluster with
// several sets of shards, which is not supported.
constexpr const char* kGroupsOfZones = ", groups '1'";

std::string Whose(const DataIdentity& of) {
  std::string members;
  for (size_t i = 0; i < of.members.size(); ++i) {
    if (of.zoned && i > 0 && i % (of.members.size() / Placement::kZones) == 0) members += " /";
    members += " " + ToString(of.members[i]);
  }
  const std::string groups = of.zoned ? kGroupsOfZones : "";
  return "node " + ToString(of.node) + " of cluster '" + of.cluster + "'" + groups + ", members" +
         members + ", shards " + std::to_string(of.shards);
}

std::string TextOf(const std::string& whose, uint32_t format) {
  return whose + std::string(kFormatWords) + std::to_string(format) + "\n";
}

Identity Parse(std::string text) {
  while (!text.empty() && text.back() == '\n') text.pop_back();
  const size_t at = text.rfind(kFormatWords);
  Identity identity{text.substr(0, at)};
  if (at == std::string::npos) return identity;
  const absl::string_view number(text.data() + at + kFormatWords.size());
  if (!absl::SimpleAtoi(number, &identity.format)) identity.format = 0;
  return identity;
}

absl::StatusOr<bool> HasShardDirectory(FileSystem& files, const std::string& folder) {
  ASSIGN_OR_RETURN(const std::vector<std::string> names, files.List(folder));
  return std::ranges::any_of(names, [](const auto& name) { return name.starts_with("shard-"); });
}

absl::Status WriteIdentityFile(FileSystem& files, const std::string& folder,
                               const std::string& text) {
  const std::string path = folder + "/" + kIdentityFile;
  DECISION(kWholeNode, "writes {}: {}", path, text);
  if (PLANTED_BUG(kIdentityNotSynced)) {
    ASSIGN_OR_RETURN(const auto file, files.Open(path, FileSystem::Access::kOverwrite));
    return file->Append(text);
  }
  return ReplaceFile(files, path, text);
}

bool ParseDigits(absl::string_view text, uint32_t* number) {
  return std::ranges::all_of(text, absl::ascii_isdigit) && absl::SimpleAtoi(text, number);
}

// Removes the last `label` and all that follows it from `*text`, and returns what followed it.
// Returns nullopt if `*text` does not contain `label`.
std::optional<absl::string_view> CutLast(absl::string_view label, absl::string_view* text) {
  const size_t at = text->rfind(label);
  if (at == text->npos) return std::nullopt;
  const absl::string_view rest = text->substr(at + label.size());
  *text = text->substr(0, at);
  return rest;
}

// Parses a result of Whose. A cluster name may contain any character, so the clauses that follow it
// are cut off from the end.
std::optional<DataIdentity> ParseWhose(absl::string_view text) {
  DataIdentity identity;
  const std::optional<absl::string_view> shards = CutLast(", shards ", &text);
  const std::optional<absl::string_view> members = CutLast("', members ", &text);
  if (!shards.has_value() || !members.has_value() || !ParseDigits(*shards, &identity.shards))
    return std::nullopt;
  uint32_t number = 0;
  for (const absl::string_view word : absl::StrSplit(*members, ' ')) {
    if (word == "/") {
      identity.zoned = true;
    } else if (ParseDigits(word, &number)) {
      identity.members.emplace_back(number);
    } else {
      return std::nullopt;
    }
  }
  if (identity.zoned && identity.members.size() < Placement::kZones) return std::nullopt;
  absl::string_view without_groups = text;
  if (ParseDigits(CutLast("', groups '", &without_groups).value_or(""), &number))
    text = without_groups;
  const std::pair<absl::string_view, absl::string_view> parts =
      absl::StrSplit(text, absl::MaxSplits(" of cluster '", 1));
  absl::string_view node = parts.first;
  if (node == text || !absl::ConsumePrefix(&node, "node ") || !ParseDigits(node, &number))
    return std::nullopt;
  identity.node = NodeId(number);
  identity.cluster = std::string(parts.second);
  return identity;
}

// Returns OK also if the identity is damaged, because its content then means nothing.
absl::Status CheckIdentity(const std::string& path, const Identity& found, uint32_t reads_upto) {
  const std::optional<DataIdentity> identity = ParseWhose(found.whose);
  if (!identity.has_value()) return absl::OkStatus();
  const auto refuse = [&path](const std::string& why) {
    return absl::FailedPreconditionError(
        path + ": the data directory " + why +
        ": start the version that wrote it; nothing has been changed");
  };
  const std::string is_of = "has data format " + std::to_string(found.format);
  if (found.format < storage::kOldestDataFormat) {
    return refuse(is_of + ", and the oldest supported format is " +
                  std::to_string(storage::kOldestDataFormat));
  }
  if (found.format > reads_upto)
    return refuse(is_of + ", and the newest supported format is " + std::to_string(reads_upto));
  if (Whose(*identity) != found.whose)
    return refuse("has several sets of shards (`groups`), which are no longer supported");
  return absl::OkStatus();
}

}  // namespace

std::string Whose(const NodeConfig& config) {
  return Whose(DataIdentity{config.self, config.cluster, config.InitialMembersByZone(),
                            config.shards, config.BootstrappedInZones()});
}

absl::Status CheckIsSupported(System& system, const std::string& folder) {
  const std::string path = folder + "/" + kIdentityFile;
  const absl::StatusOr<std::string> text = ReadWholeFile(system.files(), path);
  if (!text.ok() && !absl::IsNotFound(text.status())) {
    return absl::Status(
        text.status().code(),
        std::string(text.status().message()) +
            "; if the error persists, use a copy of the directory without this file");
  }
  return CheckIdentity(path, Parse(text.value_or("")), storage::kDataFormat);
}

absl::StatusOr<DataIdentity> ReadDataIdentity(System& system, const std::string& folder) {
  const std::string path = folder + "/" + kIdentityFile;
  const absl::StatusOr<std::string> text = ReadWholeFile(system.files(), path);
  if (!absl::IsNotFound(text.status())) RETURN_IF_ERROR(text.status());
  std::optional<DataIdentity> identity;
  if (text.ok()) identity = ParseWhose(Parse(*text).whose);
  if (identity.has_value()) return *std::move(identity);
  return absl::FailedPreconditionError(path + ": does not identify a cluster and node");
}

absl::Status WriteDataIdentity(System& system, const std::string& folder,
                               const DataIdentity& identity) {
  return WriteIdentityFile(system.files(), folder, TextOf(Whose(identity), storage::kDataFormat));
}

absl::StatusOr<uint32_t> ClaimDataDirectory(System& system, const NodeConfig& config) {
  const std::string path = config.data_dir + "/" + kIdentityFile;
  const std::string ours = Whose(config);
  const std::string text_if_new = TextOf(ours, storage::kOldestDataFormat);
  FileSystem& files = system.files();
  const absl::StatusOr<std::string> text = ReadWholeFile(files, path);
  if (absl::IsNotFound(text.status())) {
    ASSIGN_OR_RETURN(const bool has_data, HasShardDirectory(files, config.data_dir));
    if (has_data) {
      return absl::FailedPreconditionError(
          "data directory " + config.data_dir + " holds data but no file " + kIdentityFile +
          ", which identifies its node: restore that file, or use another directory");
    }
    RETURN_IF_ERROR(WriteIdentityFile(files, config.data_dir, text_if_new));
    return storage::kOldestDataFormat;
  }
  RETURN_IF_ERROR(text.status());
  const Identity theirs = Parse(*text);
  if (!ParseWhose(theirs.whose).has_value()) {
    DECISION(kWholeNode, "refuses to start: {} is damaged, and has {} bytes", path, text->size());
    return absl::FailedPreconditionError(path +
                                         ": is damaged. If this is the data directory of the "
                                         "configured node, write this line into the file: " +
                                         text_if_new);
  }
  RETURN_IF_ERROR(CheckIdentity(path, theirs, config.reads_upto));
  if (theirs.whose != ours && !PLANTED_BUG(kForeignDirectoryAccepted)) {
    const bool others = ParseWhose(theirs.whose)->members != config.InitialMembersByZone();
    return absl::FailedPreconditionError(
        path + ": the data directory belongs to " + theirs.whose + "; the configuration says " +
        ours + (others ? ". To change members, use paxosctl cluster" : ""));
  }
  DECISION(kWholeNode, "accepts the data directory of {} as {}", theirs.whose, ours);
  // An earlier process may have been killed before it synced the name of a new identity file or of
  // a shard's directory.
  RETURN_IF_ERROR(files.SyncDirectory(config.data_dir));
  return theirs.format;
}

absl::Status SetDataFormat(System& system, const NodeConfig& config, uint32_t format) {
  return WriteIdentityFile(system.files(), config.data_dir, TextOf(Whose(config), format));
}

}  // namespace paxosstore
