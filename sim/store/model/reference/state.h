// The keys of one object in the reference model. Each data type is the standard container that
// resembles it most.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_STATE_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_STATE_H_

#include <compare>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace paxosstore::sim::reference {

using Hash = std::map<std::string, std::string>;
using List = std::vector<std::string>;
using Set = std::set<std::string>;
// Maps members to their scores. Scores are only added and compared, which gives the same result on
// every machine.
using SortedSet = std::map<std::string, double>;

struct StreamValue {
  using Id = std::pair<int64_t, int64_t>;
  struct Group {
    Id delivered;                       // the id of the last entry delivered to any consumer
    std::map<Id, std::string> pending;  // maps unacknowledged entries to their consumers
    friend auto operator<=>(const Group&, const Group&) = default;
  };

  std::map<Id, std::vector<std::string>> entries;
  Id last;  // the greatest id that was ever added
  std::map<std::string, Group> groups;
  friend auto operator<=>(const StreamValue&, const StreamValue&) = default;
};

struct TableValue {
  struct Column {
    std::string name;
    bool is_number = false;
    bool is_key = false;
    bool has_index = false;
    friend auto operator<=>(const Column&, const Column&) = default;
  };
  // the value of one column in a row; std::monostate stands for NULL
  using Cell = std::variant<std::monostate, int64_t, std::string>;
  using Cells = std::vector<Cell>;

  std::vector<Column> columns;
  std::map<Cells, Cells> rows;  // maps the primary key of each row to all cells of that row
  friend auto operator<=>(const TableValue&, const TableValue&) = default;
};

using Value = std::variant<std::string, Hash, List, Set, SortedSet, StreamValue, TableValue>;

// The earliest and the latest possible expiry time of a key, in Unix milliseconds. They differ if
// the checker does not know exactly when the key's time to live began.
struct Deadline {
  int64_t min = 0;
  int64_t max = 0;
  friend auto operator<=>(const Deadline&, const Deadline&) = default;
};

struct Entry {
  // The key's value; never null. Copies of a State share it until one of them modifies it
  // (Call::Edit).
  std::shared_ptr<Value> value;
  std::optional<Deadline> deadline;
};
// Entries are compared by the content of their values and their deadlines, not by pointers.
bool operator==(const Entry& a, const Entry& b);
std::partial_ordering operator<=>(const Entry& a, const Entry& b);

using State = std::map<std::string, Entry>;

// Returns the name of the value's data type, as the command TYPE reports it.
std::string TypeOf(const Value& value);
// Returns true for a hash, list, set or sorted set without elements. No key holds such a value.
bool IsEmptyCollection(const Value& value);
// Estimates the memory of `state` in bytes, as if it shared no values with other states. The result
// is the same in every build.
uint64_t BytesOf(const State& state);
// Returns a human-readable description of `state`, such as `k = "a", h = {f: "1"}`.
std::string InWords(const State& state);

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_STATE_H_
