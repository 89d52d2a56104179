#include "tools/paxosstored/data_identity.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <optional>
#include <regex>
#include <sstream>
#include <string>

#include "absl/strings/numbers.h"
#include "core/base/status_macros.h"
#include "storage/log/file_format.h"

namespace paxosstore {
namespace {

constexpr const char* kFile = "IDENTITY";

// Folders of before format 4 name none.
struct Identity {
  std::string whose;
  uint32_t format = storage::kOldestDataFormat;
};

constexpr std::string_view kFormatWords = ", format ";

std::string Whose(const DataIdentity& of) {
  std::string members;
  for (size_t i = 0; i < of.members.size(); ++i) {
    if (of.zoned && i > 0 && i % (of.members.size() / Placement::kZones) == 0) members += " /";
    members += " " + ToString(of.members[i]);
  }
  // An older program reads this as part of the name: so it refuses the folder, and does not call it
  // damaged. Zones without the words are from before format 11, and have a set for each group.
  const std::string groups =
      of.zoned != (of.groups > 1) ? ", groups '" + std::to_string(of.groups) + "'" : "";
  return "node " + ToString(of.node) + " of cluster '" + of.cluster + "'" + groups + ", members" +
         members + ", shards " + std::to_string(of.shards);
}

std::string Whose(const NodeConfig& config) {
  return Whose(DataIdentity{config.self, config.cluster, config.FoundersByZone(), config.shards,
                            config.FoundedInZones(), config.groups});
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

std::optional<std::string> Read(const std::string& path) {
  std::ifstream in(path, std::ios::binary);
  if (!in) return std::nullopt;
  return std::string(std::istreambuf_iterator<char>(in), {});
}

absl::Status Error(const std::string& what, const std::string& path) {
  return absl::UnavailableError(what + " " + path + ": " + std::strerror(errno));
}

absl::Status Sync(const std::string& path, int flags) {
  const int fd = ::open(path.c_str(), flags | O_CLOEXEC);
  if (fd < 0) return Error("cannot open", path);
  const int synced = ::fsync(fd);
  ::close(fd);
  return synced == 0 ? absl::OkStatus() : Error("cannot sync", path);
}

// Whole or not at all, whenever the power fails.
absl::Status Write(const std::string& folder, const std::string& text) {
  const std::string path = folder + "/" + kFile;
  const std::string draft = path + ".new";
  std::ofstream out(draft, std::ios::binary | std::ios::trunc);
  out << text;
  out.close();
  if (!out) return Error("cannot write", draft);
  RETURN_IF_ERROR(Sync(draft, O_RDONLY));
  if (::rename(draft.c_str(), path.c_str()) != 0) return Error("cannot rename", draft);
  return Sync(folder, O_RDONLY | O_DIRECTORY);
}

// A cluster's name may hold anything, so it ends where the rest fits.
std::optional<DataIdentity> ParseWhose(const std::string& text) {
  static const std::regex& form = *new std::regex(
      "node (\\d+) of cluster '(.*?)'(?:, groups '(\\d{1,2})')?, members((?: \\d+| /)+), shards "
      "(\\d+)");
  std::smatch part;
  if (!std::regex_match(text, part, form)) return std::nullopt;
  DataIdentity identity;
  identity.node = NodeId(static_cast<uint32_t>(std::stoul(part[1])));
  identity.cluster = part[2];
  std::istringstream members(part[4]);
  for (std::string word; members >> word;) {
    if (word == "/") {
      identity.zoned = true;
    } else {
      identity.members.emplace_back(static_cast<uint32_t>(std::stoul(word)));
    }
  }
  identity.shards = static_cast<uint32_t>(std::stoul(part[5]));
  const auto of_zone = static_cast<uint32_t>(identity.members.size() / Placement::kZones);
  if (identity.zoned) identity.groups = of_zone * of_zone * of_zone;
  if (part[3].matched) identity.groups = static_cast<uint32_t>(std::stoul(part[3]));
  return identity;
}

}  // namespace

absl::Status CheckFormatIsKnown(const std::string& folder) {
  const std::string path = folder + "/" + kFile;
  const uint32_t format = Parse(Read(path).value_or("")).format;
  if (format <= storage::kDataFormat) return absl::OkStatus();
  return absl::FailedPreconditionError(path + ": the folder is of data format " +
                                       std::to_string(format) + "; use the program that wrote it");
}

absl::StatusOr<DataIdentity> ReadDataIdentity(const std::string& folder) {
  const std::string path = folder + "/" + kFile;
  const std::optional<std::string> text = Read(path);
  std::optional<DataIdentity> identity;
  if (text.has_value()) identity = ParseWhose(Parse(*text).whose);
  if (identity.has_value()) return *std::move(identity);
  return absl::FailedPreconditionError(path + ": does not say whose data this is");
}

absl::Status WriteDataIdentity(const std::string& folder, const DataIdentity& identity) {
  return Write(folder, TextOf(Whose(identity), storage::kDataFormat));
}

absl::StatusOr<uint32_t> ClaimDataFolder(const NodeConfig& config) {
  const std::string path = config.data_dir + "/" + kFile;
  const std::string ours = Whose(config);
  const std::string text_if_new = TextOf(ours, storage::kOldestWrittenDataFormat);
  std::optional<std::string> text = Read(path);
  if (!text.has_value()) {
    if (std::filesystem::exists(config.data_dir + "/shard-0")) {
      return absl::FailedPreconditionError(
          "data folder " + config.data_dir + " holds data but no file " + kFile +
          ", which says whose it is: put that file back, or use another folder");
    }
    RETURN_IF_ERROR(Write(config.data_dir, text_if_new));
    text = Read(path);
  }
  const Identity theirs = Parse(text.value_or("nobody"));
  if (!ParseWhose(theirs.whose).has_value()) {
    return absl::FailedPreconditionError(
        path +
        ": is damaged. If this is the folder of the configured node, write this line into it: " +
        text_if_new);
  }
  if (theirs.whose != ours) {
    const bool others = ParseWhose(theirs.whose)->members != config.FoundersByZone();
    return absl::FailedPreconditionError(
        path + ": the folder is that of " + theirs.whose + "; the configuration says " + ours +
        (others ? ". To change members, use paxosctl cluster" : ""));
  }
  if (theirs.format >= storage::kOldestDataFormat && theirs.format <= config.reads_upto) {
    return theirs.format;
  }
  return absl::FailedPreconditionError(
      path + ": the folder is of data format " + std::to_string(theirs.format) +
      ", and this program reads " + std::to_string(storage::kOldestDataFormat) + " to " +
      std::to_string(config.reads_upto) +
      ": start the program that has written it; nothing has been changed");
}

absl::Status SetDataFormat(const NodeConfig& config, uint32_t format) {
  return Write(config.data_dir, TextOf(Whose(config), format));
}

}  // namespace paxosstore
