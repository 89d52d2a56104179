#include "core/model/command_table.h"

#include <algorithm>
#include <string>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/strings/ascii.h"
#include "core/model/commands/families.h"

namespace paxosstore::model {
namespace {

constexpr std::span<const CommandSpec> (*kFamilies[])() = {Bitfields,
                                                           Bits,
                                                           Comparing,
                                                           Counters,
                                                           Dumping,
                                                           ExpiryCommands,
                                                           HashReads,
                                                           HashWrites,
                                                           Inspecting,
                                                           KeyCommands,
                                                           Lcs,
                                                           ListReads,
                                                           ListWrites,
                                                           Renaming,
                                                           Scripts,
                                                           SetAlgebra,
                                                           SetReads,
                                                           SetWrites,
                                                           SortedSetAlgebra,
                                                           SortedSetRanges,
                                                           SortedSetReads,
                                                           SortedSetWrites,
                                                           Sorting,
                                                           StreamClaims,
                                                           StreamGroups,
                                                           StreamInfos,
                                                           StreamReads,
                                                           StreamWrites,
                                                           StringReads,
                                                           StringWrites,
                                                           TableReads,
                                                           TableWrites};

struct Sorted {
  std::vector<CommandSpec> rows;                                 // in name order
  absl::flat_hash_map<std::string, const CommandSpec*> by_name;  // looked up, never iterated
  size_t longest_name = 0;
};

const Sorted& AllSorted() {
  static const auto* const table = [] {
    auto* built = new Sorted();
    for (const auto family : kFamilies) {
      const std::span<const CommandSpec> rows = family();
      built->rows.insert(built->rows.end(), rows.begin(), rows.end());
    }
    std::ranges::sort(built->rows, {}, &CommandSpec::name);
    for (const CommandSpec& spec : built->rows) {
      built->by_name.emplace(spec.name, &spec);
      built->longest_name = std::max(built->longest_name, spec.name.size());
    }
    return built;
  }();
  return *table;
}

}  // namespace

std::string_view ToString(CommandGroup group) {
  switch (group) {
    case CommandGroup::kGeneric:
      return "generic";
    case CommandGroup::kString:
      return "string";
    case CommandGroup::kHash:
      return "hash";
    case CommandGroup::kList:
      return "list";
    case CommandGroup::kSet:
      return "set";
    case CommandGroup::kSortedSet:
      return "sorted_set";
    case CommandGroup::kStream:
      return "stream";
    case CommandGroup::kTable:
      return "table";
    case CommandGroup::kScripting:
      return "scripting";
  }
  return "";
}

const CommandSpec* FindCommand(std::string_view name) {
  const Sorted& table = AllSorted();
  // A client may send a name of any length: do not read all of it.
  if (name.size() > table.longest_name) return nullptr;
  std::string lower(name);
  absl::AsciiStrToLower(&lower);
  const auto found = table.by_name.find(lower);
  return found == table.by_name.end() ? nullptr : found->second;
}

std::span<const CommandSpec> AllCommands() { return AllSorted().rows; }

bool ArityFits(const CommandSpec& spec, size_t argc) {
  size_t wanted = static_cast<size_t>(spec.arity < 0 ? -spec.arity : spec.arity);
  return spec.arity < 0 ? argc >= wanted : argc == wanted;
}

}  // namespace paxosstore::model
