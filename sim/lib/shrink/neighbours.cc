#include "sim/lib/shrink/neighbours.h"

#include <iterator>
#include <memory>
#include <utility>

#include "absl/strings/str_format.h"

namespace paxsim {

bool FailsAlike(const FailureCase& failing, const RunResult& result) {
  return result.failure.has_value() && result.failure->oracle == failing.failure.oracle;
}

FailureCase WithLaterEnd(FailureCase failing) {
  if (failing.until.has_value()) failing.until = *failing.until + Milliseconds(500);
  return failing;
}

FailureCase Changed(FailureCase failing, const Case::Simplification& change) {
  std::unique_ptr<Case> changed = failing.scenario->Clone();
  change(*changed);
  failing.scenario = std::move(changed);
  return failing;
}

std::optional<FailureCase> WithMovedFault(const FailureCase& failing, size_t index, Duration by) {
  const FaultPlan faults = failing.scenario->Clone()->faults();
  const Instant at = faults[index].at + by;
  if (at <= (index == 0 ? Instant() : faults[index - 1].at)) return std::nullopt;
  if (index + 1 < faults.size() && at >= faults[index + 1].at) return std::nullopt;
  return Changed(failing, [&](Case& c) { c.faults()[index].at = at; });
}

// Faults keep their times, because moving them could exceed what the system promises to survive.
Neighbour NeighbourOf(const FailureCase& failing, uint32_t number) {
  constexpr int16_t kStretches[] = {10, 20, 50};
  constexpr Duration kTolerances[] = {Microseconds(30), Microseconds(300), Milliseconds(3),
                                      Milliseconds(30)};
  Neighbour neighbour{WithLaterEnd(failing), {}, {}};
  neighbour.settings = SettingsOf(neighbour.failing);
  Variation& variation = neighbour.settings.variation.emplace();
  variation.number = number;
  if (number % 10 == 0) {
    neighbour.failing.seed += number / 10;
    neighbour.difference = absl::StrFormat("with seed %d", neighbour.failing.seed);
  } else if (number % 10 % 3 == 0) {
    variation.redraw_from = Instant();
    neighbour.difference = "with all random choices drawn again";
  } else {
    variation.stretch_max = kStretches[number % std::size(kStretches)];
    variation.tolerance = kTolerances[number % std::size(kTolerances)];
    neighbour.difference =
        absl::StrFormat("with latencies changed by up to %d %%", variation.stretch_max / 10);
  }
  return neighbour;
}

std::optional<uint32_t> FindFailingNeighbour(
    const FailureCase& failing, uint32_t count,
    const std::function<void(uint32_t, const RunResult&)>& each) {
  for (uint32_t number = 1; number <= count; ++number) {
    const Neighbour neighbour = NeighbourOf(failing, number);
    const RunResult result =
        neighbour.failing.scenario->Run(neighbour.failing.seed, neighbour.settings);
    if (each) each(number, result);
    if (result.failure.has_value()) return number;
  }
  return std::nullopt;
}

}  // namespace paxsim
