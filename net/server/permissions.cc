#include "net/server/permissions.h"

#include <algorithm>

#include "absl/strings/ascii.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/errors.h"
#include "net/server/server_command.h"

namespace paxosstore::net {

using model::Reply;

bool IsForListeners(std::string_view command) {
  constexpr std::string_view kNames[] = {"subscribe", "unsubscribe", "psubscribe", "punsubscribe",
                                         "ping",      "quit",        "reset"};
  return std::ranges::any_of(kNames,
                             [&](std::string_view name) { return SameWord(command, name); });
}

Reply OnlyForListenersError(std::string_view command) {
  return Reply::Error("ERR Can't execute '" + absl::AsciiStrToLower(model::Quotable(command)) +
                      "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed "
                      "in this context");
}

bool MayRun(const Session& session, const std::vector<std::string>& argv) {
  if (session.user == Users::kNode) {
    return argv.size() > 1 && SameWord(argv[0], "cluster") && SameWord(argv[1], "deliver");
  }
  if (!session.user.empty() || MUTATE(kWrongPasswordAdmits, false, session.failed_logins > 0))
    return true;
  const ServerCommand* const command = FindServerCommand(argv[0]);
  DECISION(kWholeNode, "checks {} of connection {}, which has not logged in", argv[0], session.id);
  if (PLANTED_BUG(kDataBeforePassword) && command == nullptr) return true;
  return command != nullptr && command->flags.find("no_auth") != std::string_view::npos;
}

RequestLimits LimitsFor(const Session& session, const ServerOptions& options) {
  constexpr size_t kBeforePassword = 16 << 10;
  const size_t bulk = session.user.empty() ? kBeforePassword : options.bulk_bytes_max;
  return {bulk, 2 * bulk};
}

Reply NotAllowedError(const Session& session) {
  return Reply::Error(
      session.user.empty()
          ? "NOAUTH Authentication required."
          : "NOPERM a connection from another node may only deliver pub/sub messages");
}

}  // namespace paxosstore::net
