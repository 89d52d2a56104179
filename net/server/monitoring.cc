// The debugging commands MONITOR and DEBUG. With MONITOR a client sees every command that this node
// receives.
#include <spdlog/logger.h>

#include <algorithm>

#include "absl/strings/str_format.h"
#include "core/model/errors.h"
#include "net/server/loops.h"
#include "net/server/server_command.h"

namespace paxosstore::net {

using model::Reply;

OptionalReply Monitor(ServerCall& call) {
  if (call.core.monitors.insert(call.client.session().id).second) ++call.core.shared->monitors;
  call.core.has_monitors = true;
  return Reply::Ok();
}

void StopMonitoring(ServerCore& core, uint64_t client) {
  if (core.monitors.erase(client) == 0) return;
  --core.shared->monitors;
  core.has_monitors = !core.monitors.empty();
}

OptionalReply DebugLog(ServerCall& call) {
  constexpr size_t kLongest = 1000;
  call.core.log->info("client {}: {}", call.client.session().address,
                      model::Quotable(std::string_view(call.argv[2]).substr(0, kLongest)));
  return Reply::Ok();
}

void NotifyMonitors(ServerCore& core, ServerClient& from, const std::vector<std::string>& argv) {
  // These commands are not shown, because their arguments may contain secrets.
  constexpr std::string_view kHidden[] = {"auth", "hello", "config", "acl", "migrate", "monitor"};
  if (std::ranges::any_of(kHidden,
                          [&](std::string_view name) { return SameWord(argv[0], name); })) {
    return;
  }
  const int64_t us = core.system->UnixMicroseconds();
  std::string line = absl::StrFormat("%d.%06d [%u %s]", us / 1'000'000, us % 1'000'000,
                                     from.session().database, from.session().address);
  for (const std::string& word : argv) line += " " + ToString(Reply::Bulk(word));
  const auto show = [line = Reply::Simple(std::move(line))](ServerCore& at) {
    const std::vector<uint64_t> monitors(at.monitors.begin(), at.monitors.end());
    for (const uint64_t monitor : monitors) {
      const auto client = at.clients.find(monitor);
      if (client != at.clients.end()) client->second->Push(line);
    }
  };
  for (ServerCore& there : core.shared->cores) {
    if (there.has_monitors) NotifyLoop(core, from, there, show);
  }
}

}  // namespace paxosstore::net
