#include "net/node/secret_file.h"

#include <memory>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "core/base/status_macros.h"
#include "core/runtime/files.h"
#include "core/runtime/system.h"

namespace paxosstore {
namespace {

// Keys must be long, because an attacker who has recorded a handshake can try keys offline.
constexpr size_t kKeyBytesLeast = 32;
constexpr size_t kKeysMax = 2;

absl::StatusOr<net::ClusterSecret> ParseSecret(const std::string& text, const std::string& path) {
  net::ClusterSecret secret;
  int number = 0;
  for (absl::string_view line : absl::StrSplit(text, '\n')) {
    const std::string at = absl::StrCat(path, ":", ++number, ": ");
    line = absl::StripAsciiWhitespace(line);
    if (line.empty() || line.front() == '#') continue;
    if (line == "unproven") {
      secret.accepts_unproven = true;
    } else if (line.size() < kKeyBytesLeast) {
      return absl::InvalidArgumentError(
          absl::StrCat(at, "a key has at least ", kKeyBytesLeast,
                       " characters; create one with paxosstored --new-secret"));
    } else if (secret.keys.size() == kKeysMax) {
      return absl::InvalidArgumentError(at + "more than two keys; remove the oldest one");
    } else {
      secret.keys.emplace_back(line);
    }
  }
  if (!secret.keys.empty() || secret.accepts_unproven) return secret;
  return absl::InvalidArgumentError(path +
                                    ": has no key; create one with paxosstored --new-secret");
}

// Failing at start-up is better than running a node that refuses all its peers.
absl::Status CheckAllOnLoopback(const NodeConfig& config, const std::string& path) {
  for (const NodeConfig::Node& node : config.nodes) {
    const bool on_loopback =
        IsNumericAddress(node.host) ? IsLoopbackAddress(node.host) : node.host == "localhost";
    if (on_loopback || node.id == config.self) continue;
    return absl::NotFoundError(absl::StrCat(
        path, ": is missing, and node ", node.id.value(), " at ", node.host,
        " is not on loopback.\n",
        "Copy the file from another node. If none has one: paxosstored --new-secret ", path, "\n",
        "If other nodes run without a secret, read \"The cluster's secret\" in "
        "docs/OPERATIONS.md"));
  }
  return absl::OkStatus();
}

// A relative path starts at the directory of the configuration file.
std::string SecretPathOf(const NodeConfig& config) {
  return config.Resolve(config.secret_file.empty() ? kSecretFileName : config.secret_file);
}

}  // namespace

absl::StatusOr<net::ClusterSecret> LoadSecret(System& system, const NodeConfig& config) {
  const std::string path = SecretPathOf(config);
  const absl::StatusOr<FileInfo> info = system.files().Stat(path);
  if (config.secret_file.empty() && absl::IsNotFound(info.status())) {
    RETURN_IF_ERROR(CheckAllOnLoopback(config, path));
    return net::ClusterSecret();
  }
  const bool may_be_key = config.secret_file.size() >= kKeyBytesLeast &&
                          config.secret_file.find_first_of("/.") == std::string::npos;
  if (!info.ok() && may_be_key) {
    return absl::NotFoundError(
        config.file + ": peers.secret_file: names no file; give the path of the file, not the key");
  }
  const absl::StatusOr<std::string> text = ReadWholeFile(system.files(), path);
  if (const absl::Status read = info.ok() ? text.status() : info.status(); !read.ok())
    return absl::Status(read.code(), path + ": cannot be read: " + ReasonOf(read));
  if (!info->is_private) {
    return absl::PermissionDeniedError(path + ": is accessible to all users; run chmod o= " + path);
  }
  return ParseSecret(*text, path);
}

absl::Status WriteNewPrivateFile(System& system, const std::string& path, const std::string& text) {
  const auto failed = [&path](const absl::Status& error) {
    return absl::UnavailableError(path + ": cannot be created: " + ReasonOf(error));
  };
  FileSystem& files = system.files();
  auto file = files.Open(path, FileSystem::Access::kCreatePrivate);
  if (!file.ok()) return failed(file.status());
  absl::Status written = (*file)->Append(text);
  if (written.ok()) written = (*file)->Sync();
  file->reset();
  if (written.ok()) written = files.SyncDirectory(DirectoryOf(path));
  if (written.ok()) return written;
  files.Remove(path).IgnoreError();
  return failed(written);
}

}  // namespace paxosstore
