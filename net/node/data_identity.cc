#include "net/node/data_identity.h"

#include <filesystem>
#include <optional>
#include <regex>
#include <sstream>
#include <string>

#include "absl/strings/numbers.h"
#include "core/base/status_macros.h"
#include "net/node/small_file.h"
#include "storage/log/file_format.h"

namespace paxosstore {
namespace {

constexpr const char* kFile = "IDENTITY";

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

bool HasShardDirectory(const std::string& folder) {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    if (entry.path().filename().string().starts_with("shard-")) return true;
  }
  return false;
}

// A cluster name may contain any character, so it ends where the rest of the pattern matches.
std::optional<DataIdentity> ParseWhose(const std::string& text) {
  static const std::regex& form = *new std::regex(
      "node (\\d+) of cluster '(.*?)'(?:, groups '\\d{1,2}')?, members((?: \\d+| /)+), shards "
      "(\\d+)");
  std::smatch part;
  if (!std::regex_match(text, part, form)) return std::nullopt;
  DataIdentity identity;
  identity.node = NodeId(static_cast<uint32_t>(std::stoul(part[1])));
  identity.cluster = part[2];
  std::istringstream members(part[3]);
  for (std::string word; members >> word;) {
    if (word == "/") {
      identity.zoned = true;
    } else {
      identity.members.emplace_back(static_cast<uint32_t>(std::stoul(word)));
    }
  }
  identity.shards = static_cast<uint32_t>(std::stoul(part[4]));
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

absl::Status CheckIsSupported(const std::string& folder) {
  const std::string path = folder + "/" + kFile;
  return CheckIdentity(path, Parse(ReadSmallFile(path).value_or("")), storage::kDataFormat);
}

absl::StatusOr<DataIdentity> ReadDataIdentity(const std::string& folder) {
  const std::string path = folder + "/" + kFile;
  const std::optional<std::string> text = ReadSmallFile(path);
  std::optional<DataIdentity> identity;
  if (text.has_value()) identity = ParseWhose(Parse(*text).whose);
  if (identity.has_value()) return *std::move(identity);
  return absl::FailedPreconditionError(path + ": does not identify a cluster and node");
}

absl::Status WriteDataIdentity(const std::string& folder, const DataIdentity& identity) {
  return WriteSmallFile(folder, kFile, TextOf(Whose(identity), storage::kDataFormat));
}

absl::StatusOr<uint32_t> ClaimDataDirectory(const NodeConfig& config) {
  const std::string path = config.data_dir + "/" + kFile;
  const std::string ours = Whose(config);
  const std::string text_if_new = TextOf(ours, storage::kOldestDataFormat);
  std::optional<std::string> text = ReadSmallFile(path);
  if (!text.has_value()) {
    if (HasShardDirectory(config.data_dir)) {
      return absl::FailedPreconditionError(
          "data directory " + config.data_dir + " holds data but no file " + kFile +
          ", which identifies its node: restore that file, or use another directory");
    }
    RETURN_IF_ERROR(WriteSmallFile(config.data_dir, kFile, text_if_new));
    text = ReadSmallFile(path);
  }
  const Identity theirs = Parse(text.value_or("nobody"));
  if (!ParseWhose(theirs.whose).has_value()) {
    return absl::FailedPreconditionError(path +
                                         ": is damaged. If this is the data directory of the "
                                         "configured node, write this line into the file: " +
                                         text_if_new);
  }
  RETURN_IF_ERROR(CheckIdentity(path, theirs, config.reads_upto));
  if (theirs.whose != ours) {
    const bool others = ParseWhose(theirs.whose)->members != config.InitialMembersByZone();
    return absl::FailedPreconditionError(
        path + ": the data directory belongs to " + theirs.whose + "; the configuration says " +
        ours + (others ? ". To change members, use paxosctl cluster" : ""));
  }
  return theirs.format;
}

absl::Status SetDataFormat(const NodeConfig& config, uint32_t format) {
  return WriteSmallFile(config.data_dir, kFile, TextOf(Whose(config), format));
}

}  // namespace paxosstore
