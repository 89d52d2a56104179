#include "net/node/secret_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "core/base/status_macros.h"
#include "net/node/settings/text_file.h"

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
    boost::system::error_code is_name;
    const auto address = boost::asio::ip::make_address(node.host, is_name);
    const bool on_loopback = is_name ? node.host == "localhost" : address.is_loopback();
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

}  // namespace

absl::StatusOr<net::ClusterSecret> LoadSecret(const NodeConfig& config) {
  namespace fs = std::filesystem;
  const bool is_named = !config.secret_file.empty();
  const std::string path =
      fs::path(config.file).parent_path() / (is_named ? config.secret_file : kSecretFileName);
  std::error_code ignored;
  if (!is_named && fs::symlink_status(path, ignored).type() == fs::file_type::not_found) {
    RETURN_IF_ERROR(CheckAllOnLoopback(config, path));
    return net::ClusterSecret();
  }
  ASSIGN_OR_RETURN(const std::string text, settings::ReadText(path));
  if ((fs::status(path, ignored).permissions() & fs::perms::others_all) != fs::perms::none) {
    return absl::PermissionDeniedError(path + ": is accessible to all users; run chmod o= " + path);
  }
  return ParseSecret(text, path);
}

absl::Status WriteNewPrivateFile(const std::string& path, const std::string& text) {
  const auto failed = [&path] {
    return absl::UnavailableError(path + ": cannot be created: " + std::strerror(errno));
  };
  const int file = open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (file < 0) return failed();
  const bool written =
      write(file, text.data(), text.size()) == std::ssize(text) && fsync(file) == 0;
  const absl::Status status = written ? absl::OkStatus() : failed();
  close(file);
  if (!written) unlink(path.c_str());
  return status;
}

}  // namespace paxosstore
