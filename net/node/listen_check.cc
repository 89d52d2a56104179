#include "net/node/listen_check.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "core/runtime/system.h"

namespace paxosstore {

namespace {

std::optional<std::string> FirstAddressOf(System& system, const std::string& host) {
  if (IsNumericAddress(host)) return host;
  std::optional<std::string> address;
  const std::unique_ptr<EventLoop> loop = system.NewLoop();
  const std::unique_ptr<Pending> look_up =
      loop->streams().LookUp(host, [&](absl::StatusOr<std::vector<std::string>> found) {
        if (found.ok() && !found->empty()) address = found->front();
        loop->Stop();
      });
  loop->Run();
  return address;
}

}  // namespace

absl::Status CheckListensForOthers(System& system, const NodeConfig& config) {
  const std::string& host = config.Self().host;
  if (IsNumericAddress(host) || (config.peer_listen != host && config.resp_listen != host))
    return absl::OkStatus();
  const std::optional<std::string> own = FirstAddressOf(system, host);
  if (!own.has_value() || !IsLoopbackAddress(*own)) return absl::OkStatus();
  for (const NodeConfig::Node& node : config.nodes) {
    const std::optional<std::string> other = FirstAddressOf(system, node.host);
    if (!other.has_value() || IsLoopbackAddress(*other)) continue;
    return absl::FailedPreconditionError(absl::StrCat(
        config.file, ": nodes.host: ", host, " is ", *own, " on this machine, so node ",
        node.id.value(), " at ", *other, " could not reach this node.\n",
        "Correct /etc/hosts, or set listen: \"0.0.0.0\" in both resp { } and peers { }"));
  }
  return absl::OkStatus();
}

}  // namespace paxosstore
