#include "sim/lib/commands/version.h"

namespace paxsim {

extern const char kCommit[];
// Only projects that link paxsim::paxsim define this symbol.
[[gnu::weak]] extern const char kUserCommit[];

std::string ProgramCommit() { return kUserCommit != nullptr ? kUserCommit : kCommit; }

std::string ProgramVersion(const std::string& name) {
  const std::string own = std::string("paxsim " PAXSIM_VERSION " (commit ") + kCommit + ")";
  return kUserCommit == nullptr ? own : name + " (commit " + kUserCommit + "), with " + own;
}

}  // namespace paxsim
