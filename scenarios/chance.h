// Parses and formats probabilities in a human-readable form, such as "5%".
#ifndef PAXOSSTORE_SCENARIOS_CHANCE_H_
#define PAXOSSTORE_SCENARIOS_CHANCE_H_

#include <paxsim/sim_random.h>

#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "sim/store/library.h"

namespace paxosstore::scenarios {

// Accepts forms such as "5%", "0.25%", "1/20", "0" and "1". The result is never above 1.
absl::StatusOr<sim::Ratio> ParseChance(std::string_view text);
std::string FormatChance(sim::Ratio ratio);

// Binds a field of a file (net/node/settings/fields.h) that holds a probability.
template <typename Io>
void BindChance(const Io& io, const char* field, sim::Ratio* chance) {
  std::string text = FormatChance(*chance);
  io.Text(field, &text);
  if (!Io::kReads || !io.Has(field)) return;
  const absl::StatusOr<sim::Ratio> parsed = ParseChance(text);
  io.Check(parsed.ok(), field, std::string(parsed.status().message()));
  if (parsed.ok()) *chance = *parsed;
}

}  // namespace paxosstore::scenarios

#endif  // PAXOSSTORE_SCENARIOS_CHANCE_H_
