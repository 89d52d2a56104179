#include "net/server/permissions.h"

#include <spdlog/logger.h>

#include <algorithm>

#include "absl/strings/ascii.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/errors.h"
#include "core/model/limits.h"
#include "net/server/server_command.h"

namespace paxosstore::net {

using model::Reply;

constexpr char kProtectedModeText[] =
    "this node has no password, so it serves only clients on loopback (protected mode). Add a user "
    "from `paxosstored --hash-password` to its configuration, or set resp { protected_mode: false "
    "} "
    "if the network is trusted, and restart it";

bool IsForListeners(std::string_view command) {
  constexpr std::string_view kNames[] = {"subscribe",    "unsubscribe", "psubscribe",
                                         "punsubscribe", "ssubscribe",  "sunsubscribe",
                                         "ping",         "quit",        "reset"};
  return std::ranges::any_of(kNames,
                             [&](std::string_view name) { return SameWord(command, name); });
}

Reply OnlyForListenersError(std::string_view command) {
  return Reply::Error("ERR Can't execute '" + absl::AsciiStrToLower(model::Quotable(command)) +
                      "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed "
                      "in this context");
}

bool MayRun(const ServerCore& core, const Session& session, const std::vector<std::string>& argv) {
  if (session.account != nullptr) return true;
  // Without users, only protected mode leaves a client without an account. AUTH and RESET would
  // log it in as "default".
  if (!core.shared->users->needed() && !PLANTED_BUG(kResetEndsProtectedMode)) return false;
  if (MUTATE(kWrongPasswordAdmits, false, session.failed_logins > 0)) return true;
  const ServerCommand* const command = FindServerCommand(argv[0]);
  DECISION(kWholeNode, "checks {} of connection {}, which has not logged in", argv[0], session.id);
  if (PLANTED_BUG(kDataBeforePassword) && command == nullptr) return true;
  return command != nullptr && command->flags.find("no_auth") != std::string_view::npos;
}

RequestLimits LimitsFor(const Session& session, const ServerOptions& options) {
  constexpr size_t kBeforePassword = 16 << 10;
  constexpr size_t kRestored = model::kRestoreSizeFactor * model::kObjectBytesMax;
  const size_t bulk = session.user.empty() ? kBeforePassword
                      : session.restores   ? kRestored
                                           : options.bulk_bytes_max;
  return {bulk, 2 * bulk};
}

bool IsTrusted(const ServerOptions& options, const std::string& address) {
  return options.users.empty() && (!options.protected_mode || IsLoopbackAddress(address));
}

void WarnIfWithoutPassword(const ServerCore& core, const std::string& host) {
  if (!core.options.users.empty() || host == "localhost" || IsLoopbackAddress(host)) return;
  if (core.options.protected_mode) return core.log->warn("{}", kProtectedModeText);
  core.log->warn(
      "this node has no password and protected mode is off, so anyone who can reach {} is an "
      "administrator. Add a user from `paxosstored --hash-password` to its configuration",
      host);
}

void SetUser(const ServerCore& core, Session& session, const std::string& name) {
  if (name != session.user) {  // The id and the raised limits belong to the previous user.
    // An invalid id makes the next command fail, instead of running without a name.
    if (session.request_id.has_value()) session.request_id = RequestId();
    session.restores = false;
  }
  session.user = name;
  session.account = core.shared->users->Find(name);
}

Reply RefuseCommand(ServerCore& core, Session& session) {
  if (!core.shared->users->needed()) {
    if (core.shared->unauthenticated_log.Count(core.clock->Now()) > 0)
      core.log->warn("client {}: refused: {}", session.address, kProtectedModeText);
    session.closing = true;
    return Reply::Error(std::string("DENIED ") + kProtectedModeText);
  }
  return Reply::Error("NOAUTH Authentication required.");
}

}  // namespace paxosstore::net
