#include "sim/store/nodes/operator/passwords.h"

#include <string>
#include <vector>

#include "absl/strings/str_replace.h"
#include "sim/store/clients/oracle_names.h"
#include "sim/store/nodes/operator/key_batch.h"
#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {
namespace {

constexpr char kFirstPassword[] = "the first password";

void AddPasswordToFile(Computer& computer) {
  const std::string text = computer.ReadTree(kConfigDirectory)[kConfigFile];
  if (text.empty()) return;
  const std::string with_user =
      "resp { users { hash: \"" + PasswordHash(kFirstPassword, computer.id()) + "\" }";
  computer.WriteTree(kConfigDirectory,
                     {{kConfigFile, absl::StrReplaceAll(text, {{"resp {", with_user}})}});
}

// RESET ends the login with which Ask begins.
absl::Status JudgeAnonymousRead(OperatorDesk& desk, NodeId node) {
  const std::vector<model::Reply> replies =
      Ask(desk, desk.cluster().status().AddressOf(node), {{"RESET"}, {"GET", "op:any"}});
  if (replies.size() < 2) return absl::UnavailableError("no reply");
  if (!replies[1].text.starts_with("NOAUTH")) {
    desk.cluster().judge().Fail(resp::kLoginFirstName,
                                "node " + ToString(node) +
                                    " was restarted with a password, but answers GET with " +
                                    ToString(replies[1]));
  }
  return absl::OkStatus();
}

absl::Status JudgeProtectedMode(OperatorDesk& desk, NodeId node) {
  const CommandWords attempts[] = {{"GET", "op:any"}, {"RESET"}, {"AUTH", "default", "any"}};
  for (const CommandWords& attempt : attempts) {
    const std::vector<model::Reply> replies =
        Ask(desk, desk.cluster().status().AddressOf(node), {attempt});
    if (replies.empty()) return absl::UnavailableError("no reply");
    if (replies[0].text.starts_with("DENIED")) continue;
    desk.cluster().judge().Fail(resp::kLoginFirstName,
                                "node " + ToString(node) + " is in protected mode, but answers " +
                                    attempt[0] + " from another machine with " +
                                    ToString(replies[0]));
    break;
  }
  return absl::OkStatus();
}

// Runs one member without `protected_mode: false` for a moment. Returns whether the cluster is
// healthy again afterwards.
bool TryProtectedMode(OperatorDesk& desk) {
  const NodeId node = DrawMember(desk);
  Computer& computer = desk.cluster().computer(node);
  const auto restart_with = [&](const std::string& text) {
    StopNode(desk, node);
    computer.WriteTree(kConfigDirectory, {{kConfigFile, text}});
    StartNode(desk, node);
  };
  const std::string open = computer.ReadTree(kConfigDirectory)[kConfigFile];
  restart_with(absl::StrReplaceAll(open, {{"protected_mode: false", ""}}));
  Insist(desk, "reach node " + ToString(node), [&] { return JudgeProtectedMode(desk, node); });
  Insist(desk, "see the protected mode in `health`", [&] {
    const OperatorDesk::Outcome health = RunHealth(desk);
    const bool is_seen = health.output.find("not asked: DENIED") != std::string::npos;
    return is_seen ? absl::OkStatus() : absl::UnknownError(Describe(health));
  });
  restart_with(open);
  return InsistOnHealth(desk);
}

}  // namespace

void IntroducePassword(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  if (!cluster.options().server.password.empty()) return;
  const KeyBatch keys = KeyBatch::Write(desk);
  const PlannedOperation planned(cluster);
  if (!TryProtectedMode(desk)) return;
  cluster.SetPassword(kFirstPassword);
  for (const NodeId node : cluster.nodes()) {
    AddPasswordToFile(cluster.computer(node));
    if (!cluster.computer(node).busy()) continue;
    StopNode(desk, node);
    StartNode(desk, node);
    if (!cluster.status().IsSettledMember(node)) continue;
    if (!InsistOnHealth(desk)) return;
    Insist(desk, "log in at node " + ToString(node),
           [&] { return JudgeAnonymousRead(desk, node); });
  }
  keys.Verify(desk, kCommandsDoWhatTheySayName, "after the first password was set");
}

}  // namespace paxosstore::sim
