// Parses the right-hand sides of the command grammar, and draws words from them. README.md
// describes the notation.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_PATTERN_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_PATTERN_H_

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "sim/store/clients/workload/commands/forms.h"

namespace paxosstore::sim {

// The state of the drawing of one command.
struct Expansion {
  const Occurrence& at;
  RandomStream& random;
  DrawnCommand drawn = {};
  uint64_t round = 0;  // the number of completed rounds of the innermost repetition
};

// The rules to which a pattern may refer, by their names without the angle brackets.
using PatternRules = std::map<std::string, std::shared_ptr<const CommandPattern>, std::less<>>;

// Returns a pattern for the one word that `draw` returns.
std::shared_ptr<const CommandPattern> ComputedPattern(std::string (*draw)(Expansion&));
// Returns the rules that are written in C++, such as <key> (built_in_rules.cc).
PatternRules BuiltInRules();

// Parses `text`. An error says what is wrong, and quotes the text from there on.
absl::StatusOr<std::shared_ptr<const CommandPattern>> ParsePattern(std::string_view text,
                                                                   const PatternRules& rules);
// Draws words that match `pattern`, and appends them to `expansion.drawn`.
void Expand(const CommandPattern& pattern, Expansion& expansion);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_PATTERN_H_
