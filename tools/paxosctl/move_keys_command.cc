// paxosctl move-keys: asks a node to move existing keys into newly declared prefixes, and waits.
#include <paxsim/runtime/progress_line.h>

#include <map>
#include <memory>
#include <string>

#include "core/base/status_macros.h"
#include "net/admin/cluster_view.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

constexpr char kMoveKeysFooter[] = R"(
First add the prefixes to single_objects in the file of every member, and restart the members one after another. Then:

  paxosctl move-keys 10.0.0.1:7001

Commands on the keys with these prefixes are refused while they are copied. All other keys are served. The nodes do the
work, so it continues if this command is interrupted. After any failure, run the command again.
If the nodes have users, put an administrator's name into PAXOSCTL_USER and the password into REDISCLI_AUTH.

Exit codes: 0 the declarations are in effect, 1 not finished, 2 refused.)";

absl::StatusOr<NodeInfo> AskAboutKeyMove(const Survey& survey, NodeId id, const char* verb) {
  const NodeConfig::Node& node = survey[id].node;
  absl::StatusOr<NodeInfo> info =
      NodeInfo::Ask(survey.system(), node.host, node.resp_port, {"CLUSTER", "MOVEKEYS", verb});
  if (info.ok()) return info;
  return absl::Status(info.status().code(),
                      "node " + ToString(id) + ": " + std::string(info.status().message()));
}

// Returns how many members are in each single_objects_state. Fails unless all have the setting
// `file`.
absl::StatusOr<std::map<std::string, size_t>> CountDeclarationStates(const Survey& survey,
                                                                     const std::string& file) {
  std::map<std::string, size_t> states;
  for (const NodeId id : survey.Members()) {
    ASSIGN_OR_RETURN(const NodeInfo info, AskAboutKeyMove(survey, id, "STATUS"));
    if (info.Text("file") != file) {
      return absl::FailedPreconditionError(
          absl::StrFormat("node %u runs with single_objects %s, and node %u with %s; restart all "
                          "members with the same ones",
                          id.value(), info.Text("file"), survey.first().self().value(), file));
    }
    ++states[info.Text("state")];
  }
  return states;
}

absl::Status MoveKeysAndWait(System& system, const std::string& address) {
  ASSIGN_OR_RETURN(const Survey survey, Survey::From(system, address));
  const NodeId mover = survey.first().self();
  if (!survey.Members().contains(mover))
    return absl::FailedPreconditionError(address + ": is not a member");
  paxsim::ProgressLine progress(system.console(), system.clock());
  for (bool has_started = false;; system.Sleep(Milliseconds(250))) {
    ASSIGN_OR_RETURN(const NodeInfo own, AskAboutKeyMove(survey, mover, "STATUS"));
    ASSIGN_OR_RETURN(auto states, CountDeclarationStates(survey, own.Text("file")));
    if (states["agreed"] == survey.Members().size()) {
      progress.Clear();
      Print(system, "The cluster has single_objects %s\n", own.Text("file"));
      return absl::OkStatus();
    }
    if (progress.IsDue())
      progress.Show(own.Text("state") + ", " + own.Text("copied_objects") + " objects copied");
    if (own.Number("open") != 0) continue;
    if (has_started && !own.Text("failure").empty())
      return absl::UnavailableError(own.Text("failure"));
    if (own.Text("state") != "refused") continue;
    RETURN_IF_ERROR(AskAboutKeyMove(survey, mover, "START").status());
    has_started = true;
  }
}

}  // namespace

void AddMoveKeys(System& system, const CliCommand& paxosctl) {
  const auto address = std::make_shared<std::string>();
  const CliCommand command = paxosctl.Add(
      "move-keys", "Moves existing keys into the prefixes that were added to single_objects");
  command.Text("ADDRESS", address.get(), "The client address of any member, as host:port")
      .Required();
  command.Footer(kMoveKeysFooter);
  command.Runs([&system, address] {
    const absl::Status moved = MoveKeysAndWait(system, *address);
    if (moved.ok()) return kSound;
    if (!absl::IsUnavailable(moved)) return ExitCode(system, moved);
    PrintError(system, "paxosctl: not finished: %s\n", moved.message());
    return kDamaged;
  });
}

}  // namespace paxosstore::admin
