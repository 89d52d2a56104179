#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <string>

#include "sim/lib/os/program.h"
#include "sim/store/run/planted.h"
#include "tools/paxsim/commands.h"

namespace paxosstore::paxsim {

int HandOverToPlanted(const Invocation& invocation) {
  const std::string sibling = ProgramBeside("paxsim_planted");
  ::execv(sibling.c_str(), invocation.argv);
  std::fprintf(stderr, "%s: %s (build the target paxsim_planted)\n", sibling.c_str(),
               std::strerror(errno));
  return kBadUsage;
}

std::optional<int> SwitchBugOn(const std::string& bug, const std::string& source,
                               const Invocation& invocation) {
  if (bug.empty()) return std::nullopt;
  if (!sim::PlantedBugsAreCompiledIn()) return HandOverToPlanted(invocation);
  const auto info = sim::FindPlantedBug(bug);
  if (!info.has_value()) {
    std::fprintf(stderr, "%s: no planted bug is called %s; see `bugs --list`\n", source.c_str(),
                 bug.c_str());
    return kBadUsage;
  }
  sim::ActivatePlantedBug(info->bug);
  return std::nullopt;
}

}  // namespace paxosstore::paxsim
