#include <cstdint>
#include <initializer_list>
#include <iterator>
#include <string>
#include <string_view>

#include "sim/store/clients/workload/commands/forms.h"

namespace paxosstore::sim {
namespace {

// The rows lie in three zones. The key has two columns, and a scan may name only the first.
constexpr std::string_view kColumns[] = {"zone", "INT64", "KEY",  "n",     "INT64", "KEY",
                                         "note", "TEXT",  "size", "INT64", "INDEX"};
constexpr int64_t kZones = 3;
constexpr uint64_t kSizes = 4;

std::string DrawZone(RandomStream& random) {
  return std::to_string(static_cast<int64_t>(random.Below(kZones)) - 1);
}

void Add(std::initializer_list<std::string> more, Words& words) { words.insert(words.end(), more); }

std::string DrawPlace(const Occurrence& at, RandomStream& random) {
  return std::to_string(random.Below(at.sizes.elements / 2));
}

void AddRowKey(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back(DrawZone(random));
  words.push_back(DrawPlace(at, random));
}

// Sets one or both of the value columns. In an existing row, a column that is not named keeps its
// value.
void AddChange(const Occurrence& at, RandomStream& random, Words& words) {
  Add({"zone", DrawZone(random), "n", DrawPlace(at, random)}, words);
  const uint64_t which = random.Below(4);
  if (which != 0) Add({"note", DrawValue(at, random)}, words);
  if (which != 1) Add({"size", std::to_string(random.Below(kSizes))}, words);
  if (which == 0 && random.Below(2) == 0) Add({"NULL", "note"}, words);
}

void AddRange(const Occurrence& at, RandomStream& random, Words& words) {
  switch (random.Below(4)) {
    case 0:
      Add({"PREFIX", "1", DrawZone(random)}, words);
      break;
    case 1:
      words.push_back(random.Below(2) == 0 ? "FROM" : "AFTER");
      AddRowKey(at, random, words);
      break;
    case 2:
      words.push_back("TO");
      AddRowKey(at, random, words);
      break;
    default:  // all rows
      break;
  }
  if (random.Below(2) == 0) {
    // Only equality uses the index.
    constexpr const char* kOperators[] = {"!=", "<", "<=", ">", ">="};
    Add({"WHERE", "size", random.Below(3) == 0 ? kOperators[random.Below(5)] : "=",
         std::to_string(random.Below(kSizes))},
        words);
  }
  if (random.Below(2) == 0) words.push_back("REVERSE");
  if (random.Below(3) == 0) Add({"LIMIT", std::to_string(1 + random.Below(4))}, words);
}

void AddColumns(const Occurrence&, RandomStream&, Words& words) {
  words.insert(words.end(), std::begin(kColumns), std::end(kColumns));
}

}  // namespace

TypeForms TableForms() {
  static constexpr CommandForm kForms[] = {
      {"table.get", 15, AddRowKey},
      {"table.scan", 20, AddRange},
      {"table.count", 3},
      {"table.create", 15, AddColumns},
      {"table.upsert", 35, AddChange},
      {"table.delete", 10, AddRowKey},
      {"del", 2},
      {"table.insert", 0, AddChange},
      {"table.update", 0, AddChange},
      {"table.count", 0, AddRange, "range"},
  };
  return {model::KeyType::kTable,
          [](const std::string& key) {
            return Words{"table.scan", key};
          },
          kForms};
}

}  // namespace paxosstore::sim
