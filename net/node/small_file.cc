#include "net/node/small_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <sstream>

#include "core/base/status_macros.h"

namespace paxosstore {
namespace {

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

}  // namespace

std::optional<std::string> ReadSmallFile(const std::string& path) {
  std::ifstream in(path, std::ios::binary);
  if (!in) return std::nullopt;
  std::ostringstream text;
  text << in.rdbuf();  // unlike an iterator, this throws nothing if a read fails
  return text.str();
}

absl::Status WriteSmallFile(const std::string& folder, const std::string& name,
                            const std::string& text) {
  const std::string path = folder + "/" + name;
  const std::string draft = path + ".new";
  std::ofstream out(draft, std::ios::binary | std::ios::trunc);
  out << text;
  out.close();
  if (!out) return Error("cannot write", draft);
  RETURN_IF_ERROR(Sync(draft, O_RDONLY));
  if (::rename(draft.c_str(), path.c_str()) != 0) return Error("cannot rename", draft);
  return Sync(folder, O_RDONLY | O_DIRECTORY);
}

}  // namespace paxosstore
