#include "tools/paxsim_commands/version.h"

namespace paxosstore {

extern const char kCommit[];
// Only projects that use find_package(paxsim) define this symbol.
[[gnu::weak]] extern const char kUserCommit[];

namespace paxsim {

std::string ProgramCommit() { return kUserCommit != nullptr ? kUserCommit : kCommit; }

std::string ProgramVersion(const std::string& name) {
  const std::string own = std::string("paxsim " PAXSIM_VERSION " (commit ") + kCommit + ")";
  return kUserCommit == nullptr ? own : name + " (commit " + kUserCommit + "), with " + own;
}

}  // namespace paxsim
}  // namespace paxosstore
