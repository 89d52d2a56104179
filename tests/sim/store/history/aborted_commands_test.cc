// A request that exceeds its WorkLimit is aborted wherever it is, and then finds no elements. This
// test aborts commands from the grammar at each of their steps. None may crash or loop.
#include <gtest/gtest.h>
#include <paxsim/sim_random.h>

#include <string>

#include "core/base/cost.h"
#include "core/base/slices.h"
#include "core/model/key_table.h"
#include "core/model/key_versions.h"
#include "core/model/whole_state.h"
#include "sim/store/clients/workload/commands/forms.h"

namespace paxosstore::sim {
namespace {

// Runs `command` under rising limits until it completes. Returns how often it was aborted.
int RunUnderRisingLimits(const model::Command& command, model::WholeState& state) {
  Duration budget;
  for (int aborts = 0;; ++aborts) {
    model::WholeState copy = state;
    WorkLimit limit(budget);
    model::Evaluate(command, copy.head, copy.elements);
    budget = budget + kElementReadCost + (aborts < 60 ? Duration() : budget / 8);
    if (limit.exceeded()) continue;
    state = std::move(copy);
    return aborts;
  }
}

TEST(AbortedCommands, EveryCommandSurvivesAnAbortAtAnyStep) {
  int aborts = 0;
  for (uint64_t seed = 0; seed < 12 * model::kKeyTypes; ++seed) {
    RandomStream random(seed, nullptr);
    const auto forms = FormsFor(static_cast<model::KeyType>(seed % model::kKeyTypes));
    model::WholeState state;
    for (uint64_t version = 1; version <= 200; ++version) {
      const CommandForm& form = *forms[random.Below(forms.size())];
      if (form.note == "prefix" || (form.name.starts_with("eval") && random.Below(16) != 0))
        continue;
      const bool swaps = random.Below(4) == 0;
      const Occurrence at{.key = swaps ? "{t}j" : "{t}k",
                          .other_key = swaps ? "{t}k" : "{t}j",
                          .unique = "v" + std::to_string(version) + ";",
                          .sizes = {.elements = 4u << seed % 3}};
      const auto parsed = model::ParseCommand(DrawCommand(form, at, random).words);
      SetNextEntry(state.head, version, model::kDataFormatOfKeyVersions);
      aborts += RunUnderRisingLimits(std::get<model::Command>(parsed), state);
      if (state.head.keys.size() > 1) MoveKeysToElements(state.head, state.elements);
    }
  }
  EXPECT_GT(aborts, 10'000);
}

}  // namespace
}  // namespace paxosstore::sim
