#include "sim/store/nodes/no_secrets.h"

#include <algorithm>
#include <utility>

#include "absl/strings/ascii.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {
namespace {

ORACLE_PROMISE(kNoSecretName, "no secret is logged",
               "No node and no paxosctl command prints a password, a hash, a key or a join token.");

// Each secret of a simulated cluster contains one of these texts.
constexpr std::pair<std::string_view, const char*> kSecretMarks[] = {
    {"$1$node", "a password hash"},
    {"of one simulated cluster", "the cluster's secret"},
    {"paxosstore-join-", "a join token"},
    {"PRIVATE KEY-----", "a private key"}};

// A scenario may have a password that also occurs in harmless lines, such as "secret" or "1".
bool IsDistinctive(const std::string& password) {
  return password.size() >= 6 && !std::ranges::all_of(password, absl::ascii_isalpha) &&
         !std::ranges::all_of(password, absl::ascii_isdigit);
}

}  // namespace

void CheckNoSecret(NodeCluster& cluster, const std::string& program, std::string_view text) {
  cluster.tally(kNoSecretName).Judged();
  const auto check = [&](std::string_view secret, const char* what) {
    if (text.find(secret) == text.npos) return;
    cluster.judge().Fail(kNoSecretName, program + " prints " + what + ": " + std::string(text));
  };
  for (const auto& [mark, what] : kSecretMarks) check(mark, what);
  const std::string& password = cluster.options().server.password;
  if (IsDistinctive(password)) check(password, "the password");
}

}  // namespace paxosstore::sim
