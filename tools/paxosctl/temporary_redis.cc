#include "tools/paxosctl/temporary_redis.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <boost/process/args.hpp>
#include <boost/process/child.hpp>
#include <boost/process/extend.hpp>
#include <boost/process/io.hpp>
#include <boost/process/search_path.hpp>
#include <csignal>
#include <cstring>
#include <optional>

#include "absl/strings/ascii.h"
#include "absl/strings/escaping.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "core/base/status_macros.h"
#include "net/system/real_system.h"
#include "storage/posix/posix_error.h"

namespace paxosstore::admin {
namespace {

namespace process = boost::process;

// Binds `socket` to a free loopback port, and returns the port. While the socket is open, the
// kernel hands that port to no other program, but the server can still listen on it.
absl::StatusOr<uint16_t> ReservePort(int socket) {
  sockaddr_in address = {};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  auto* const generic = reinterpret_cast<sockaddr*>(&address);
  socklen_t size = sizeof(address);
  const int on = 1;
  if (setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) != 0 ||
      bind(socket, generic, size) != 0 || getsockname(socket, generic, &size) != 0)
    return storage::PosixError("127.0.0.1", "bind", errno);
  return ntohs(address.sin_port);
}

// Reads a server's log. Returns nullopt as soon as the server is ready to serve the file's keys, or
// else the lines that give the reason why it is not.
std::optional<std::string> AwaitReady(std::istream& log) {
  std::string reason;
  bool has_loaded = false;  // A server that does not find its file starts without keys.
  for (std::string line; std::getline(log, line);) {
    has_loaded |= absl::StrContains(line, "* DB loaded from disk");
    if (absl::StrContains(line, "* Ready to accept connections"))
      return has_loaded ? std::nullopt : std::optional(reason + "\n  It has not read the file.");
    std::erase_if(line, absl::ascii_iscntrl);
    // A star marks a notice, and a bracket marks a detail from the server's check of the file.
    const bool is_noise = line.empty() || line.starts_with('[') || absl::StrContains(line, " * ") ||
                          absl::StrContains(line, "# WARNING");
    if (absl::StrContains(line, "Server initialized")) {
      reason.clear();
    } else if (!is_noise) {
      const size_t mark = line.find(" # ");
      reason += "\n  " + (mark == line.npos ? line : line.substr(mark + 3));
    }
  }
  return reason;
}

}  // namespace

absl::StatusOr<int> WithTemporaryRedis(const std::string& path, UseRedisUrl use) {
  const storage::FileDescriptor file(open(path.c_str(), O_RDONLY));  // The server inherits this.
  if (!file.valid())
    return absl::InvalidArgumentError(
        absl::StrCat(path, ": is neither a URL such as redis://host:6379 nor a readable RDB file: ",
                     std::strerror(errno)));
  const storage::FileDescriptor reserved(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  ASSIGN_OR_RETURN(const uint16_t port, ReservePort(reserved.get()));
  std::string secret(32, '\0');
  net::RealSystem().FillSecurely(secret);
  const std::string password = absl::BytesToHexString(secret);
  // No file can be created in /proc/self/fd, so the server cannot save. It gets many databases, so
  // that it loads those above 15 too, which the import then reports.
  const std::string settings = absl::StrCat(
      "bind 127.0.0.1\nport ", port, "\nrequirepass ", password, "\ndir /proc/self/fd\ndbfilename ",
      file.get(), "\nsave \"\"\ndatabases 4096\nsanitize-dump-payload yes\n");
  const auto die_with_parent = [parent = getpid()](auto&) {
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent) _exit(1);
  };
  std::string failures;
  for (const char* name : {"redis-server", "valkey-server"}) {
    const auto program = process::search_path(name);
    if (program.empty()) continue;
    // The settings go through a pipe, because all users can read a command line.
    process::opstream input;
    process::ipstream log;
    std::error_code error;
    const process::child server(program, process::args = "-",
                                process::std_in<input, (process::std_out & process::std_err)> log,
                                error, process::extend::on_exec_setup = die_with_parent);
    input << settings << std::flush;
    input.pipe().close();
    const std::optional<std::string> reason = error ? " " + error.message() : AwaitReady(log);
    log.pipe().close();  // Otherwise the server would block once its log has filled the pipe.
    if (!reason.has_value()) return use(absl::StrCat("redis://:", password, "@127.0.0.1:", port));
    absl::StrAppend(&failures, "\n", program.string(), " has failed:", *reason);
  }
  if (failures.empty())
    return absl::NotFoundError(
        path + ": an RDB file needs redis-server or valkey-server on PATH; install one of them");
  return absl::FailedPreconditionError(
      path + ": cannot be loaded; it may be damaged, or need a newer server" + failures);
}

}  // namespace paxosstore::admin
