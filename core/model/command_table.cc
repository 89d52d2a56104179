#include "core/model/command_table.h"

#include <algorithm>
#include <vector>

#include "core/model/commands/families.h"
#include "core/model/name_map.h"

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
  std::vector<CommandSpec> rows;  // in name order
  NameMap<CommandSpec> by_name;
};

const Sorted& AllSorted() {
  static const auto* const table = [] {
    auto* built = new Sorted();
    for (const auto family : kFamilies) {
      const std::span<const CommandSpec> rows = family();
      built->rows.insert(built->rows.end(), rows.begin(), rows.end());
    }
    std::ranges::sort(built->rows, {}, &CommandSpec::name);
    for (const CommandSpec& spec : built->rows) built->by_name.Add(spec);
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

const CommandSpec* FindCommand(std::string_view name) { return AllSorted().by_name.Find(name); }

std::span<const CommandSpec> AllCommands() { return AllSorted().rows; }

bool ArityFits(const CommandSpec& spec, size_t argc) {
  size_t wanted = static_cast<size_t>(spec.arity < 0 ? -spec.arity : spec.arity);
  return spec.arity < 0 ? argc >= wanted : argc == wanted;
}

}  // namespace paxosstore::model
