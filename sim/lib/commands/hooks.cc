#include "sim/lib/commands/hooks.h"

#include "sim/lib/reports/text_summary.h"

namespace paxsim {

std::optional<CommandHooks::ShownRun> CommandHooks::Show(const Case& scenario, uint64_t seed,
                                                         const RunSettings& settings,
                                                         const std::string& replay) {
  ShownRun shown{scenario.Run(seed, settings), ""};
  shown.summary = reports::RunSummary(scenario.name(), shown.result, seed, replay);
  return shown;
}

}  // namespace paxsim
