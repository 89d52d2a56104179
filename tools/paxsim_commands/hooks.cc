#include "tools/paxsim_commands/hooks.h"

#include "reports/text_summary.h"

namespace paxosstore::paxsim {

std::optional<CommandHooks::ShownRun> CommandHooks::Show(const sim::Case& scenario, uint64_t seed,
                                                         const sim::RunSettings& settings,
                                                         const std::string& replay) {
  ShownRun shown{scenario.Run(seed, settings), ""};
  shown.summary = reports::RunSummary(scenario.name(), shown.result, seed, replay);
  return shown;
}

}  // namespace paxosstore::paxsim
