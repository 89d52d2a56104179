#include "core/model/seed.h"

#include <optional>

#include "core/model/command_table.h"
#include "core/model/number.h"

namespace paxosstore::model {

SeededArgs SplitSeed(const Command& command) {
  const std::span<const std::string> args = command.args;
  if (args.size() < 3 || !EqualsIgnoreCase(args[args.size() - 2], "seed")) return {args};
  const std::optional<int64_t> seed = ParseInt64(args.back());
  if (!seed.has_value()) return {args};
  return {args.first(args.size() - 2), static_cast<uint64_t>(*seed)};
}

bool NeedsSeed(const Command& command) {
  if (command.spec->group == CommandGroup::kScripting) return command.seed == 0;
  const bool random = (command.spec->flags & kFlagRandom) != 0;
  return random && SplitSeed(command).args.size() == command.args.size();
}

void AddSeed(Command& command, uint64_t seed) {
  if (command.spec->group == CommandGroup::kScripting) {
    command.seed = seed;
    return;
  }
  command.args.emplace_back("SEED");
  command.args.push_back(std::to_string(static_cast<int64_t>(seed)));
}

}  // namespace paxosstore::model
